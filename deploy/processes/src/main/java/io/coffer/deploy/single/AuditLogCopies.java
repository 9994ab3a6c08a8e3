package io.coffer.deploy.single;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.common.io.PendingCalls;
import io.coffer.deploy.role.AuditDestinations;
import io.coffer.gateway.core.audit.AuditMirror;
import io.coffer.gateway.core.audit.Series;
import io.coffer.metaserver.MetaServerIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the audit log to the directories that have a copy of the metadata: each batch at once, and all files periodically and after the log has closed. Thread-safe. */
final class AuditLogCopies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLogCopies.class);
    private static final Duration DISK_PATIENCE = Duration.ofSeconds(5);

    private final FileSystem inUse;

    /** The calls to each directory, kept apart so that a hanging directory does not hold up the others. */
    private final Map<StoreDirectory, IsolatedCalls> calls = new ConcurrentHashMap<>();

    private final Set<StoreDirectory> failing = ConcurrentHashMap.newKeySet();

    /** @param inUse the directory of the metadata in use */
    AuditLogCopies(FileSystem inUse) {
        this.inUse = inUse;
    }

    /** Brings the copies in a directory up to date. A long copy continues after this returns. */
    void update(StoreDirectory directory) {
        copy(
                directory,
                calls.computeIfAbsent(directory, _ -> new IsolatedCalls("audit-copy", DISK_PATIENCE)),
                () -> AuditMirror.exchange(logIn(inUse), logIn(directory.existing(StoreDirectory.META))));
    }

    /** Brings the newest records of a series to all directories that are kept up to date. */
    void follow(Series series) {
        Map<StoreDirectory, IsolatedCalls> all = Map.copyOf(calls);
        Parallel.forEach(
                "audit-follow",
                all.size(),
                all.entrySet(),
                one -> copy(
                        one.getKey(),
                        one.getValue(),
                        () -> AuditMirror.follow(
                                logIn(inUse), logIn(one.getKey().existing(StoreDirectory.META)), series)));
    }

    private void copy(StoreDirectory directory, IsolatedCalls own, PendingCalls.Action<IOException> action) {
        try {
            own.run(action);
            failing.remove(directory);
        } catch (IOException e) {
            if (failing.add(directory)) {
                LOG.warn("the copy of the audit log in {} is behind: {}", directory.path(), e.getMessage());
            }
        }
    }

    /** Saves the logs of a directory that is about to be erased. The caller limits the wait for its disk. */
    void takeLogsOf(StoreDirectory directory) throws IOException {
        FileSystem other = directory.existing(StoreDirectory.META);
        if (other.exists(MetaServerIdentity.FILE)) {
            AuditMirror.exchange(logIn(inUse), logIn(other));
        }
    }

    /** Stops copying to a directory whose drive has gone, or is no longer trusted. */
    void forget(StoreDirectory directory) {
        calls.remove(directory);
    }

    /** Nothing is written to an empty mount point. */
    private static FileSystem logIn(FileSystem metadata) throws IOException {
        if (MetaServerIdentity.read(metadata).isEmpty()) {
            throw new IOException("the metadata are not there");
        }
        if (!metadata.exists(AuditDestinations.DIRECTORY)) {
            metadata.createDirectories(AuditDestinations.DIRECTORY);
        }
        return metadata.subdirectory(AuditDestinations.DIRECTORY);
    }

    @Override
    public void close() {
        Parallel.forEach("audit-close", Math.max(1, calls.size()), List.copyOf(calls.keySet()), this::update);
    }
}
