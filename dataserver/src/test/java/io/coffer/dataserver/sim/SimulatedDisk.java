package io.coffer.dataserver.sim;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultRule;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.sim.Simulation;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.format.RecordContent;
import io.coffer.dataserver.format.RecordHeader;
import io.coffer.dataserver.format.SegmentHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;

/** A disk that takes its time and misbehaves as the seed wants, and what became of the process that uses it. */
final class SimulatedDisk {
    private static final long CAPACITY_BYTES = 64L << 20;
    private static final int SECTOR_BYTES = 4096;

    /** Where the records of a segment begin; what is before is its header. */
    private static final long RECORDS_START = 8192;

    private static final String OTHER_FILE = "other";

    /** The least space that another program leaves free. */
    private static final long SPARED_BYTES = 16L << 10;

    private static final long LONGEST_CALL_NANOS = 2_000_000;
    private static final int MAX_REMEMBERED_WRITES = 64;
    private static final int MAX_SCANS = 1000;

    private final Simulation simulation;
    private final Random random;
    private CrashableFileSystem platter = blank();
    private final List<BadPlace> badPlaces = new ArrayList<>();
    private final List<Attempt> writes = new ArrayList<>();
    private FaultyFileSystem attached = new FaultyFileSystem(platter);
    private long hangsUntil;
    private boolean slow;
    private boolean seeks;
    private int damages;
    private long faults;
    private boolean writesFailed;
    private boolean filled;

    /** Can't be read until it is written again, or its file is deleted. */
    private static final class BadPlace {
        private final String path;
        private final long position;
        private boolean healed;

        BadPlace(String path, long position) {
            this.path = path;
            this.position = position;
        }

        boolean meets(Attempt attempt) {
            boolean here = !healed && attempt.path().equals(path);
            boolean touched =
                    attempt.position() < position + SECTOR_BYTES && attempt.position() + attempt.length() > position;
            healed |= here && (attempt.is(Operation.DELETE) || attempt.is(Operation.WRITE) && touched);
            return here && !healed && attempt.is(Operation.READ) && touched;
        }
    }

    SimulatedDisk(Simulation simulation) {
        this.simulation = simulation;
        this.random = simulation.random();
    }

    private static CrashableFileSystem blank() {
        return new CrashableFileSystem(SECTOR_BYTES, CAPACITY_BYTES);
    }

    /** A copy of the disk's current content, to be restored later. */
    CrashableFileSystem image() throws IOException {
        CrashableFileSystem copy = blank();
        copy(platter, copy, "");
        return copy;
    }

    private static void copy(FileSystem from, FileSystem to, String directory) throws IOException {
        for (String name : from.list(directory)) {
            String path = directory.isEmpty() ? name : directory + '/' + name;
            if (isDirectory(from, path)) {
                to.createDirectories(path);
                copy(from, to, path);
            } else {
                try (StorageFile source = from.open(path, OpenMode.READ);
                        StorageFile target = to.open(path, OpenMode.CREATE_NEW)) {
                    ByteBuffer content = ByteBuffer.allocate((int) source.size());
                    source.readFully(content, 0);
                    target.write(content.flip(), 0);
                    target.sync();
                }
            }
        }
        to.syncDirectory(directory);
    }

    private static boolean isDirectory(FileSystem files, String path) {
        try {
            files.list(path);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Another disk, or an older state of this one, is there from now on; returns what was there. No process may use it. */
    CrashableFileSystem exchange(CrashableFileSystem now) {
        CrashableFileSystem before = platter;
        platter = now;
        badPlaces.clear();
        writes.clear();
        return before;
    }

    /** An empty one is there, as where nothing is mounted. */
    CrashableFileSystem unmount() {
        return exchange(blank());
    }

    /** Whether anybody has made a disk of what is there. */
    boolean isBlank() throws IOException {
        return platter.list("").stream().allMatch("lock"::equals);
    }

    /** The disk for a new process. */
    FileSystem attach() {
        attached = new FaultyFileSystem(platter);
        writesFailed = false;
        attached.inject(this::remember, new Fault.ShortRead());
        fail(attempt -> badPlaces.stream().anyMatch(bad -> bad.meets(attempt)), Long.MAX_VALUE);
        FaultyFileSystem timed = new FaultyFileSystem(attached);
        timed.inject(attempt -> seeks && attempt.is(Operation.SYNC), new Fault.Before(this::seek));
        timed.inject(attempt -> true, new Fault.Before(this::takeTime));
        return timed;
    }

    private boolean remember(Attempt attempt) {
        if (attempt.is(Operation.WRITE)
                && attempt.path().startsWith("segments/")
                && attempt.position() >= RECORDS_START
                && !Thread.currentThread().getName().startsWith("commit")) {
            writes.add(attempt);
            if (writes.size() > MAX_REMEMBERED_WRITES) {
                writes.removeFirst();
            }
        }
        return false;
    }

    /** From now on, syncs take as long as those of a hard disk. */
    void becomeHardDisk() {
        seeks = true;
    }

    private void seek() {
        simulation.sleep(Duration.ofMillis(random.nextInt(10, 40)));
        takeTime();
    }

    private void takeTime() {
        if (hangsUntil > simulation.nanos()) {
            simulation.sleep(Duration.ofNanos(hangsUntil - simulation.nanos()));
        } else if (slow || random.nextInt(4) == 0) {
            simulation.sleep(Duration.ofNanos(random.nextLong(slow ? 100 * LONGEST_CALL_NANOS : LONGEST_CALL_NANOS)));
        } else {
            Thread.yield();
        }
    }

    /** Ends the process that uses the disk: whatever it still tries goes nowhere. */
    void kill(boolean powerCut) {
        attached.clear();
        attached.inject(attempt -> true, new Fault.InputOutputError());
        hangsUntil = 0;
        if (powerCut) {
            platter.crash(random);
        } else {
            platter.kill();
        }
    }

    private FaultRule fail(Predicate<Attempt> when, long times) {
        return attached.inject(
                        attempt -> {
                            boolean failing = when.test(attempt);
                            faults += failing ? 1 : 0;
                            return failing;
                        },
                        new Fault.InputOutputError())
                .times(times);
    }

    /** Reads fail a few times in a row, after some that don't. */
    void failReads(int skip, int times) {
        fail(attempt -> attempt.is(Operation.READ), times).after(skip);
    }

    /** A write or a sync fails. */
    void failWrite() {
        Operation which = random.nextBoolean() ? Operation.SYNC : Operation.WRITE;
        writesFailed = true;
        fail(attempt -> attempt.is(which) && attempt.path().startsWith("segments/"), 1);
    }

    /** Another program takes all free space but at most a few chunks' worth. Writes may be refused from now on. */
    void fill() throws IOException {
        filled = true;
        try (StorageFile other = platter.open(OTHER_FILE, OpenMode.CREATE)) {
            long left = SPARED_BYTES + random.nextInt(64) * SECTOR_BYTES;
            other.allocate(other.size(), Math.max(0, platter.space().usableBytes() - left));
        }
    }

    /** The other program gives its space back. */
    void empty() throws IOException {
        if (platter.exists(OTHER_FILE)) {
            platter.delete(OTHER_FILE);
            platter.syncDirectory("");
        }
    }

    /** Whether another program has ever filled it. */
    boolean wasFilled() {
        return filled;
    }

    /** The blocks of all files. */
    long usedBytes() throws IOException {
        return CAPACITY_BYTES - platter.space().usableBytes();
    }

    /** A sector goes bad that was written lately. */
    void damage() {
        if (!writes.isEmpty()) {
            Attempt write = writes.get(random.nextInt(writes.size()));
            long sectors = Math.max(1, write.length() / SECTOR_BYTES);
            damages++;
            badPlaces.add(new BadPlace(write.path(), write.position() + random.nextLong(sectors) * SECTOR_BYTES));
        }
    }

    /** One segment file or many vanish or are cut off, as after a repair of the file system. */
    void loseSegments() throws IOException {
        List<String> names = new ArrayList<>(platter.list("segments"));
        Collections.shuffle(names, random);
        int count = random.nextBoolean() ? 1 + random.nextInt(3) : names.size();
        for (String name : names.subList(0, Math.min(count, names.size()))) {
            String path = "segments/" + name;
            if (!name.endsWith(".seg")) {
                continue;
            }
            if (random.nextInt(3) > 0) {
                platter.delete(path);
            } else {
                try (StorageFile file = platter.open(path, OpenMode.READ_WRITE)) {
                    file.truncate(random.nextLong(Math.max(1, file.size() / 2)));
                    file.sync();
                }
            }
        }
        platter.syncDirectory("segments");
    }

    /** The chunks that have a record of full length in a file, whatever the process believes. */
    Set<ChunkKey> records() {
        // Other threads go on meanwhile. A record can move out of the way of a scan only by a sync.
        IOException failure = null;
        for (int attempt = 0; attempt < MAX_SCANS; attempt++) {
            CrashableFileSystem scanned = platter;
            long syncs = scanned.syncs();
            try {
                Set<ChunkKey> keys = records(scanned);
                if (scanned.syncs() == syncs) {
                    return keys;
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        throw new AssertionError("the disk never holds still", failure);
    }

    private static Set<ChunkKey> records(FileSystem files) throws IOException {
        Set<ChunkKey> keys = new HashSet<>();
        for (String name : files.exists("segments") ? files.list("segments") : List.<String>of()) {
            try (StorageFile file = files.open("segments/" + name, OpenMode.READ)) {
                addRecords(file, keys);
            }
        }
        return keys;
    }

    private static void addRecords(StorageFile file, Set<ChunkKey> keys) throws IOException {
        long size = file.size();
        ByteBuffer page = ByteBuffer.allocate((int) RECORDS_START);
        if (size < RECORDS_START) {
            return;
        }
        file.readFully(page, 0);
        SegmentHeader segment = SegmentHeader.decode(page.flip()).orElse(null);
        for (long at = RECORDS_START; segment != null && at + SECTOR_BYTES <= size; ) {
            file.readFully(page.clear().limit(SECTOR_BYTES), at);
            RecordHeader record = page.getLong(0) == 0 // most pages, and every call of the engine costs a turn
                    ? null
                    : RecordHeader.decode(page.flip(), segment, at).orElse(null);
            if (record != null
                    && record.content() instanceof RecordContent.Chunk chunk
                    && at + record.dataOffset() + record.length() <= size) {
                keys.add(chunk.key());
            }
            at += record == null ? SECTOR_BYTES : record.recordBytes();
        }
    }

    void hang(Duration duration) {
        hangsUntil = simulation.nanos() + duration.toNanos();
    }

    void slow(boolean now) {
        slow = now;
    }

    /** All is well again from here on. */
    void heal() {
        badPlaces.clear();
        recover();
    }

    /** It answers as it should again; what went bad stays so until it is written anew. */
    void recover() {
        slow = false;
        hangsUntil = 0;
    }

    /** How many calls failed so far. */
    long faults() {
        return faults;
    }

    /** Whether a write failed since the process began, after which it writes no more. */
    boolean writesFailed() {
        return writesFailed;
    }

    /** How many places went bad so far, each of them in one record. */
    int damages() {
        return damages;
    }
}
