package io.coffer.gateway.access.identity;

import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import java.security.SecureRandom;
import java.time.InstantSource;

/** Makes the identity services for tests without a whole gateway. */
public final class TestIdentities {
    private TestIdentities() {}

    public static Identities of(
            MetadataService metadata,
            ClusterCredentials credentials,
            SecretSealer sealer,
            SwitchSource switches,
            InstantSource clock,
            SecureRandom random,
            FairShares shares) {
        Safeguards safeguards = new Safeguards(
                new Safeguards.Dependencies(metadata, sealer.sealer(), AuditLog.NONE, "", clock, random));
        BucketCache buckets = new BucketCache(metadata, clock);
        NamedPrincipals principals = new NamedPrincipals(
                metadata, new BucketService(metadata, buckets), new BucketDocuments(metadata, buckets));
        return Identities.of(metadata, credentials, sealer, switches, clock, random, shares, safeguards, principals);
    }
}
