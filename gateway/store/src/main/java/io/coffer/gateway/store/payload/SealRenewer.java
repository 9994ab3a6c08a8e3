package io.coffer.gateway.store.payload;

import io.coffer.common.metadata.encryption.Seal;
import io.coffer.gateway.core.error.RequestException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/**
 * Rewraps data keys with another version of their wrapping key, without reading the data. Consecutive runs of one body share one
 * wrapping. Used by one thread.
 */
public final class SealRenewer {
    private final DataKeys keys;
    private final WrappingKey newest;
    private final SecureRandom random;
    private @Nullable DataSeal last;
    private byte[] lastWrapped = new byte[0];

    /**
     * @param keys open what there is
     * @param newest wraps, in the same encryption context
     */
    public SealRenewer(DataKeys keys, WrappingKey newest, SecureRandom random) {
        this.keys = keys;
        this.newest = newest;
        this.random = random;
    }

    /**
     * A derived seal has no wrapped key, and stays as it is.
     *
     * @throws GeneralSecurityException if the seal can't be opened
     */
    public Seal renew(Seal before) throws RequestException, GeneralSecurityException {
        if (before.isDerived()) {
            return before;
        }
        DataSeal seal = DataSeal.of(before);
        if (last == null || !last.hasKeyOf(seal)) {
            lastWrapped = newest.wrap(keys.open(seal), random);
            last = seal;
        }
        return seal.rewrapped(newest, lastWrapped);
    }
}
