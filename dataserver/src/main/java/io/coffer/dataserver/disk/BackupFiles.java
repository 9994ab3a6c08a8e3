package io.coffer.dataserver.disk;

import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.Destruction;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.StoragePaths;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * The metadata backup on one disk, with a directory for each generation. See docs/internals/formats/disk-backup.md. The dataserver cannot read its
 * contents. Thread-safe.
 */
public final class BackupFiles {
    public static final String DIRECTORY = "backup";

    private static final Pattern NAME = Pattern.compile("([a-z]{1,20}/)?[a-z0-9-]{1,100}");
    private static final Pattern GENERATION = Pattern.compile("[1-9][0-9]{0,17}");
    private static final String PIECES = "pieces";
    private static final String RECORDS = "backups";

    /** The files that one call destroys, so that it ends long before the disk counts as hanging. */
    private static final int DROPPED_AT_ONCE = 20;

    /** The call also ends with the file that reaches this many bytes. */
    private static final long DROPPED_BYTES = 40 << 20;

    /** A segment of the log grows by this many times the part that has reached its end, so that few syncs need the file system's journal. */
    private static final int PARTS_AHEAD = 8;

    /** The least that a segment grows by. */
    private static final byte[] ZEROS = new byte[256 << 10];

    private static final Duration UNFINISHED_FOR = Duration.ofMinutes(10);

    private final FileSystem files;
    private final DiskSpace space;
    private final ReentrantLock changing = new ReentrantLock();

    /** The unfinished contents that this process has begun, with the times of their last parts. Guarded by the lock. */
    private final Map<String, Long> unfinished = new HashMap<>();

    private final AtomicLong pieceBytes = new AtomicLong();
    private volatile OptionalLong appendedNanos = OptionalLong.empty();

    /** A part of a content. */
    public record Part(ByteBuffer bytes, boolean more) {}

    BackupFiles(FileSystem disk, DiskSpace space) {
        this.files = disk.subdirectory(DIRECTORY);
        this.space = space;
    }

    /** Counts the bytes of the backup, and deletes the contents that an earlier process has left unfinished. A failure must not cost the disk. */
    void open(boolean readOnly) {
        try {
            for (long generation : generations()) {
                for (String file : filesBelow(Long.toString(generation))) {
                    count(file, sizeOf(file));
                    if (!readOnly && file.endsWith(FileSystem.TEMPORARY_SUFFIX)) {
                        remove(file);
                    }
                }
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(BackupFiles.class)
                    .warn("the metadata backup in {} cannot be read: {}", files, e.getMessage());
        }
    }

    /** The generations in the directory of a disk, ascending. */
    public static List<Long> generations(FileSystem backups) throws IOException {
        return (backups.exists("") ? backups.list("") : List.<String>of())
                .stream()
                        .filter(GENERATION.asMatchPredicate())
                        .map(Long::valueOf)
                        .sorted()
                        .toList();
    }

    public List<Long> generations() throws IOException {
        return generations(files);
    }

    /** The names in a directory, ascending. */
    public List<String> list(long generation, String directory) throws IOException {
        String path = path(generation, directory);
        return files.exists(path)
                ? files.list(path).stream().filter(NAME.asMatchPredicate()).toList()
                : List.of();
    }

    /** @throws FileNotFoundException if there is no such content */
    public Part read(long generation, String name, long offset, int limit, boolean uncached) throws IOException {
        try (StorageFile file = files.open(path(generation, name), OpenMode.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(file.size() - offset, 0, limit));
            try {
                if (uncached && offset == 0) {
                    file.dropCache();
                }
                file.readFully(bytes, offset);
            } catch (IOException e) {
                throw new ChunkException(ChunkError.CORRUPT, name + " cannot be read: " + e.getMessage(), e);
            }
            return new Part(bytes.flip(), offset + bytes.limit() < file.size());
        }
    }

    /** Takes the parts of a content in their order. The last one replaces the name at once. A piece is durable with the next closing record. */
    public void write(long generation, String name, long offset, ByteBuffer part, boolean last) throws IOException {
        String path = path(generation, name);
        String draft = path + FileSystem.TEMPORARY_SUFFIX;
        change(generation, () -> {
            if (offset == 0) {
                removeAbandoned();
                remove(draft);
                files.createDirectories(StoragePaths.parent(path));
            }
            if (sizeOf(draft) != offset || offset + part.remaining() > BackupTarget.MAX_BYTES) {
                throw new IOException("a part of " + name + " is out of place");
            }
            space.requireRoomForBackup(part.remaining(), name.startsWith(PIECES));
            unfinished.put(draft, System.nanoTime());
            try (StorageFile file = files.open(draft, OpenMode.CREATE)) {
                try {
                    file.write(part, offset);
                } finally {
                    count(path, file.size() - offset);
                }
                if (last) {
                    file.sync();
                }
            }
            if (last) {
                complete(generation, name);
            }
        });
    }

    /** Writes the next part of a log's segment. Zeros follow the last one. */
    public void append(long generation, String name, long offset, ByteBuffer part, boolean sync) throws IOException {
        String path = path(generation, name);
        appendedNanos = OptionalLong.of(System.nanoTime());
        change(generation, () -> {
            long size = sizeOf(path);
            if (offset > size) {
                throw new FileNotFoundException("the beginning of " + name + " is missing");
            }
            long end = offset + part.remaining();
            long ahead = end <= size || !sync || space.isTight()
                    ? 0
                    : Math.max(ZEROS.length, (long) PARTS_AHEAD * part.remaining());
            if (end > size) {
                // Only new images shorten the log, so it leaves them their room.
                space.requireRoomForBackup(end + ahead - size + pieceBytes.get(), true);
            }
            if (offset == 0) {
                files.createDirectories(StoragePaths.parent(path));
            }
            try (StorageFile file = files.open(path, OpenMode.CREATE)) {
                try {
                    file.write(part, offset);
                    for (long at = 0; at < ahead; at += ZEROS.length) {
                        file.write(ByteBuffer.wrap(ZEROS, 0, (int) Math.min(ZEROS.length, ahead - at)), end + at);
                    }
                } finally {
                    count(path, file.size() - size);
                }
                if (sync) {
                    file.sync();
                }
            }
            if (offset == 0) {
                files.syncDirectory(StoragePaths.parent(path));
            }
        });
    }

    /** Whether a log was written here so recently. */
    public boolean wasAppendedWithin(Duration time) {
        return appendedNanos.stream().anyMatch(nanos -> System.nanoTime() - nanos < time.toNanos());
    }

    private void complete(long generation, String name) throws IOException {
        String path = path(generation, name);
        if (name.startsWith(RECORDS) && files.exists(path(generation, PIECES))) {
            files.syncDirectory(path(generation, PIECES));
        }
        long replaced = sizeOf(path);
        // A disk must never be without a seed, so the former one is overwritten only after it has lost its name.
        try (StorageFile former = replaced > 0 && hasKey(path) ? files.open(path, OpenMode.READ_WRITE) : null) {
            files.rename(path + FileSystem.TEMPORARY_SUFFIX, path);
            unfinished.remove(path + FileSystem.TEMPORARY_SUFFIX);
            count(path, -replaced);
            if (!name.startsWith(PIECES)) {
                files.syncDirectory(StoragePaths.parent(path));
            }
            if (former != null) {
                Destruction.overwrite(former);
            }
        }
    }

    /** The seed and the description of the repository, which are the files outside the directories of a generation. */
    private static boolean hasKey(String path) {
        return path.indexOf('/') == path.lastIndexOf('/');
    }

    private void removeAbandoned() throws IOException {
        for (Map.Entry<String, Long> draft : Map.copyOf(unfinished).entrySet()) {
            if (System.nanoTime() - draft.getValue() > UNFINISHED_FOR.toNanos()) {
                remove(draft.getKey());
            }
        }
    }

    public void delete(long generation, List<String> names) throws IOException {
        change(generation, () -> {
            Set<String> directories = new TreeSet<>();
            for (String name : names) {
                if (remove(path(generation, name))) {
                    directories.add(StoragePaths.parent(path(generation, name)));
                }
            }
            for (String directory : directories) {
                files.syncDirectory(directory);
            }
        });
    }

    /** Destroys some files of a generation up to the caller's own, its closing records first. The caller's own seed stays. Returns whether more are left. */
    public boolean drop(long generation, long dropped) throws IOException {
        if (dropped > generation) {
            throw new IllegalArgumentException("a later generation");
        }
        change(generation, () -> {
            long bytes = 0;
            for (String file :
                    toDrop(generation, dropped).stream().limit(DROPPED_AT_ONCE).toList()) {
                if (bytes < DROPPED_BYTES) {
                    bytes += sizeOf(file);
                    destroy(file);
                }
            }
            if (dropped < generation && toDrop(generation, dropped).isEmpty()) {
                files.deleteRecursively(Long.toString(dropped));
            }
        });
        return !toDrop(generation, dropped).isEmpty();
    }

    private List<String> toDrop(long generation, long dropped) throws IOException {
        String root = Long.toString(dropped);
        return (files.exists(root) ? filesBelow(root) : List.<String>of())
                .stream()
                        .filter(file -> !file.equals(path(generation, Seed.NAME)))
                        .toList();
    }

    /** Former metaservers that return after a recovery must not replace the backup of their successors, or delete the one that those came from. */
    private void change(long generation, PendingCalls.Action<IOException> change) throws IOException {
        changing.lock();
        try {
            if (generations().stream().anyMatch(other -> other > generation)) {
                throw new ChunkException(ChunkError.STALE_EPOCH, "the disk has a later generation of the backup");
            }
            change.run();
        } finally {
            changing.unlock();
        }
    }

    private List<String> filesBelow(String root) throws IOException {
        List<String> found = new ArrayList<>();
        for (String name : files.list(root)) {
            String path = root + "/" + name;
            if (List.of(RECORDS, PIECES, BackupLog.LOG, BackupLog.STOPS, "known", "withdrawn", "leases")
                    .contains(name)) {
                files.list(path).forEach(inner -> found.add(path + "/" + inner));
            } else {
                found.add(path);
            }
        }
        return found;
    }

    /** Returns whether the file was there. */
    private boolean remove(String path) throws IOException {
        unfinished.remove(path);
        if (!files.exists(path)) {
            return false;
        }
        if (hasKey(path)) {
            destroy(path);
        } else {
            long size = sizeOf(path);
            files.delete(path);
            count(path, -size);
        }
        return true;
    }

    private void destroy(String path) throws IOException {
        String draft = path + FileSystem.TEMPORARY_SUFFIX;
        unfinished.keySet().removeAll(Set.of(path, draft));
        long size = sizeOf(path) + sizeOf(draft);
        files.destroy(path);
        count(path, -size);
    }

    private void count(String path, long bytes) {
        space.countBackup(bytes);
        if (path.contains(PIECES)) {
            pieceBytes.addAndGet(bytes);
        }
    }

    private long sizeOf(String path) throws IOException {
        try (StorageFile file = files.open(path, OpenMode.READ)) {
            return file.size();
        } catch (FileNotFoundException e) {
            return 0;
        }
    }

    private static String path(long generation, String name) {
        if (generation < 1 || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("not a name in a backup");
        }
        return generation + "/" + name;
    }
}
