package io.coffer.common.io;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A directory of the machine's own file system. Files it creates are readable by their owner alone. Virtual threads may use it and its files,
 * whose calls then run on {@linkplain SharedThreads platform threads}.
 */
public final class RealFileSystem implements FileSystem {
    private static final int PROBE_BYTES = 4096;

    private final Path root;

    /**
     * The file store for measuring space, which is cached because finding it reads the table of all mounts. It measures
     * by the path, so it follows a later mount.
     */
    private volatile @Nullable FileStore measured;

    private final Optional<Libc> libc;

    /** Whether this disk punches holes; unknown until the first file was opened for writing. */
    private final AtomicReference<@Nullable Boolean> punchesHoles = new AtomicReference<>();

    /** Computes from the disk's size how many bytes are left free for other users. */
    private final LongUnaryOperator keptBytes;

    /** The number of users among whom this disk's space is divided. */
    private final IntSupplier sharers;

    private final Supplier<Backing> backing;

    private RealFileSystem(
            Path root,
            Optional<Libc> libc,
            LongUnaryOperator keptBytes,
            IntSupplier sharers,
            Supplier<Backing> backing) {
        this.backing = backing;
        this.sharers = sharers;
        this.root = root;
        this.libc = libc;
        this.keptBytes = keptBytes;
    }

    /** The tree below a directory, which need not exist yet ({@code createDirectories("")} creates it). */
    public static RealFileSystem at(String directory) {
        return at(Path.of(directory));
    }

    public static RealFileSystem at(Path directory) {
        return new RealFileSystem(
                directory.toAbsolutePath().normalize(), Libc.instance(), total -> 0, () -> 1, () -> Backing.UNKNOWN);
    }

    /**
     * Returns the same tree for a user who must leave free space to others on this disk. {@link #space} does not count that space.
     *
     * @param bytes computes the space from the size of the disk, which may not be mounted yet
     */
    public RealFileSystem keeping(LongUnaryOperator bytes) {
        return new RealFileSystem(root, libc, bytes, sharers, backing);
    }

    /**
     * Returns the same tree for one of several users who share this disk equally. {@link #space} asks for the number of
     * users at each call, and reports one user's share.
     */
    public RealFileSystem sharedBy(IntSupplier users) {
        return new RealFileSystem(root, libc, keptBytes, users, backing);
    }

    /** The same tree with a source for {@link #backing}. */
    public RealFileSystem backedBy(Supplier<Backing> hardware) {
        return new RealFileSystem(root, libc, keptBytes, sharers, hardware);
    }

    @Override
    public Backing backing() {
        return backing.get();
    }

    /**
     * Returns a key that is equal for trees on the same device; empty if the system cannot identify devices. A tree
     * that does not exist yet gets the device of its nearest existing parent.
     */
    public Optional<Object> device() {
        for (Path at = root; at != null; at = at.getParent()) {
            try {
                return Optional.of(deviceOf(at));
            } catch (NoSuchFileException e) {
                // The directory will be created on its parent's device.
            } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static Object deviceOf(Path path) throws IOException {
        return SharedThreads.avoid(() -> Files.getAttribute(path, "unix:dev"));
    }

    /**
     * Like {@link #at}, but without native system calls, as on systems other than Linux. A short command thus saves the
     * time for linking them.
     */
    public static RealFileSystem portable(String directory) {
        return portable(Path.of(directory));
    }

    static RealFileSystem portable(Path directory) {
        return new RealFileSystem(
                directory.toAbsolutePath().normalize(), Optional.empty(), total -> 0, () -> 1, () -> Backing.UNKNOWN);
    }

    /**
     * Opens another process' file for {@link StorageFile#readCached}.
     *
     * @param location a result of {@link #location}
     * @throws IOException if there is no such file, or this process may not read it
     */
    public static StorageFile openHere(String location) throws IOException {
        Path path = Path.of(location);
        Path directory = path.getParent();
        // Reading anything but a regular file, such as a FIFO, might block forever.
        if (directory == null || !path.isAbsolute() || !translated(() -> Files.isRegularFile(path))) {
            throw new IOException("it isn't a file");
        }
        StorageFile file = at(directory).open(path.getFileName().toString(), OpenMode.READ);
        file.prepareCachedReads();
        return file;
    }

    @Override
    public Optional<String> location(String path) {
        return Optional.of(below(path).toString());
    }

    @Override
    public StorageFile open(String path, OpenMode mode) throws IOException {
        Path real = below(path);
        if (libc.isPresent()) {
            return SharedThreads.avoid(() -> openNative(libc.get(), real, mode));
        }
        if (isDirectory(real)) {
            throw new IOException(real + " is a directory");
        }
        return translated(() -> new PortableStorageFile(openChannel(real, mode), real.toString(), mode.writable()));
    }

    /** Creates a file that no directory lists. The system frees it when it is closed, also after a kill or a power cut. */
    public StorageFile createUnnamed() throws IOException {
        Libc calls = libc.orElseThrow(() -> new IOException("a temporary file without a name needs Linux"));
        int fd = SharedThreads.avoid(() -> calls.open(root, Libc.O_RDWR | Libc.O_TMPFILE));
        return new NativeStorageFile(calls, fd, root.toString(), true, false);
    }

    private static boolean isDirectory(Path real) {
        return SharedThreads.avoid(() -> Files.isDirectory(real));
    }

    private NativeStorageFile openNative(Libc calls, Path real, OpenMode mode) throws IOException {
        int flags = switch (mode) {
            case READ -> Libc.O_RDONLY;
            case READ_WRITE -> Libc.O_RDWR;
            case CREATE_NEW -> Libc.O_RDWR | Libc.O_CREAT | Libc.O_EXCL;
            case CREATE -> Libc.O_RDWR | Libc.O_CREAT;
        };
        // The other modes ask for write access, which the system refuses on a directory.
        if (mode == OpenMode.READ && Files.isDirectory(real)) {
            throw new IOException(real + " is a directory");
        }
        int fd = calls.open(real, flags);
        boolean opened = false;
        try {
            boolean punch = mode.writable() && punchesHoles(calls, fd, real);
            NativeStorageFile file = new NativeStorageFile(calls, fd, real.toString(), mode.writable(), punch);
            opened = true;
            return file;
        } finally {
            if (!opened) {
                calls.close(fd, real.toString());
            }
        }
    }

    /** Tests whether the file system can punch holes, by punching past the end of the file, which changes nothing. */
    private boolean punchesHoles(Libc calls, int fd, Path real) throws IOException {
        Boolean known = punchesHoles.get();
        if (known == null) {
            long behind = Math.ceilDiv(calls.size(fd, real.toString()), PROBE_BYTES) * (long) PROBE_BYTES;
            int mode = Libc.FALLOC_FL_PUNCH_HOLE | Libc.FALLOC_FL_KEEP_SIZE;
            known = calls.fallocate(fd, mode, behind, PROBE_BYTES, real.toString());
            punchesHoles.set(known);
        }
        return known;
    }

    private static AsynchronousFileChannel openChannel(Path real, OpenMode mode) throws IOException {
        Set<? extends OpenOption> options = switch (mode) {
            case READ -> Set.of(StandardOpenOption.READ);
            case READ_WRITE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
            case CREATE_NEW -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
            case CREATE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        };
        var owner = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        return AsynchronousFileChannel.open(real, options, new PortableStorageFile.CallingThread(), owner);
    }

    /** Creates a new directory that only its owner may enter. It is not synced. */
    public void createPrivateDirectory(String path) throws IOException {
        Path real = below(path);
        var owner = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        translated(() -> Files.createDirectory(real, owner));
    }

    /** The target of a symbolic link; empty if the path is anything else, or absent. */
    public Optional<String> linkTarget(String path) throws IOException {
        Path real = below(path);
        return translated(() -> Files.isSymbolicLink(real)
                ? Optional.of(Files.readSymbolicLink(real).toString())
                : Optional.empty());
    }

    /** Puts a symbolic link in the place of a path, as {@link #replace} does with a file. */
    public void link(String path, String target) throws IOException {
        String temporary = path + TEMPORARY_SUFFIX;
        deleteRecursively(temporary);
        translated(() -> Files.createSymbolicLink(below(temporary), Path.of(target)));
        rename(temporary, path);
        syncDirectory(StoragePaths.parent(path));
    }

    /** Whether every user of this machine may read a file. */
    public boolean isReadableByAll(String path) throws IOException {
        try {
            return SharedThreads.avoid(() -> Files.getPosixFilePermissions(resolve(path)))
                    .contains(PosixFilePermission.OTHERS_READ);
        } catch (UnsupportedOperationException e) {
            // A file system without such permissions.
            return false;
        }
    }

    @Override
    public boolean exists(String path) throws IOException {
        return translated(() -> exists(resolve(path)));
    }

    /**
     * Unlike {@link Files#exists}, this throws if the path cannot be examined, and returns false only if it is absent.
     */
    private static boolean exists(Path real, LinkOption... options) throws IOException {
        try {
            Files.readAttributes(real, BasicFileAttributes.class, options);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (FileSystemException e) {
            if (isBelowFile(real)) {
                return false;
            }
            throw e;
        }
    }

    private static boolean isBelowFile(Path real) {
        Path parent = real.getParent();
        return parent != null && (Files.isRegularFile(parent) || isBelowFile(parent));
    }

    @Override
    public List<String> list(String directory) throws IOException {
        Path real = resolve(directory);
        return translated(() -> {
            List<String> names = new ArrayList<>();
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(real)) {
                for (Path entry : entries) {
                    names.add(entry.getFileName().toString());
                }
            } catch (DirectoryIteratorException e) {
                // An ext4 without its drive opens a directory, and fails only when it is read.
                throw Objects.requireNonNull(e.getCause());
            }
            names.sort(null);
            return names;
        });
    }

    @Override
    public void createDirectories(String path) throws IOException {
        Path real = resolve(path);
        Deque<Path> missing = new ArrayDeque<>();
        for (Path at = real; at != null && !isDirectory(at); at = at.getParent()) {
            missing.push(at);
        }
        for (Path directory : missing) {
            translated(() -> createDirectory(directory));
            Path parent = directory.getParent();
            if (parent != null) {
                sync(parent);
            }
        }
    }

    private static Path createDirectory(Path directory) throws IOException {
        try {
            return Files.createDirectory(directory);
        } catch (FileAlreadyExistsException e) {
            if (Files.isDirectory(directory)) {
                return directory; // another thread was quicker
            }
            throw e;
        }
    }

    @Override
    public void delete(String path) throws IOException {
        Path real = below(path);
        translated(() -> {
            Files.delete(real);
            return real;
        });
    }

    @Override
    public void deleteRecursively(String path) throws IOException {
        Path real = below(path);
        translated(() -> exists(real, LinkOption.NOFOLLOW_LINKS) ? Files.walkFileTree(real, new Deleter()) : real);
    }

    private static final class Deleter extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure) throws IOException {
            if (failure != null) {
                throw failure;
            }
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
        }
    }

    @Override
    public void destroy(String path) throws IOException {
        Destruction.destroy(this, path, entry -> translated(() -> examineForDestruction(below(entry))));
    }

    @Override
    public void replaceSecret(String path, byte[] content) throws IOException {
        Destruction.replace(this, path, content, entry -> translated(() -> examineForDestruction(below(entry))));
    }

    /** Also makes a read-only file writable, which keys often are. */
    private static Destruction.Entry examineForDestruction(Path real) throws IOException {
        if (!exists(real, LinkOption.NOFOLLOW_LINKS)) {
            return Destruction.Entry.ABSENT;
        }
        if (Files.isDirectory(real, LinkOption.NOFOLLOW_LINKS)) {
            return Destruction.Entry.DIRECTORY;
        }
        if (!Files.isRegularFile(real, LinkOption.NOFOLLOW_LINKS)
                || (int) Files.getAttribute(real, "unix:nlink", LinkOption.NOFOLLOW_LINKS) > 1) {
            return Destruction.Entry.LINK;
        }
        if (!Files.isWritable(real)) {
            Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-------"));
        }
        return Destruction.Entry.FILE;
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Path source = below(from);
        Path target = below(to);
        translated(() -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE));
    }

    @Override
    public void syncDirectory(String path) throws IOException {
        sync(resolve(path));
    }

    private void sync(Path directory) throws IOException {
        if (libc.isPresent()) {
            Libc calls = libc.get();
            SharedThreads.avoid(() -> {
                int fd = calls.open(directory, Libc.O_RDONLY);
                try {
                    calls.fsync(fd, directory.toString());
                } finally {
                    calls.close(fd, directory.toString());
                }
                return directory;
            });
            return;
        }
        translated(() -> {
            try (AsynchronousFileChannel channel = openChannel(directory, OpenMode.READ)) {
                channel.force(true);
            }
            return directory;
        });
    }

    @Override
    public Lock lock(String path) throws IOException {
        Path real = below(path);
        return translated(() -> libc.isPresent() ? lockNative(libc.get(), real) : lockPortable(real));
    }

    private static Lock lockNative(Libc calls, Path real) throws IOException {
        int fd = calls.open(real, Libc.O_RDWR | Libc.O_CREAT);
        boolean locked = false;
        try {
            locked = calls.tryLock(fd, real.toString());
            if (!locked) {
                throw new AlreadyLockedException(real.toString());
            }
        } finally {
            if (!locked) {
                calls.close(fd, real.toString());
            }
        }
        return new NativeStorageFile(calls, fd, real.toString(), false, false)::close;
    }

    private static Lock lockPortable(Path real) throws IOException {
        FileChannel channel = FileChannel.open(real, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return channel::close;
            }
        } catch (OverlappingFileLockException e) {
            channel.close();
            throw new AlreadyLockedException(real.toString());
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        channel.close();
        throw new AlreadyLockedException(real.toString());
    }

    @Override
    public Space space() throws IOException {
        return translated(() -> {
            FileStore store = measured;
            if (store == null) {
                store = Files.getFileStore(root);
                measured = store;
            }
            long total = store.getTotalSpace();
            int parts = sharers.getAsInt();
            long usable = Math.max(0, Math.min(total, store.getUsableSpace()) - keptBytes.applyAsLong(total));
            return new Space(total / parts, usable / parts);
        });
    }

    @Override
    public FileSystem subdirectory(String path) {
        return new RealFileSystem(resolve(path), libc, keptBytes, sharers, backing);
    }

    @Override
    public Optional<String> realPath(String path) {
        return Optional.of(resolve(path).toString());
    }

    private Path resolve(String path) {
        return root.resolve(StoragePaths.requireValid(path));
    }

    private Path below(String path) {
        return root.resolve(StoragePaths.requireBelowRoot(path));
    }

    private static <T> T translated(SharedThreads.Call<T, IOException> call) throws IOException {
        try {
            return SharedThreads.avoid(call);
        } catch (NoSuchFileException e) {
            throw withCause(new FileNotFoundException(e.getFile() + ": no such file or directory"), e);
        } catch (FileAlreadyExistsException e) {
            throw withCause(new FileExistsException(e.getFile()), e);
        } catch (AccessDeniedException e) {
            // The JDK's message contains only the path.
            throw withCause(new IOException(e.getFile() + ": permission denied"), e);
        } catch (FileSystemException e) {
            throw byReason(e);
        }
    }

    /** Java keeps no errno, only the text the C library has for it. */
    private static IOException byReason(FileSystemException e) {
        return switch (e.getReason()) {
            case NoSpaceException.DISK_FULL, NoSpaceException.QUOTA_USED ->
                withCause(new NoSpaceException(String.valueOf(e.getMessage())), e);
            case ReadOnlyException.TEXT -> withCause(new ReadOnlyException(String.valueOf(e.getMessage())), e);
            case null, default -> e;
        };
    }

    private static IOException withCause(IOException translated, IOException cause) {
        translated.initCause(cause);
        return translated;
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
