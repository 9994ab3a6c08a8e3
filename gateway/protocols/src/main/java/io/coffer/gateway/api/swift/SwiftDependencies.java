package io.coffer.gateway.api.swift;

import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.access.federation.KeystoneLogins;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectService;
import java.time.InstantSource;

/** The dependencies of Swift's API. */
public record SwiftDependencies(
        RequestIds ids,
        S3Bridge bridge,
        Identities identities,
        KeystoneLogins cloud,
        ClientAddresses addresses,
        AccessCheck access,
        ResourceFacts facts,
        MetadataService metadata,
        BucketCache buckets,
        BucketDocuments documents,
        BucketService bucketService,
        ObjectService objects,
        Sealer sealer,
        AuditLog audit,
        InstantSource clock) {}
