package io.coffer.dataserver.repair;

import java.util.concurrent.atomic.LongAdder;

/** What a node's repair has done since the start. Thread-safe. */
public final class RepairTally {
    private final LongAdder copiedBytes = new LongAdder();
    private final LongAdder finished = new LongAdder();
    private final LongAdder postponed = new LongAdder();
    private final LongAdder repaired = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder missing = new LongAdder();
    private final LongAdder crossChecked = new LongAdder();

    /**
     * How much that is.
     *
     * @param copiedBytes to members that were behind
     * @param finished members that were behind and have everything now
     * @param postponed attempts at members that have to be made again
     * @param repaired single chunks
     * @param failed single chunks that nobody could provide
     * @param missing chunks that only a cross-check found
     * @param crossChecked members that were compared with others that count as complete, too
     */
    public record Done(
            long copiedBytes,
            long finished,
            long postponed,
            long repaired,
            long failed,
            long missing,
            long crossChecked) {}

    void copied(long bytes) {
        copiedBytes.add(bytes);
    }

    void finished() {
        finished.increment();
    }

    void postponed() {
        postponed.increment();
    }

    void repaired() {
        repaired.increment();
    }

    void failed() {
        failed.increment();
    }

    void missing() {
        missing.increment();
    }

    void crossChecked() {
        crossChecked.increment();
    }

    Done done() {
        return new Done(
                copiedBytes.sum(),
                finished.sum(),
                postponed.sum(),
                repaired.sum(),
                failed.sum(),
                missing.sum(),
                crossChecked.sum());
    }
}
