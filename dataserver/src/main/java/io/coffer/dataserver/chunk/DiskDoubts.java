package io.coffer.dataserver.chunk;

import io.coffer.common.id.VolumeId;
import io.coffer.dataserver.disk.LocalDisk;
import io.coffer.dataserver.disk.Segment;
import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.SegmentHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The volumes of which one disk may have lost acknowledged chunks, until the cluster map says that its members are behind. A doubt survives a
 * restart: the index keeps those that a start has raised, and a lost segment raises one at each start while it has live records. Thread-safe.
 */
public final class DiskDoubts {
    /** Stands for the volume of chunks whose volume is unknown. */
    static final long EVERY_VOLUME = 0;

    /** Files that are inspected in one step. */
    private static final int FILES_PER_STEP = 500;

    private final LocalDisk disk;
    private final SegmentUses uses;
    private final IndexWriter indexWriter;
    private final DamagedChunks damaged;

    /** The number of each volume's newest doubt, so that a report does not settle a later one. Guarded by this, as is the next. */
    private final Map<Long, Long> raised = new TreeMap<>();

    private long lastNumber;

    /** Belongs to the thread of the upkeep. */
    private long lastInspected;

    DiskDoubts(LocalDisk disk, SegmentUses uses, IndexWriter indexWriter, DamagedChunks damaged, Set<Long> atStart) {
        this.disk = disk;
        this.uses = uses;
        this.indexWriter = indexWriter;
        this.damaged = damaged;
        atStart.forEach(volume -> raised.put(volume, ++lastNumber));
    }

    /** Checks that the next segment files exist and have their length. Used by one thread at a time. */
    public void inspectFiles() {
        if (disk.health().isReadable()) {
            lastInspected = disk.inspectFiles(lastInspected, FILES_PER_STEP);
            noticeLosses();
        }
    }

    /** The doubts that have not been reported. Does not wait for the disk. */
    public synchronized List<Doubt> pending() {
        noticeLosses();
        List<Doubt> pending = new ArrayList<>();
        raised.forEach((volume, number) -> pending.add(new Doubt(
                disk.identity().disk(),
                volume == EVERY_VOLUME ? null : new VolumeId(volume),
                () -> reported(volume, number))));
        return pending;
    }

    private synchronized void noticeLosses() {
        for (Segment segment = disk.pollLost(); segment != null; segment = disk.pollLost()) {
            // In this order, because a record is counted before it is settled.
            boolean hasChunks = !segment.isSettled()
                    || uses.of(segment.id(), segment.generation()).liveRecords() > 0;
            if (hasChunks && segment.kind() == SegmentHeader.Kind.DATA) {
                raise(segment);
            }
        }
    }

    /** Notes that a lost segment has chunks. */
    synchronized void raise(Segment lost) {
        raised.put(lost.volume(), ++lastNumber);
        indexWriter.submit(new IndexChange.Lost(lost));
        damaged.askForSearch();
    }

    private synchronized void reported(long volume, long number) {
        if (raised.remove(volume, number)) {
            indexWriter.submit(new IndexChange.DoubtReported(volume));
        }
    }

    /** Whether a chunk's record is in a lost segment. */
    boolean isLost(ChunkEntry entry) {
        Segment segment = disk.segment(entry.place().segment());
        return segment != null && segment.isLost();
    }
}
