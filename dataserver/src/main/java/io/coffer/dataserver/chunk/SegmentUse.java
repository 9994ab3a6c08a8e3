package io.coffer.dataserver.chunk;

import io.coffer.dataserver.format.SegmentEntry;

/**
 * The live data in one generation of a segment.
 *
 * @param liveBytes the size of the live records; all sizes here count whole records
 * @param erasedBytes the size of the punched holes
 * @param lastDead for a marks segment, the number of the last dead record that it may have caused
 * @param complete whether the index knows that the segment is full
 */
record SegmentUse(
        long generation, long liveBytes, long liveRecords, long erasedBytes, long lastDead, boolean complete) {
    static SegmentUse none(long generation) {
        return new SegmentUse(generation, 0, 0, 0, 0, false);
    }

    static SegmentUse of(SegmentEntry entry) {
        return new SegmentUse(
                entry.generation(),
                entry.liveBytes(),
                entry.liveRecords(),
                entry.erasedBytes(),
                entry.lastDead(),
                entry.full());
    }

    SegmentUse withLive(long bytes, long records) {
        return new SegmentUse(generation, liveBytes + bytes, liveRecords + records, erasedBytes, lastDead, complete);
    }

    SegmentUse withErased(long bytes) {
        return new SegmentUse(generation, liveBytes, liveRecords, erasedBytes + bytes, lastDead, complete);
    }

    SegmentUse withLastDead(long number) {
        return new SegmentUse(generation, liveBytes, liveRecords, erasedBytes, number, complete);
    }

    SegmentUse asComplete() {
        return new SegmentUse(generation, liveBytes, liveRecords, erasedBytes, lastDead, true);
    }
}
