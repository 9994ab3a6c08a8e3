package io.coffer.gateway.feature.delivery;

import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.delivery.cache.FoundObject;
import io.coffer.gateway.feature.delivery.cache.ObjectCache;
import io.coffer.gateway.store.kms.BuiltInKey;
import io.coffer.gateway.store.kms.KeyStore;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** Chooses the key of an object's blocks on the cache's disk, so that they are at least as well protected as the object. Thread-safe. */
public record CacheKeys(KeyStore keys, Sealer cluster, SecureRandom random) implements ObjectCache.Keys {
    private static final String PURPOSE = "delivery cache";

    @Override
    public @Nullable Sealer of(FoundObject object) throws RequestException {
        Encryption encryption = object.version().attributes().encryption();
        if (encryption == null) {
            return cluster.subkey(PURPOSE);
        }
        return encryption.method() == Encryption.Method.STORE_KEY
                ? keys.wrapping(keys.builtIn(BuiltInKey.STORE), "").derive(PURPOSE, random)
                : null;
    }
}
