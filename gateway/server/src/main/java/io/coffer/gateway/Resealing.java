package io.coffer.gateway;

import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.Resealer;

/** Leads a {@link Resealer} through all secrets that gateways store. {@code docs/internals/formats/sealed-secret.md} lists them. */
record Resealing(Resealer resealer, StoreLayer store, AccessLayer access, FeatureLayer features) {
    void run() throws RefusedException, RequestException {
        store.remotes.reseal(resealer);
    }
}
