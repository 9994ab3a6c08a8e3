package io.coffer.gateway.feature.replication.link;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.residency.Residency;
import io.coffer.gateway.store.tier.ClassCatalog;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The parts of this cluster that links and the receiver of replicas use. */
public record OwnSite(
        MetadataService metadata,
        ObjectService objects,
        Subscriptions subscriptions,
        ObjectEncryption encryption,
        AccessLists lists,
        AccessCheck access,
        WorkRights rights,
        SwitchSource switches,
        Remotes remotes,
        ClassCatalog classes,
        Residency residency,
        FairShares shares,
        S3Acts acts) {
    /** So many versions may be under way without {@link #tryWindow}. */
    public static final int NARROW_WINDOW = 16;

    /** About the heap of a version with a long key, and of its waiting thread. */
    private static final int VERSION_BYTES = 4 << 10;

    /** Takes the memory for so many versions under way. Returns null if the bucket's tenant has its share. */
    public @Nullable MemoryLease tryWindow(Bucket bucket, int versions) throws RequestException {
        return shares.transferWindows().tryHold(partyOf(bucket), (long) versions * VERSION_BYTES);
    }

    /** Tenants decide how many replications there are. One that is refused here is found again by a later poll. */
    public Turns.Turn awaitReplication(Bucket bucket) throws RequestException {
        return shares.replications().enter(partyOf(bucket));
    }

    private Party partyOf(Bucket bucket) throws RequestException {
        return shares.owners().partyOf(bucket.owner());
    }

    /** Changes one destination of a bucket as it is stored by then, if it still exists. */
    public void redefine(Bucket bucket, RemoteBucket to, UnaryOperator<ReplicationDestination> change)
            throws RequestException {
        subscriptions.change(
                bucket,
                before -> before.stream()
                        .map(one -> one.consumer().equals(ReplicationDestination.CONSUMER_PREFIX + to)
                                ? change.apply(ReplicationDestination.decode(one.definition()))
                                        .subscription(one.idClass())
                                : one)
                        .toList());
    }

    public DestinationOwners owners() {
        return new DestinationOwners(this);
    }

    /** A text that differs between any two buckets of any clusters. */
    public String identityOf(Bucket bucket) throws RequestException {
        return metadata.clusterId() + ":" + bucket.id().value();
    }
}
