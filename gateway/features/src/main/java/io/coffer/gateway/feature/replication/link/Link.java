package io.coffer.gateway.feature.replication.link;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.IOException;
import java.util.List;

/** The way from one bucket to one destination. Thread-safe for different keys; blocks. */
public interface Link {
    /** Throws unless the destination answers and can take the bucket's versions. */
    Facts check() throws IOException, RequestException;

    /**
     * Gives the destination the present attributes of a version, and creates the version there only if it is {@linkplain ReplicationDestination#isOwed owed}.
     * A repetition changes nothing there.
     *
     * @return the receipts that the caller has to store
     */
    List<ReplicaCommand.VersionReceipt> send(ObjectVersion version, Pace pace) throws IOException, RequestException;

    /** Compares the versions behind a position with those at the destination. */
    void compare(Comparison comparison) throws IOException, RequestException;

    /** @param idClass that of the destination bucket; 0 for none */
    record Facts(int idClass) {}

    /** Throws if the bucket's owner may not use the destination. */
    static Link to(OwnSite site, Bucket bucket, ReplicationDestination destination)
            throws IOException, RequestException {
        RemoteBucket to = destination.bucket();
        if (to.isLocal()) {
            return new CofferLink(site, bucket, destination, Peer.local(site, ownBucket(site, bucket, to.bucket())));
        }
        RemoteClient client = site.remotes().client(to.remote());
        if (to.isPaired()) {
            if (destination.kind() != ReplicationDestination.Kind.COFFER
                    || !to.bucket().equals(bucket.name())) {
                throw new RemoteException(
                        "the other site of the pair takes only replicas of its own bucket " + bucket.name());
            }
            return new CofferLink(site, bucket, destination, new PairedPeer(client, bucket));
        }
        if (destination.kind() != ReplicationDestination.Kind.WRITE_BACK) {
            if (!client.remote().isOpenTo(bucket.owner())) {
                throw new RemoteException("there is no remote '" + to.remote() + "' for the bucket's account");
            }
            site.owners().requireOpen(bucket.owner(), to);
        }
        return destination.kind() == ReplicationDestination.Kind.COFFER
                ? new CofferLink(site, bucket, destination, Peer.remote(client, to.bucket()))
                : new ForeignLink(site, bucket, destination, new ForeignBucket(client, to.bucket()));
    }

    /** The bucket of this name, which must have the same owner as the source. */
    static Bucket ownBucket(OwnSite site, Bucket source, String name) throws IOException, RequestException {
        return site.metadata()
                .findBucket(name, site.subscriptions().buckets().tenantOf(source))
                .filter(found -> found.owner().equals(source.owner()))
                .orElseThrow(() -> new RemoteException("the bucket's account has no bucket '" + name + "'"));
    }
}
