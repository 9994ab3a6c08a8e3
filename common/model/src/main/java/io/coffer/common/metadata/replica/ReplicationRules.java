package io.coffer.common.metadata.replica;

import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All destinations of a bucket. */
public record ReplicationRules(List<ReplicationDestination> destinations) {
    public static final ReplicationRules NONE = new ReplicationRules(List.of());

    /** The values of {@code x-amz-replication-status}. */
    public enum Status {
        PENDING,
        COMPLETED,
        FAILED,
        REPLICA
    }

    public ReplicationRules {
        destinations = List.copyOf(destinations);
    }

    public static ReplicationRules of(List<Subscription> subscriptions) {
        return new ReplicationRules(subscriptions.stream()
                .filter(one -> one.consumer().startsWith(ReplicationDestination.CONSUMER_PREFIX))
                .map(one -> ReplicationDestination.decode(one.definition()))
                .toList());
    }

    /** The destinations of the bucket's replication configuration. */
    public List<ReplicationDestination> configured() {
        return destinations.stream()
                .filter(one -> one.kind() != ReplicationDestination.Kind.WRITE_BACK)
                .toList();
    }

    /** Whether any destination still waits for a version, which must have all its attributes. Lifecycle rules leave it alone until then. */
    public boolean isOutstanding(ObjectVersion version) {
        return destinations.stream().anyMatch(one -> one.isOutstanding(version, false));
    }

    /** The status of a version, which must have all its attributes; null if it has none. */
    public @Nullable Status status(ObjectVersion version) {
        if (version.provenance().isReplica()) {
            return Status.REPLICA;
        }
        Status status = version.provenance().receipts().stream().anyMatch(Provenance.Receipt::isComplete)
                ? Status.COMPLETED
                : null;
        for (ReplicationDestination destination : destinations) {
            if (destination.isOutstanding(version, false)) {
                Provenance.Receipt receipt = destination.receipt(version);
                if (receipt != null && receipt.failed()) {
                    return Status.FAILED;
                }
                status = Status.PENDING;
            }
        }
        return status;
    }
}
