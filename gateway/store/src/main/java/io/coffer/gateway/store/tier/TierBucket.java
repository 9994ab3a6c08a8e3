package io.coffer.gateway.store.tier;

import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The objects below the prefix of a remote tier. Names are given without that prefix. Thread-safe; blocks. */
public interface TierBucket {
    /** The reason for refusing a place whose objects the remote would delete by itself. */
    String EXPIRING =
            "a lifecycle rule of the remote bucket expires objects under the tier's prefix, and would delete the only copy; remove that rule";

    /**
     * An object in a listing.
     *
     * @param archived whether its class at the remote cannot be read at once
     */
    record Listed(String name, long size, boolean archived) {}

    /**
     * Bytes to store. The remote refuses them unless they have the digest.
     *
     * @param body is asked for a new stream for each attempt
     * @param remoteClass empty for the remote's default
     * @param notes become user metadata
     */
    record Content(
            long length, String md5Base64, Supplier<InputStream> body, String remoteClass, Map<String, String> notes) {}

    void put(String name, Content content) throws RemoteException, RequestException;

    /** Up to {@code length} bytes. A missing object has the status 404. */
    byte[] get(String name, long offset, int length) throws RemoteException, RequestException;

    /** Whether an object can be read now. */
    enum Access {
        READABLE,
        ARCHIVED,
        RESTORING
    }

    /** The facts that a remote tells even of an archived object. */
    record Head(long size, Access access) {}

    /** A missing object has the status 404, and so has a missing bucket. */
    Head head(String name) throws RemoteException, RequestException;

    /** Asks the remote to make an archived object readable for some days. */
    void restore(String name, int days, Retrieval retrieval) throws RemoteException, RequestException;

    /** Deletes all versions of an object, and succeeds for a missing one too. Returns false if a retention keeps it. */
    boolean delete(String name) throws RemoteException, RequestException;

    /** Some of the objects that follow a name, in their order; none at the end. */
    List<Listed> list(String after) throws RemoteException, RequestException;

    /**
     * The result of a test for versioning.
     *
     * @param expires whether a lifecycle rule of the bucket would have deleted the test's object
     * @param obstacle the reason why the versions of the bucket cannot be read and deleted; empty if they can, or if it has none
     */
    record Versioning(boolean isEnabled, boolean expires, String obstacle) {}

    Versioning testVersioning() throws RemoteException, RequestException;

    /** Whether the hosts' configuration allows locked versions in this place. */
    boolean mayHoldLocked() throws RequestException;

    /** The same if its remote had another endpoint or key. */
    boolean mayHoldLockedAt(String endpoint, String accessKey);

    /** Makes an object's lock at least as strong as the given one. It fails unless the place may hold locked versions, and the remote shows the lock afterwards. */
    void lock(String name, TierLock lock) throws RemoteException, RequestException;
}
