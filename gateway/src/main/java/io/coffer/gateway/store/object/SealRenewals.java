package io.coffer.gateway.store.object;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.payload.SealRenewer;
import java.util.UUID;

/** Wraps the data keys of moved bytes anew, if the group that receives them no longer admits the version of their key. */
@FunctionalInterface
public interface SealRenewals {
    /** @param context the encryption context of the bytes */
    SealRenewer of(UUID key, String context) throws RequestException;
}
