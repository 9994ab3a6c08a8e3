package io.coffer.gateway.feature.replication.link;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteException;

/**
 * Decides whether a destination that does not encrypt gets the copies of encrypted versions, and records that for its status. An instance lasts as
 * long as one link or trial. Thread-safe; blocks.
 */
final class UnencryptedCopies {
    private final OwnSite site;
    private final Bucket bucket;
    private final ReplicationDestination destination;
    private volatile boolean noted;

    UnencryptedCopies(OwnSite site, Bucket bucket, ReplicationDestination destination) {
        this.site = site;
        this.bucket = bucket;
        this.destination = destination;
        this.noted = destination.trial().hasUnencryptedCopies();
    }

    boolean areAllowed(ObjectVersion version) throws RequestException {
        Encryption encryption = version.attributes().encryption();
        return encryption == null || areAllowed(encryption.method());
    }

    /**
     * The operator can allow them at a remote. Without that, the old store of an adoption keeps objects as it did before, and a pair or a destination
     * from before cluster version 9 still gets the objects that only the store's default encrypts.
     */
    boolean areAllowed(Encryption.Method method) throws RequestException {
        if (destination.kind() == ReplicationDestination.Kind.WRITE_BACK) {
            return true;
        }
        if (method == Encryption.Method.CUSTOMER_KEY || destination.bucket().isLocal()) {
            return false;
        }
        return (!destination.requiresEncryption() && !site.encryption().isChosen(bucket, method))
                || site.remotes()
                        .find(destination.bucket().remote())
                        .filter(Remote::allowUnencrypted)
                        .isPresent();
    }

    /** Whether the status says that the copies are unencrypted. */
    boolean areNoted() {
        return noted;
    }

    synchronized void note(boolean unencrypted) throws RequestException {
        if (noted != unencrypted) {
            site.redefine(
                    bucket,
                    destination.bucket(),
                    stored -> stored.with(stored.trial().withUnencryptedCopies(unencrypted)));
            noted = unencrypted;
        }
    }

    String remedies() {
        return destination.bucket().isPaired()
                ? "finish the upgrade of the other site"
                : "enable server-side encryption there, or allow unencrypted copies with 'coffer admin remote set "
                        + destination.bucket().remote() + " --allow-unencrypted'";
    }

    /** The failure of a version that may not arrive unencrypted. */
    RemoteException refusal() {
        return new RemoteException(
                RequestError.INVALID_REQUEST.status(),
                RequestError.INVALID_REQUEST.code(),
                "the destination does not encrypt; " + remedies());
    }
}
