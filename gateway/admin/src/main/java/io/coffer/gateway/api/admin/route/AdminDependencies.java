package io.coffer.gateway.api.admin.route;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.id.NodeId;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The dependencies that the routes of many subjects share. A feature is never among them: its routes take it as an argument.
 *
 * @param disks the report of a node on its disks; empty if it does not answer
 */
public record AdminDependencies(
        MetadataService metadata,
        BucketService buckets,
        Protections protections,
        Function<NodeId, Optional<List<DiskStatus>>> disks,
        Identities identities,
        AccountKeys accounts,
        ResourceFacts resources,
        SwitchSource switches,
        ProfileChanges profiles,
        InstantSource clock,
        SecureRandom secrets) {}
