package io.coffer.deploy.single;

import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.dataserver.DiskReturns;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.ServiceStatus;
import io.coffer.gateway.core.audit.AuditTrail;
import io.coffer.gateway.core.http.server.ListeningPorts;
import io.coffer.metaserver.consensus.CompleteCopies;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The knowledge that a closed store hands to the one that starts in its place, in the same process.
 *
 * @param failed the directory whose metadata were in use
 * @param returns the failures of the disks so far
 * @param hung the directories that the closed store ran without
 * @param audit the closed store's audit log, with the records that the failed drive did not take
 * @param key the cluster key, whose shares may have failed with the drives
 */
record Failover(
        String failed,
        CompleteCopies complete,
        DiskReturns returns,
        List<AbsentDirectory> hung,
        AuditTrail audit,
        ClusterKey key) {
    private static final Logger LOG = LoggerFactory.getLogger(Failover.class);

    private static final Duration POLL = Duration.ofSeconds(2);

    /**
     * The number of polls without a returning drive that must pass before the next start, because the drives of an
     * enclosure return one by one.
     */
    private static final int QUIET_POLLS = 10;

    /** One attempt to start the store. */
    interface Start {
        CofferServer run() throws StartException, InterruptedException;
    }

    /** Repeats a start for as long as it fails while drives are away. */
    CofferServer startWhenPossible(List<String> paths, Start start) throws StartException, InterruptedException {
        Map<String, IsolatedCalls> calls = new HashMap<>();
        paths.forEach(path -> calls.put(path, new IsolatedCalls("absent-directory", POLL)));
        while (true) {
            Set<String> absent = absent(calls);
            try {
                return start.run();
            } catch (StartException e) {
                absent.addAll(absent(calls));
                if (absent.isEmpty()) {
                    throw e;
                }
                String waiting = "the store waits for the drives of " + String.join(", ", absent);
                LOG.error("{}: {}. Mount them again, and it continues by itself", waiting, e.getMessage());
                ServiceStatus.PROCESS.paused(waiting);
                // The wait may take hours, so it is better to refuse clients than to leave them waiting.
                ListeningPorts.CLIENTS.closeUnused();
                awaitDrives(calls, absent);
            }
        }
    }

    private void awaitDrives(Map<String, IsolatedCalls> calls, Set<String> first) throws InterruptedException {
        Set<String> absent = first;
        int quiet = 0;
        while (!absent.isEmpty() && quiet < QUIET_POLLS) {
            Thread.sleep(POLL);
            Set<String> now = absent(calls);
            quiet = now.equals(absent) && now.size() < calls.size() ? quiet + 1 : 0;
            absent = now;
        }
    }

    private Set<String> absent(Map<String, IsolatedCalls> calls) {
        Set<String> absent = new TreeSet<>();
        calls.forEach((path, own) -> {
            try {
                if (!own.call(() -> inspect(path))) {
                    absent.add(path);
                }
            } catch (IOException e) {
                absent.add(path);
            }
        });
        return absent;
    }

    /**
     * Returns whether a directory is present. An outdated copy in it is marked as such at once, because an operator may
     * restart the waiting server.
     */
    private boolean inspect(String path) throws IOException {
        boolean present = StoreDirectory.isPresent(path);
        if (present) {
            complete.update(RealFileSystem.at(DirectoryNames.canonical(path)).subdirectory(StoreDirectory.META));
        }
        return present;
    }

    /** Chooses the metadata among the directories that are there. Empty mount points must not become a new store. */
    void choose(StoreDirectories directories) throws StartException {
        if (directories.isNew()) {
            throw new StartException("no directory of the store is mounted");
        }
        if (!complete.allowsContinuing(directories.quorum())) {
            directories.requirePresent(false);
        }
        directories.requireWritable(false);
        directories.passOver(failed);
    }

    void requireComplete(StoreDirectory directory) throws IOException {
        if (!complete.includes(directory.existing(StoreDirectory.META))) {
            throw new IOException("they lack changes that were acknowledged while their drive was away");
        }
    }
}
