package io.coffer.gateway.feature.delivery.cache;

import io.coffer.common.id.BucketId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.unit.HeapShare;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Blocks as files of one directory, of which those used least recently are deleted first. Nothing is synced: a file that a crash has cut
 * or a disk has damaged fails its check when it is read, and is deleted. Thread-safe; blocks on the disk.
 */
final class BlockDirectory {
    private static final String BLOCKS = "blocks";

    /** Each file takes some 130 bytes of the heap. */
    private static final int MAX_FILES = HeapShare.INDEX_OF_DISK_CACHE.entries(130);

    private static final int PAGE_BYTES = 4096;

    /** So much of the disk is left to others, whatever the cache's size allows. */
    private static final int KEPT_FREE_PERCENT = 5;

    private final FileSystem files;
    private final long capacity;

    /** The size of each file by its name, in the order of use. Guarded by this. */
    private final LinkedHashMap<String, Long> sizes = new LinkedHashMap<>(16, 0.75f, true);

    private long taken;

    BlockDirectory(FileSystem files, long capacity) {
        this.files = files;
        this.capacity = capacity;
    }

    /** Takes over the files of an earlier run. It deletes the unencrypted blocks of earlier releases, and leaves alone files that are not named like blocks. */
    void load() throws IOException {
        files.createDirectories(BLOCKS);
        for (String name : files.list(BLOCKS)) {
            if (BlockFile.isName(name)) {
                try (StorageFile file = files.open(path(name), OpenMode.READ)) {
                    BlockFile.requireFormat(file);
                    add(name, file.size());
                } catch (IOException e) {
                    delete(name);
                }
            }
        }
        makeRoom(0);
    }

    synchronized long bytes() {
        return taken;
    }

    /** Whether there is a file of that name, which now counts as used. Never waits for the disk. */
    synchronized boolean touch(String name) {
        return sizes.get(name) != null;
    }

    /** Fills the target with the block. Otherwise it deletes the file and throws. */
    void read(BlockFile block, ByteBuffer target) throws IOException {
        String name = block.name();
        try (StorageFile file = files.open(path(name), OpenMode.READ)) {
            block.read(file, target);
        } catch (IOException e) {
            delete(name);
            throw e;
        }
    }

    /** Called by one thread at a time. */
    void write(BlockFile block, ByteBuffer bytes) throws IOException {
        String name = block.name();
        long size = block.size();
        if (touch(name) || !makeRoom(size)) {
            return;
        }
        try (StorageFile file = files.open(path(name), OpenMode.CREATE)) {
            block.write(file, bytes);
        } catch (IOException e) {
            delete(name);
            throw e;
        }
        add(name, size);
    }

    private boolean makeRoom(long size) throws IOException {
        FileSystem.Space space = files.space();
        long spare = space.usableBytes() - space.totalBytes() / 100 * KEPT_FREE_PERCENT;
        long allowed = Math.min(capacity, bytes() + spare) - counted(size);
        for (String oldest = oldestAbove(allowed); oldest != null; oldest = oldestAbove(allowed)) {
            delete(oldest);
        }
        return allowed >= 0;
    }

    private synchronized @Nullable String oldestAbove(long allowed) {
        boolean over = taken > allowed || sizes.size() >= MAX_FILES;
        return over && !sizes.isEmpty() ? sizes.firstEntry().getKey() : null;
    }

    /** Deletes the blocks of a bucket's keys that begin with the prefix, or all blocks if the bucket is null. */
    void remove(@Nullable BucketId bucket, String prefix) throws IOException {
        for (String name : names(bucket == null ? "" : BlockFile.namePrefix(bucket))) {
            String key = prefix.isEmpty() ? null : key(name);
            if (key == null || key.startsWith(prefix)) {
                delete(name);
            }
        }
    }

    private synchronized List<String> names(String prefix) {
        return sizes.keySet().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    /** Null if the file cannot be read. */
    private @Nullable String key(String name) {
        try (StorageFile file = files.open(path(name), OpenMode.READ)) {
            ByteBuffer start = ByteBuffer.allocate((int) Math.min(file.size(), BlockFile.MAX_HEAD_BYTES));
            file.readFully(start, 0);
            return BlockFile.key(start.flip());
        } catch (IOException e) {
            return null;
        }
    }

    private synchronized void add(String name, long size) {
        Long before = sizes.put(name, counted(size));
        taken += counted(size) - (before == null ? 0 : before);
    }

    private void delete(String name) throws IOException {
        synchronized (this) {
            Long size = sizes.remove(name);
            taken -= size == null ? 0 : size;
        }
        files.deleteRecursively(path(name));
    }

    private static long counted(long size) {
        return Math.ceilDiv(size, PAGE_BYTES) * PAGE_BYTES;
    }

    private static String path(String name) {
        return BLOCKS + '/' + name;
    }
}
