package io.coffer.common.metadata.recovery;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.PartitionId;
import io.coffer.proto.metadata.RecoveryMessages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * The periods whose writes the rollbacks of a backup target have abandoned. It is a document of the bucket: see {@code docs/internals/formats/recovery-window.md}.
 *
 * @param periods the oldest first
 * @param cleared the partitions in which nothing of any period is left
 */
public record AbandonedPeriods(List<Period> periods, List<PartitionId> cleared) {
    public static final AbandonedPeriods NONE = new AbandonedPeriods(List.of(), List.of());

    /** The most periods that are stored. Older ones are dropped. */
    public static final int MAX_PERIODS = 16;

    /**
     * The time from the moment of a rollback, exclusively, to its start.
     *
     * @param endMicros the end of the rollback, by the latest clock of the partitions
     * @param announced whether the rollback has raised the alarm about losses, so that the removals need not
     */
    public record Period(long momentMicros, long startMicros, long endMicros, boolean announced) {
        public boolean covers(long firstMicros, long lastMicros) {
            return firstMicros > momentMicros && lastMicros <= startMicros;
        }

        /** Whether a time lies in the period or in the rollback itself. */
        public boolean spans(long micros) {
            return micros > momentMicros && micros <= endMicros;
        }
    }

    public AbandonedPeriods {
        periods = List.copyOf(periods);
        cleared = List.copyOf(cleared);
    }

    /** The periods of which a partition may still have writes. */
    public List<Period> openIn(PartitionId partition) {
        return cleared.contains(partition) ? List.of() : periods;
    }

    /** Adds a period, or replaces that of the same rollback. */
    public AbandonedPeriods with(Period period) {
        List<Period> all = Stream.concat(
                        periods.stream().filter(one -> one.startMicros() != period.startMicros()), Stream.of(period))
                .toList();
        return new AbandonedPeriods(all.subList(Math.max(0, all.size() - MAX_PERIODS), all.size()), List.of());
    }

    /** Drops the periods whose writes a rollback to this moment would restore. */
    public AbandonedPeriods without(long momentMicros) {
        return new AbandonedPeriods(
                periods.stream().filter(one -> !one.spans(momentMicros)).toList(), cleared);
    }

    public AbandonedPeriods withCleared(PartitionId partition) {
        return new AbandonedPeriods(
                periods, Stream.concat(cleared.stream(), Stream.of(partition)).toList());
    }

    /** The periods after a rollback, which may have brought removed versions back into any partition. */
    public AbandonedPeriods reopened() {
        return new AbandonedPeriods(periods, List.of());
    }

    public ByteBuffer encode() {
        RecoveryMessages.AbandonedPeriods.Builder m =
                RecoveryMessages.AbandonedPeriods.newBuilder().addAllCleared(Messages.map(cleared, PartitionId::value));
        for (Period period : periods) {
            m.addPeriodsBuilder()
                    .setMomentMicros(period.momentMicros())
                    .setStartMicros(period.startMicros())
                    .setEndMicros(period.endMicros())
                    .setAnnounced(period.announced());
        }
        return m.build().toByteString().asReadOnlyByteBuffer();
    }

    public static AbandonedPeriods decode(ByteBuffer document) {
        RecoveryMessages.AbandonedPeriods m =
                Messages.parse(RecoveryMessages.AbandonedPeriods.parser(), document.duplicate());
        return new AbandonedPeriods(
                Messages.map(
                        m.getPeriodsList(),
                        one -> new Period(
                                one.getMomentMicros(), one.getStartMicros(), one.getEndMicros(), one.getAnnounced())),
                Messages.map(m.getClearedList(), PartitionId::new));
    }
}
