package io.coffer.gateway;

import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.delivery.link.LinkBook;
import io.coffer.gateway.store.metadata.Resealer;

/** Leads a {@link Resealer} through all secrets that gateways store. {@code docs/internals/formats/sealed-secret.md} lists them. */
record Resealing(Resealer resealer, StoreLayer store, AccessLayer access, FeatureLayer features, ApiLayer api) {
    void run() throws RefusedException, RequestException {
        access.identities.keys().reseal(resealer);
        access.identities.passwords().sealAll();
        access.identities.factors().devices().reseal(resealer);
        access.identities.factors().virtual().reseal(resealer);
        access.profiles.sealHooks();
        store.remotes.reseal();
        features.clusterSettings.reseal();
        features.pairs.reseal(resealer);
        features.events.targets().reseal(resealer);
        features.acme.reseal(resealer);
        features.domains.reseal(resealer);
        LinkBook.resealAll(store.bucketService, resealer);
        api.swift.resealLinkKeys(resealer);
    }
}
