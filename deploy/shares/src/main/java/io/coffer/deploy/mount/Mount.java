package io.coffer.deploy.mount;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Mounts the shares as the top folders of one file system, for the rest of the process's life. The mount is in a namespace of the thread that makes
 * it. So only the programs that this thread starts can see it, and it vanishes with them.
 */
public final class Mount implements Measured {
    /** The user and group of all files, as whom NFS clients act. */
    public static final int OWNER = 65534;

    /** A request occupies one of them while it waits for the store. */
    private static final int THREADS = 64;

    /** More than any version of libfuse needs for a {@code struct fuse_buf}. */
    private static final int BUFFER_STRUCT_BYTES = 128;

    /** The pause between the attempts to store the files whose close has failed. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(15);

    private static final int CLONE_NEWNS = 0x20000;
    private static final int MS_REC_SLAVE = 0x4000 | 0x80000;
    private static final int EINTR = 4;

    private final Native c = new Native();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final Contents contents;
    private final Operations operations;

    /**
     * Opens the table of handles, which only one process can do, aborts the uploads that the last process has left, and stores its waiting files.
     *
     * @param spool the directory in which files are gathered
     */
    public Mount(List<Export> exports, Views views, Path handles, Path spool) throws IOException {
        NodeTable table = new NodeTable(handles);
        Tree tree = new Tree(exports, views, table, Ticker.SYSTEM, InstantSource.system());
        contents = new Contents(tree, table, spool);
        operations = new Operations(c, tree, contents);
        List<PartUpload> left = leftUploads(tree, table);
        Thread.startVirtualThread(() -> {
            left.forEach(PartUpload::abort);
            while (!failure.isDone()) {
                contents.retry();
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        });
    }

    static List<PartUpload> leftUploads(Tree tree, NodeTable table) throws IOException {
        return table.uploads().stream()
                .flatMap(upload -> tree.export(upload.export()).stream()
                        .map(export -> new PartUpload(export.folders(), table, upload)))
                .toList();
    }

    /** Must be called by a platform thread. The result completes with a reason if the mount ends. */
    public CompletableFuture<String> attach(Path directory) throws IOException {
        Arena arena = Arena.global();
        if ((int) c.call("unshare", CLONE_NEWNS) != 0
                || (int) c.call("mount", 0, arena.allocateFrom("/").address(), 0, MS_REC_SLAVE, 0) != 0) {
            throw new IOException("a mount namespace cannot be made: run this command as root");
        }
        MemorySegment words = arena.allocateFrom(
                JAVA_LONG,
                arena.allocateFrom("coffer").address(),
                arena.allocateFrom("-oallow_other,fsname=coffer,subtype=coffer").address(),
                0);
        // struct fuse_args: the number of words, their list, and whether libfuse owns it.
        MemorySegment arguments = arena.allocateFrom(JAVA_LONG, 2, words.address(), 0);
        MemorySegment table = operations.table(arena);
        long session = c.call("fuse_session_new", arguments.address(), table.address(), table.byteSize(), 0);
        if (session == 0
                || (int) c.call(
                                "fuse_session_mount",
                                session,
                                arena.allocateFrom(directory.toString()).address())
                        != 0) {
            throw new IOException("libfuse cannot mount " + directory);
        }
        for (int i = 0; i < THREADS; i++) {
            Threads.PLATFORM.unstarted("mount-" + i, () -> serve(session)).start();
        }
        return failure;
    }

    @Override
    public MetricSet metrics() {
        return contents.metrics.metrics();
    }

    private void serve(long session) {
        long buffer = Arena.global().allocate(BUFFER_STRUCT_BYTES, Long.BYTES).address();
        int result;
        do {
            result = (int) c.call("fuse_session_receive_buf", session, buffer);
            if (result > 0) {
                c.call("fuse_session_process_buf", session, buffer);
            }
        } while (result > 0 || result == -EINTR);
        failure.complete("the mount has ended with code " + -result);
    }
}
