package io.coffer.gateway.store.payload;

import io.coffer.common.metadata.encryption.Seal;
import io.coffer.gateway.core.error.RequestException;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;

/**
 * Unwraps the data keys for one request's reads. It keeps the last one, because consecutive runs usually share a key. Used by one
 * thread.
 */
public final class DataKeys {
    private final WrappingKeys wrapping;
    private @Nullable DataSeal lastSeal;
    private @Nullable DataKey lastKey;

    /** Finds the key that has wrapped a data key. */
    @FunctionalInterface
    public interface WrappingKeys {
        /** Finds a wrapping key, or throws the S3 error for a key that cannot be used. */
        WrappingKey find(DataSeal.Wrapper name) throws RequestException, GeneralSecurityException;
    }

    public DataKeys(WrappingKeys wrapping) {
        this.wrapping = wrapping;
    }

    /**
     * Whether a run is encrypted under a data key that no copy of a host from before a renewal of the secrets reveals. A renewal replaces neither derived
     * keys nor those of customers, so they do not count.
     */
    public boolean isSecret(Seal seal) throws RequestException {
        if (seal.isNone() || seal.isDerived() || seal.hasExposedKey()) {
            return false;
        }
        try {
            DataSeal.Wrapper wrapper = DataSeal.of(seal).wrapper();
            return !wrapper.isCustomer() && !wrapping.find(wrapper).isRenewedSince(wrapper);
        } catch (GeneralSecurityException e) {
            return false; // The read reports that.
        }
    }

    /** @throws GeneralSecurityException if the seal isn't what was made for the bytes */
    public DataKey open(DataSeal seal) throws RequestException, GeneralSecurityException {
        DataKey key = lastKey;
        if (key == null || lastSeal == null || !lastSeal.hasKeyOf(seal)) {
            key = seal.open(wrapping.find(seal.wrapper()));
            lastKey = key;
            lastSeal = seal;
        }
        return key;
    }
}
