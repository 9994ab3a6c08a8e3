package io.coffer.gateway.api.admin.route;

import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.id.NodeId;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.meter.Metering;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.feature.accesslog.LogConfigurations;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.branding.StoredBranding;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.feature.event.BucketEvents;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.history.History;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inventory.Inventories;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.feature.rate.RateLimits;
import io.coffer.gateway.feature.rate.RateShares;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.adopt.Adoptions;
import io.coffer.gateway.feature.replication.pair.Pairs;
import io.coffer.gateway.feature.rewrap.KeyRewraps;
import io.coffer.gateway.feature.search.Searches;
import io.coffer.gateway.feature.usage.UsageReports;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.object.BucketService;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.tier.Tiers;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the admin interface stands on.
 *
 * @param readiness why requests can't be served now; empty when they can
 * @param copied whether every directory of a store of one process has a copy of the metadata; true in a cluster
 * @param disks what a node says of its disks; empty if it doesn't answer
 * @param authority the cluster's certificate authority; empty in a cluster of one process
 */
public record AdminParts(
        RequestIds ids,
        Authenticator authenticator,
        Hosts hosts,
        AuditLog audit,
        MetadataService metadata,
        ObjectService objects,
        BucketService buckets,
        Function<NodeId, Optional<List<DiskStatus>>> disks,
        AccountKeys accounts,
        Identities identities,
        Federation federation,
        BrowserSessions browsers,
        ClientAddresses addresses,
        ResourceFacts resources,
        ProfileChanges profiles,
        NewBuckets newBuckets,
        Protections protections,
        Domains domains,
        SwitchSource switches,
        KeyStore keys,
        KeyRewraps rewraps,
        Inspection inspection,
        AlarmDelivery alarmDelivery,
        DeliveryParts delivery,
        Metering metering,
        RateLimits rateLimits,
        RateShares rateShares,
        Verifier verifier,
        BackupJobs backups,
        ClusterHealth health,
        History history,
        UsageReports usage,
        Quotas quotas,
        Inventories inventories,
        LogConfigurations logging,
        Searches searches,
        StoredBranding branding,
        BucketEvents events,
        Remotes remotes,
        Replications replications,
        Adoptions adoptions,
        Tiers tiers,
        Pairs pairs,
        Supplier<Optional<String>> readiness,
        BooleanSupplier copied,
        Supplier<Optional<X509Certificate>> authority,
        String version,
        InstantSource clock,
        SecureRandom secrets) {}
