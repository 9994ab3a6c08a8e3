package io.coffer.gateway.feature.replication;

import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.feature.replication.transfer.SetAside;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of the replication of one bucket to one destination.
 *
 * @param waiting the entries of the change log that are not done
 * @param oldestMillis the time of the oldest change that has not arrived, or the start of an unfinished scan; {@link Long#MAX_VALUE} if all has arrived
 * @param scanned the versions that the unfinished scan has passed; negative if there is none
 * @param failure the reason why nothing is sent; empty while the destination is usable
 * @param moreFailed whether versions beside {@code failed} were refused
 */
public record DestinationStatus(
        ReplicationDestination destination,
        long waiting,
        long oldestMillis,
        long scanned,
        String failure,
        List<SetAside.Failure> failed,
        boolean moreFailed) {
    public boolean isCurrent() {
        return oldestMillis == Long.MAX_VALUE;
    }

    static DestinationStatus of(
            ReplicationDestination destination,
            ByteBuffer definition,
            ChangeLogsReply.@Nullable Consumer consumer,
            ReplicationProgress progress) {
        boolean begun = consumer != null
                && progress.rules() == ReplicationDestination.hashOfRules(definition)
                && consumer.lost() == 0;
        long due = destination.rules().stream()
                .mapToLong(ReplicationRule::sinceMillis)
                .reduce(destination.generation().millis(), Math::max);
        ReplicationProgress.Scan scan = progress.scan();
        return new DestinationStatus(
                destination,
                consumer == null ? 0 : consumer.waiting(),
                Math.min(begun ? Long.MAX_VALUE : due, oldestMillis(consumer, progress)),
                !begun ? 0 : scan == null ? -1 : scan.versions(),
                consumer == null ? "" : consumer.cursor().failure(),
                progress.setAside().named(),
                progress.setAside().unnamedSinceMillis() != 0);
    }

    /** @param stop the present reason why nothing may be sent, or empty. It replaces the one that the last turn has stored */
    DestinationStatus withStop(String stop) {
        String present = !stop.isEmpty() || WorkStop.isReason(failure) ? stop : failure;
        return new DestinationStatus(destination, waiting, oldestMillis, scanned, present, failed, moreFailed);
    }

    /** Adds the state of another partition. */
    DestinationStatus plus(DestinationStatus other) {
        return new DestinationStatus(
                destination,
                waiting + other.waiting,
                Math.min(oldestMillis, other.oldestMillis),
                scanned < 0 || other.scanned < 0 ? Math.max(scanned, other.scanned) : scanned + other.scanned,
                failure.isEmpty() ? other.failure : failure,
                Stream.concat(failed.stream(), other.failed.stream())
                        .limit(SetAside.MAX_NAMED)
                        .toList(),
                moreFailed || other.moreFailed || failed.size() + other.failed.size() > SetAside.MAX_NAMED);
    }

    static long oldestMillis(ChangeLogsReply.@Nullable Consumer consumer, ReplicationProgress progress) {
        return Math.min(
                consumer != null && consumer.waiting() > 0 ? consumer.oldestMillis() : Long.MAX_VALUE,
                progress.oldestMillis());
    }
}
