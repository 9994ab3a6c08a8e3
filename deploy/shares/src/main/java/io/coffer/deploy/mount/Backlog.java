package io.coffer.deploy.mount;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The closed files whose changes could not be stored. SMB clients hide a failed close, so the spool has the only copy of those bytes. They stay
 * there, also across restarts, until they are stored or a client deletes their file. Only the spool's disk bounds them. Thread-safe.
 */
final class Backlog {
    private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);

    private final NodeTable table;
    private final Path spool;
    private final ShareMetrics metrics;
    private final Set<Inode> files = ConcurrentHashMap.newKeySet();

    Backlog(NodeTable table, Path spool, ShareMetrics metrics) {
        this.table = table;
        this.spool = spool;
        this.metrics = metrics;
    }

    /** Returns the changes that the last process has left, by the ids of their files, and deletes the drafts of the files that were open. */
    Map<Long, NodeTable.Changes> recover() throws IOException {
        Map<Long, NodeTable.Changes> left = table.waiting();
        Set<String> needed =
                left.values().stream().map(NodeTable.Changes::spool).collect(Collectors.toSet());
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(spool, "*" + Spool.ENDING)) {
            for (Path draft : drafts) {
                if (!needed.contains(draft.getFileName().toString())) {
                    Files.delete(draft);
                }
            }
        }
        // A draft is deleted before its row.
        for (long id : List.copyOf(left.keySet())) {
            if (!Files.exists(spool.resolve(Objects.requireNonNull(left.get(id)).spool()))) {
                table.removeWaiting(id);
                left.remove(id);
            }
        }
        return left;
    }

    /** Adds a file whose lock the caller holds. Storing it is retried even if its changes cannot be made durable. */
    void add(Inode file, Draft draft) throws IOException {
        if (files.add(file)) {
            metrics.of(file).waiting().increment();
        }
        LOG.warn(
                "share {}: the changes of '{}' wait on this host, and are stored as soon as possible",
                file.export.name(),
                file.path());
        table.addWaiting(file.id, draft.suspend());
    }

    List<Inode> files() {
        return List.copyOf(files);
    }

    /** Forgets a file that has no draft any more. */
    void remove(Inode file) throws IOException {
        if (files.remove(file)) {
            metrics.of(file).waiting().decrement();
            table.removeWaiting(file.id);
        }
    }

    /** Leaves changes that can never be stored to the operator, in a file that nothing deletes. */
    void setAside(String name, NodeTable.Changes changes) throws IOException {
        Path aside = spool.resolve(changes.spool().replace(Spool.ENDING, ".rejected"));
        Files.move(spool.resolve(changes.spool()), aside);
        LOG.error(
                "the changes of {} cannot be stored. {} has the bytes that were written, at their offsets {}. Delete it when it is not needed",
                name,
                aside,
                changes.written());
    }
}
