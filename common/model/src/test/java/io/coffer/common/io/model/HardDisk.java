package io.coffer.common.io.model;

import io.coffer.common.io.FileSystem;
import io.coffer.common.sim.Simulation;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A model of a hard disk with a journalling file system under Linux, for tests that run in {@link io.coffer.common.sim.SteadyTime}. It
 * charges time and counts work, and never loses or damages a byte. Zeros take no memory. Decision 0081 has its assumptions and limits.
 */
public final class HardDisk {
    public static final long DEFAULT_CACHE_BYTES = 256L << 20;

    /** Linux's read_ahead_kb. */
    public static final int DEFAULT_READ_AHEAD_BYTES = 128 << 10;

    /** XFS reads 32 inodes at a time. ext4 reads more. */
    static final int INODE_CLUSTER_PAGES = 4;

    private static final int INODES_PER_CLUSTER = 32;

    final Drive drive;
    final Journal journal;
    final PageCache cache;
    final int readAheadPages;

    /** The blocks of inodes and directories that are cached or being read, by address. */
    private final Map<Long, CompletableFuture<Void>> metadata = new HashMap<>();

    private HardDiskFiles files;
    private long nextAddress;
    private long usedPages;
    private long inodes;
    private long inodeCluster;

    public HardDisk(Simulation simulation) {
        this(simulation, DEFAULT_CACHE_BYTES, DEFAULT_READ_AHEAD_BYTES);
    }

    public HardDisk(Simulation simulation, long cacheBytes, int readAheadBytes) {
        drive = new Drive(simulation);
        journal = new Journal(drive);
        cache = new PageCache(simulation, cacheBytes);
        readAheadPages = readAheadBytes / Drive.PAGE;
        files = new HardDiskFiles(this, new Inode(this, true));
    }

    /** The file system, which works until the next {@link #crash}. */
    public FileSystem files() {
        return files;
    }

    public DiskCounts counts() {
        return drive.counts(journal.commits());
    }

    /** Prepares a test: while this is on, nothing is counted, and only flushes take time, so that a server does not take the disk for flash. */
    public void instant(boolean on) {
        drive.instant(on);
    }

    /** Writes back and forgets the cached content of all files. Inodes and directories stay cached. */
    public void dropPages() {
        cache.writeBack();
        cache.awaitWriteBack();
        cache.shrinkTo(0);
    }

    /** Also forgets inodes and directories. */
    public void dropCaches() {
        dropPages();
        metadata.clear();
    }

    /** Ends all open files and locks, and leaves the caches cold. Everything that was written survives. */
    public void crash() {
        files = files.remount();
        dropCaches();
    }

    /** Addresses rise in the order of allocation and are never used twice. */
    long allocate(int pages) {
        usedPages += pages;
        nextAddress += pages;
        return nextAddress - pages;
    }

    void free(int pages) {
        usedPages -= pages;
    }

    long usedBytes() {
        return usedPages * Drive.PAGE;
    }

    long allocateMetadata(int pages) {
        long address = allocate(pages);
        metadata.put(address, CompletableFuture.completedFuture(null));
        return address;
    }

    long allocateInode() {
        if (inodes++ % INODES_PER_CLUSTER == 0) {
            inodeCluster = allocateMetadata(INODE_CLUSTER_PAGES);
        }
        return inodeCluster;
    }

    void readMetadata(long address, int pages) {
        metadata.computeIfAbsent(address, _ -> drive.submit(address, pages, false))
                .join();
    }
}
