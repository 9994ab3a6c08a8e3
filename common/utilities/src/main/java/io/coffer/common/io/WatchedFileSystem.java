package io.coffer.common.io;

import static io.coffer.common.io.PendingCalls.Kind.READ;
import static io.coffer.common.io.PendingCalls.Kind.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Another file system, whose calls are counted in {@link PendingCalls} while they may block, and whose transfers are timed. Thread-safe. */
public final class WatchedFileSystem implements FileSystem {
    private final FileSystem files;
    private final PendingCalls calls;
    private final AccessTimer timer;

    public WatchedFileSystem(FileSystem files, PendingCalls calls, AccessTimer timer) {
        this.files = files;
        this.calls = calls;
        this.timer = timer;
    }

    @Override
    public StorageFile open(String path, OpenMode mode) throws IOException {
        return new WatchedFile(calls.call(mode == OpenMode.READ ? READ : WRITE, () -> files.open(path, mode)));
    }

    @Override
    public Optional<String> location(String path) {
        return files.location(path);
    }

    @Override
    public boolean exists(String path) throws IOException {
        return calls.call(READ, () -> files.exists(path));
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return calls.call(READ, () -> files.list(directory));
    }

    @Override
    public void createDirectories(String path) throws IOException {
        calls.run(WRITE, () -> files.createDirectories(path));
    }

    @Override
    public void delete(String path) throws IOException {
        calls.run(WRITE, () -> files.delete(path));
    }

    @Override
    public void deleteRecursively(String path) throws IOException {
        calls.run(WRITE, () -> files.deleteRecursively(path));
    }

    @Override
    public void destroy(String path) throws IOException {
        calls.run(WRITE, () -> files.destroy(path));
    }

    @Override
    public void replaceSecret(String path, byte[] content) throws IOException {
        calls.run(WRITE, () -> files.replaceSecret(path, content));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        calls.run(WRITE, () -> files.rename(from, to));
    }

    @Override
    public void syncDirectory(String path) throws IOException {
        calls.run(WRITE, () -> files.syncDirectory(path));
    }

    @Override
    public Lock lock(String path) throws IOException {
        return calls.call(WRITE, () -> files.lock(path));
    }

    @Override
    public Backing backing() {
        return files.backing();
    }

    @Override
    public Space space() throws IOException {
        return calls.call(READ, files::space);
    }

    @Override
    public FileSystem subdirectory(String path) {
        return new WatchedFileSystem(files.subdirectory(path), calls, timer);
    }

    @Override
    public Optional<String> realPath(String path) {
        return files.realPath(path);
    }

    @Override
    public String toString() {
        return files.toString();
    }

    private final class WatchedFile implements StorageFile {
        private final StorageFile file;

        WatchedFile(StorageFile file) {
            this.file = file;
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return calls.call(
                    READ,
                    () -> timer.time(AccessTimer.Kind.READ, target.remaining(), () -> file.read(target, position)));
        }

        @Override
        public void prepareCachedReads() throws IOException {
            file.prepareCachedReads();
        }

        /**
         * Returns false while the disk seems to hang, because a page can be evicted just before it is read, and the
         * read would then block.
         */
        @Override
        public boolean readCached(ByteBuffer target, long position) throws IOException {
            return !calls.isStalled() && file.readCached(target, position);
        }

        @Override
        public void dropCache() throws IOException {
            calls.run(READ, file::dropCache);
        }

        @Override
        public void prefetch(long position, long length) throws IOException {
            timer.time(AccessTimer.Kind.PREFETCH, length, () -> {
                calls.run(READ, () -> file.prefetch(position, length));
                return length;
            });
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            timed(AccessTimer.Kind.WRITE, source.remaining(), () -> file.write(source, position));
        }

        @Override
        public void writeUncached(ByteBuffer source, long position) throws IOException {
            timed(AccessTimer.Kind.WRITE, source.remaining(), () -> file.writeUncached(source, position));
        }

        @Override
        public void sync() throws IOException {
            timed(AccessTimer.Kind.SYNC, 0, file::sync);
        }

        private void timed(AccessTimer.Kind kind, long bytes, PendingCalls.Action<IOException> action)
                throws IOException {
            timer.time(kind, bytes, () -> {
                calls.run(WRITE, action);
                return kind;
            });
        }

        @Override
        public long size() throws IOException {
            return calls.call(READ, file::size);
        }

        @Override
        public void truncate(long size) throws IOException {
            calls.run(WRITE, () -> file.truncate(size));
        }

        @Override
        public void allocate(long position, long length) throws IOException {
            calls.run(WRITE, () -> file.allocate(position, length));
        }

        @Override
        public void punchHole(long position, long length) throws IOException {
            calls.run(WRITE, () -> file.punchHole(position, length));
        }

        @Override
        public boolean supportsPunchHole() {
            return file.supportsPunchHole();
        }

        @Override
        public void close() throws IOException {
            calls.run(WRITE, file::close);
        }

        @Override
        public String toString() {
            return file.toString();
        }
    }
}
