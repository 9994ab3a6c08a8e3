package io.coffer.gateway.store.kms;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStoreException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.DataSeal;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;

/** The built-in key under which the plaintext of earlier releases is encrypted. It is derived from the first version of the cluster key. Thread-safe. */
public final class ConvertedKey {
    private final KeyStore store;
    private final MetadataService metadata;
    private final RootKeys roots;
    private final String region;
    private final InstantSource clock;
    private final SecureRandom random;

    ConvertedKey(
            KeyStore store,
            MetadataService metadata,
            RootKeys roots,
            String region,
            InstantSource clock,
            SecureRandom random) {
        this.store = store;
        this.metadata = metadata;
        this.roots = roots;
        this.region = region;
        this.clock = clock;
        this.random = random;
    }

    /** Whether versions and uploads without an encryption may get sealed runs. No earlier release could read those. */
    public boolean isUsable() throws RequestException {
        return store.hasRootKey() && metadata.hasReached(KnownVersions.RELEASE_0_6);
    }

    /** Every gateway makes the same key, also after the restore of a backup that lacks it. */
    MasterKey make() throws RequestException, KeyStoreException {
        if (!store.hasRootKey() || !(roots.founding() instanceof LocalRootKey clusterKey)) {
            throw new KeyStoreException(Reason.NO_ROOT_KEY, "this process does not have the cluster key");
        }
        BuiltInKey which = BuiltInKey.CONVERTED;
        UUID id = DataSeal.Wrapper.DERIVING.id();
        long now = clock.millis();
        List<MasterKey.Version> versions =
                List.of(RootWrapping.wrapped(store.rootWrapping().commonRoot(), id, 1, now, clusterKey.convertedKey()));
        return new MasterKey(
                id, KeyStore.NOBODY, region, which.description(), which.alias(), true, now, versions, 1, which.users());
    }

    /**
     * Returns the encryptor for the copy of stored plaintext: one run of {@code length} bytes, whose seal is
     * {@code Seal.derived(origin, length)}. It must be given exactly the stored bytes with this origin and length,
     * because each call has the same key and nonces.
     */
    public BodySealer sealer(long origin, long length) throws RequestException {
        return store.wrapping(DataSeal.Wrapper.DERIVING, "").derivedSealer(origin, length, random);
    }
}
