package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Disk;
import io.coffer.dataserver.disk.LocalDisk;
import io.coffer.dataserver.disk.Segment;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.DeadRecord;
import io.coffer.dataserver.format.RecordPlace;
import io.coffer.dataserver.format.SegmentHeader;
import io.coffer.dataserver.index.ChunkIndex;
import io.coffer.dataserver.index.IndexException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Gives the space of dead records back, in small steps. See docs/internals/formats/segment.md, "Space coming back". Used by one thread at a time.
 */
public final class DiskReclaim {
    private final ChunkReads reads;
    private final ChunkIndex index;
    private final LocalDisk disk;
    private final SegmentUses uses;
    private final IndexWriter indexWriter;
    private final ChunkCounters counters;

    /** Every dead record with a lower number was looked at. */
    private long nextErase;

    /** The first dead record that couldn't be erased. It stays in the index, and the next start tries again. */
    private long firstLeft = Long.MAX_VALUE;

    DiskReclaim(
            ChunkReads reads,
            ChunkIndex index,
            LocalDisk disk,
            SegmentUses uses,
            IndexWriter indexWriter,
            ChunkCounters counters) {
        this.reads = reads;
        this.index = index;
        this.disk = disk;
        this.uses = uses;
        this.indexWriter = indexWriter;
        this.counters = counters;
    }

    /** Erases the records that died first; returns how many it looked at. */
    public int eraseDead() throws ChunkException {
        if (!disk.health().isAppendable()) {
            return 0;
        }
        List<DeadRecord> records = new ArrayList<>();
        try {
            index.dead(nextErase, record -> {
                records.add(record);
                return records.size() < DataserverLimits.ERASE_BATCH;
            });
        } catch (IndexException e) {
            throw reads.indexFailed(e);
        }
        if (records.isEmpty()) {
            return 0;
        }
        if (mustFlushBeforeErasing()) {
            indexWriter.await(true);
        }
        indexWriter.submit(erase(records));
        nextErase = records.getLast().number() + 1;
        disk.refreshSpace();
        return records.size();
    }

    /**
     * Whether the durable index may name a dead record. If that were erased, and a crash cost the file with the chunk's new record, the chunk
     * would count as present. A full disk cannot afford the flush, because erasing is its way to get room.
     */
    public boolean mustFlushBeforeErasing() {
        return indexWriter.hasUnflushedReplacements() && disk.health().state() == Disk.State.HEALTHY;
    }

    private IndexChange.Erased erase(List<DeadRecord> records) throws ChunkException {
        Map<RecordPlace, List<DeadRecord>> bySegment = new LinkedHashMap<>();
        for (DeadRecord record : records) {
            RecordPlace place = record.place();
            RecordPlace start = new RecordPlace(place.segment(), place.generation(), 0);
            bySegment.computeIfAbsent(start, key -> new ArrayList<>()).add(record);
        }
        List<DeadRecord> erased = new ArrayList<>();
        Map<RecordPlace, Long> holes = new HashMap<>();
        for (Map.Entry<RecordPlace, List<DeadRecord>> inSegment : bySegment.entrySet()) {
            Segment segment = disk.segment(inSegment.getKey().segment());
            OptionalLong bytes = segment == null ? OptionalLong.of(0) : disk.erase(segment, inSegment.getValue());
            if (bytes.isEmpty()) {
                firstLeft = Math.min(firstLeft, inSegment.getValue().getFirst().number());
            } else {
                erased.addAll(inSegment.getValue());
                if (bytes.getAsLong() > 0) {
                    holes.put(inSegment.getKey(), bytes.getAsLong());
                }
            }
        }
        counters.erasedRecords.add(erased.size());
        holes.values().forEach(counters.holeBytes::add);
        return new IndexChange.Erased(erased, holes);
    }

    /** Frees the segments in which nothing is needed any more; returns how many. */
    public int freeSegments() throws ChunkException {
        long erasedBefore = Math.min(nextErase, firstLeft);
        return free(segment -> uses.isUnneeded(segment, erasedBefore), erasedBefore);
    }

    /**
     * Frees those of the segments in which nothing is needed. The index writer says which they are: it alone knows what was just written.
     *
     * @param candidates spares it most of the others
     */
    int free(Predicate<Segment> candidates, long erasedBefore) throws ChunkException {
        List<Segment> unneeded = disk.health().isAppendable()
                ? disk.segments().stream().filter(candidates).toList()
                : List.of();
        if (unneeded.isEmpty()) {
            return 0;
        }
        int freed = 0;
        for (Segment segment : indexWriter.forget(unneeded, erasedBefore)) {
            if (disk.free(segment)) {
                freed++;
            }
        }
        counters.freedSegments.add(freed);
        disk.refreshSpace();
        return freed;
    }

    /** Gives back the blocks behind the last record of segments that became full. */
    public void trimFullSegments() throws ChunkException {
        for (Segment segment : disk.segments()) {
            if (disk.health().isAppendable()
                    && segment.phase() == Segment.Phase.FULL
                    && segment.kind() == SegmentHeader.Kind.DATA
                    && segment.aheadBytes() > 0
                    && segment.isSettled()
                    && !segment.isLost()) {
                disk.trim(segment);
            }
        }
    }

    /** Closes the segments that have taken no record since the last call, such as those of closed volumes, so that a start need not scan them. */
    public void closeIdleSegments() {
        disk.closeIdleSegments();
    }

    /** Looks whether a full disk has room again, and keeps free segments ready. */
    public void checkSpace() throws ChunkException {
        disk.checkSpace();
        disk.prepare();
    }
}
