package io.coffer.common.io;

import io.coffer.common.concurrent.Threads;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import org.slf4j.LoggerFactory;

/**
 * A file behind a descriptor of its own. Not a {@code FileChannel}, because an interrupt closes those, for every thread
 * that shares them.
 *
 * <p>A descriptor number is reused by the system as soon as it is closed, so none may be closed while a call uses it:
 * {@code uses} counts the calls under way, its sign bit says that the file is closed, and the thread that finds the
 * count at zero with the bit set closes the descriptors.
 */
final class NativeStorageFile implements StorageFile {
    /** Heap buffers are copied through native memory in steps of this, so that a large one needs little of it. */
    private static final int HEAP_STEP_BYTES = 256 * 1024;

    /** Linux cuts each advice to the device's read-ahead or request size, whichever is larger. This is the default of the first. */
    private static final int PREFETCH_STEP_BYTES = 128 * 1024;

    private static final int CLOSED = Integer.MIN_VALUE;
    private static final VarHandle USES;

    static {
        try {
            USES = MethodHandles.lookup().findVarHandle(NativeStorageFile.class, "uses", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final Libc libc;
    private final int fd;
    private final String path;
    private final boolean writable;
    private final boolean punchHole;
    private final UncachedWrites uncached;

    private volatile int uses;
    private volatile boolean readsCached;

    NativeStorageFile(Libc libc, int fd, String path, boolean writable, boolean punchHole) {
        this.libc = libc;
        this.fd = fd;
        this.path = path;
        this.writable = writable;
        this.punchHole = punchHole;
        this.uncached = new UncachedWrites(libc, fd, path);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        requirePosition(position);
        if (!target.hasRemaining()) {
            return 0;
        }
        return use(() -> {
            int count = target.isDirect() ? readDirect(target, position) : readHeap(target, position);
            return count == 0 ? -1 : count;
        });
    }

    private int readDirect(ByteBuffer target, long position) throws IOException {
        int count = (int) libc.pread(fd, MemorySegment.ofBuffer(target), position, path);
        target.position(target.position() + count);
        return count;
    }

    @Override
    public void prepareCachedReads() throws IOException {
        readsCached = use(() -> libc.readOnlyWhatIsAsked(fd));
    }

    /** Reads only into direct buffers, and returns false for a heap buffer. */
    @Override
    public boolean readCached(ByteBuffer target, long position) throws IOException {
        requirePosition(position);
        enter();
        try {
            long at = position;
            while (target.hasRemaining()) {
                int count = readsCached && target.isDirect()
                        ? (int) libc.preadCached(fd, MemorySegment.ofBuffer(target), at, path)
                        : 0;
                if (count <= 0) {
                    return false;
                }
                target.position(target.position() + count);
                at += count;
            }
            return true;
        } finally {
            if (leave()) {
                // The last close of a deleted file frees its blocks.
                Threads.PLATFORM.unstarted("close-file", this::closeQuietly).start();
            }
        }
    }

    private void closeQuietly() {
        try {
            closeDescriptors();
        } catch (IOException e) {
            LoggerFactory.getLogger(NativeStorageFile.class).debug("cannot close {}", path, e);
        }
    }

    @Override
    public void dropCache() throws IOException {
        run(() -> libc.dropCache(fd));
    }

    @Override
    public void prefetch(long position, long length) throws IOException {
        requireRange(position, length);
        run(() -> {
            long done = 0;
            while (done < length && libc.prefetch(fd, position + done, Math.min(PREFETCH_STEP_BYTES, length - done))) {
                done += PREFETCH_STEP_BYTES;
            }
        });
    }

    private int readHeap(ByteBuffer target, long position) throws IOException {
        int step = Math.min(target.remaining(), HEAP_STEP_BYTES);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment between = arena.allocate(step);
            int count = (int) libc.pread(fd, between, position, path);
            MemorySegment heap = MemorySegment.ofBuffer(target);
            MemorySegment.copy(between, 0, heap, 0, count);
            target.position(target.position() + count);
            return count;
        }
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        requirePosition(position);
        requireWritable();
        run(() -> {
            if (source.isDirect()) {
                writeAll(MemorySegment.ofBuffer(source), position);
                source.position(source.limit());
            } else {
                writeHeap(source, position);
            }
        });
    }

    @Override
    public void writeUncached(ByteBuffer source, long position) throws IOException {
        if (!source.isDirect()) {
            write(source, position);
            return;
        }
        requirePosition(position);
        requireWritable();
        run(() -> {
            MemorySegment bytes = MemorySegment.ofBuffer(source);
            long done = uncached.write(bytes, position);
            writeAll(bytes.asSlice(done), position + done);
            source.position(source.limit());
        });
    }

    private void writeHeap(ByteBuffer source, long position) throws IOException {
        long at = position;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment between = arena.allocate(Math.max(1, Math.min(source.remaining(), HEAP_STEP_BYTES)));
            while (source.hasRemaining()) {
                int step = Math.min(source.remaining(), HEAP_STEP_BYTES);
                MemorySegment.copy(MemorySegment.ofBuffer(source), 0, between, 0, step);
                writeAll(between.asSlice(0, step), at);
                source.position(source.position() + step);
                at += step;
            }
        }
    }

    private void writeAll(MemorySegment source, long position) throws IOException {
        long done = 0;
        while (done < source.byteSize()) {
            done += libc.pwrite(fd, source.asSlice(done), position + done, path);
        }
    }

    @Override
    public void sync() throws IOException {
        run(() -> libc.fdatasync(fd, path));
    }

    @Override
    public long size() throws IOException {
        return use(() -> libc.size(fd, path));
    }

    @Override
    public void truncate(long size) throws IOException {
        requirePosition(size);
        requireWritable();
        run(() -> libc.ftruncate(fd, size, path));
    }

    @Override
    public void allocate(long position, long length) throws IOException {
        requireRange(position, length);
        requireWritable();
        if (length == 0) {
            return;
        }
        run(() -> {
            if (!libc.fallocate(fd, 0, position, length, path) && libc.size(fd, path) < position + length) {
                libc.ftruncate(fd, position + length, path);
            }
        });
    }

    @Override
    public void punchHole(long position, long length) throws IOException {
        requireRange(position, length);
        requireWritable();
        if (length == 0) {
            return;
        }
        run(() -> {
            int mode = Libc.FALLOC_FL_PUNCH_HOLE | Libc.FALLOC_FL_KEEP_SIZE;
            if (!punchHole || !libc.fallocate(fd, mode, position, length, path)) {
                Zeros.write(this, position, length);
            }
        });
    }

    @Override
    public boolean supportsPunchHole() {
        return punchHole;
    }

    @Override
    public void close() throws IOException {
        if ((int) USES.getAndBitwiseOr(this, CLOSED) == 0) {
            SharedThreads.avoid(() -> {
                closeDescriptors();
                return fd;
            });
        }
    }

    /** Makes a call that can wait for the drive, and keeps the descriptors open meanwhile. */
    private <T> T use(SharedThreads.Call<T, IOException> call) throws IOException {
        return SharedThreads.avoid(() -> {
            enter();
            try {
                return call.make();
            } finally {
                if (leave()) {
                    closeDescriptors();
                }
            }
        });
    }

    private void run(PendingCalls.Action<IOException> action) throws IOException {
        use(() -> {
            action.run();
            return action;
        });
    }

    private void enter() throws IOException {
        int before;
        do {
            before = uses;
            if (before < 0) {
                throw new ClosedChannelException();
            }
        } while (!USES.compareAndSet(this, before, before + 1));
    }

    /** Returns whether the caller has to close the descriptors. */
    private boolean leave() {
        return (int) USES.getAndAdd(this, -1) == CLOSED + 1;
    }

    private void closeDescriptors() throws IOException {
        try {
            uncached.close();
        } finally {
            libc.close(fd, path);
        }
    }

    private void requireWritable() throws IOException {
        if (!writable) {
            throw new ReadOnlyException(path + " is open for reading only");
        }
    }

    static void requirePosition(long position) {
        if (position < 0) {
            throw new IllegalArgumentException("negative position " + position);
        }
    }

    static void requireRange(long position, long length) {
        if (position < 0 || length < 0 || position > Long.MAX_VALUE - length) {
            throw new IllegalArgumentException("range of " + length + " bytes at " + position);
        }
    }

    @Override
    public String toString() {
        return path;
    }
}
