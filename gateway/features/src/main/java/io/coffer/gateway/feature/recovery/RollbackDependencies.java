package io.coffer.gateway.feature.recovery;

import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import java.time.InstantSource;

/** The services with which rollbacks are planned, started and cancelled. */
public record RollbackDependencies(
        Rollbacks rollbacks,
        MetadataService metadata,
        BucketService buckets,
        Protections protections,
        AccessCheck access,
        ResourceFacts resources,
        ProfileChanges profiles,
        NewBuckets defaults,
        DeliveryAccess delivery,
        InstantSource clock) {
    RecoveryWindows windows() {
        return new RecoveryWindows(metadata, buckets);
    }
}
