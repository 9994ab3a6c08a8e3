package io.coffer.gateway;

import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.api.s3.operation.LifecycleDocument;
import io.coffer.gateway.feature.accesslog.AccessLogs;
import io.coffer.gateway.feature.acme.Acme;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.branding.StoredBranding;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.StoredObjects;
import io.coffer.gateway.feature.delivery.StoredOwners;
import io.coffer.gateway.feature.delivery.cache.ObjectCache;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.feature.event.BucketEvents;
import io.coffer.gateway.feature.health.CertificateInventory;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.health.HardwareInventory;
import io.coffer.gateway.feature.health.PublicMetrics;
import io.coffer.gateway.feature.history.History;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inventory.Inventories;
import io.coffer.gateway.feature.quota.QuotaSurvey;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.feature.rate.RateLimits;
import io.coffer.gateway.feature.rate.RateShares;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.adopt.Adoptions;
import io.coffer.gateway.feature.replication.adopt.FallThrough;
import io.coffer.gateway.feature.replication.link.Site;
import io.coffer.gateway.feature.replication.pair.Pairs;
import io.coffer.gateway.feature.replication.pair.ReplicatedObjects;
import io.coffer.gateway.feature.rewrap.KeyRewraps;
import io.coffer.gateway.feature.search.Searches;
import io.coffer.gateway.feature.usage.StorageSampler;
import io.coffer.gateway.feature.usage.TrafficRecorder;
import io.coffer.gateway.feature.usage.UsageReports;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;

/** Wires the layer {@code feature}: capabilities with state or background work of their own. */
final class FeatureLayer {
    final KeyRewraps rewraps;
    final AccessLogs accessLogs;
    final Inventories inventories;
    final Domains domains;
    final Acme acme;
    final Inspection inspection;
    final RateLimits rateLimits;
    final RateShares rateShares;
    final StoredObjects stored;
    final ObjectCache cache;
    final DeliveryAccess deliveryAccess;
    final Verifier verifier;
    final BackupJobs backups;
    final History history;
    final TrafficRecorder usage;
    final StorageSampler storageSampler;
    final UsageReports usageReports;
    final Quotas quotas;
    final QuotaSurvey quotaSurvey;
    final ClusterHealth health;
    final AlarmDelivery alarmDelivery;
    final StoredBranding branding;
    final BucketEvents events;
    final Replications replications;
    final Adoptions adoptions;
    final Pairs pairs;
    final Searches searches;

    FeatureLayer(Gateway.Settings settings, Gateway.Parts parts, StoreLayer store, AccessLayer access) {
        InstantSource clock = parts.clock();
        MetadataService metadata = store.metadata;
        rewraps = new KeyRewraps(new KeyRewraps.Parts(
                metadata,
                store.maps,
                store.keys,
                clock,
                parts.secrets(),
                settings.encryption().rewrapRate()));
        accessLogs = new AccessLogs(new AccessLogs.Parts(
                metadata,
                store.documents,
                store.bucketService,
                access.facts,
                access.authorizer,
                access.work,
                access.acls,
                store.objects,
                access.encryption,
                access.profiles,
                clock,
                parts.random()));
        inventories = new Inventories(new Inventories.Parts(
                metadata,
                store.maps,
                store.documents,
                store.bucketService,
                store.objects,
                access.facts,
                access.authorizer,
                access.work,
                access.encryption,
                access.profiles,
                bucket -> LifecycleDocument.find(store.documents, bucket),
                clock,
                parts.random()));
        domains = new Domains(metadata, parts.sealer().sealer(), access.hosts, clock);
        acme = new Acme(new Acme.Parts(
                metadata,
                store.maps,
                parts.sealer().sealer(),
                domains,
                parts.outbound().configured(),
                clock));
        inspection = Inspection.of(parts.local(), parts.sealer().sealer());
        rateLimits = new RateLimits(metadata);
        rateShares = new RateShares(rateLimits, inspection.peers(), Ticker.SYSTEM);
        stored = new StoredObjects(store.objects, store.keys);
        cache = new ObjectCache(stored, settings.cache(), clock, Ticker.SYSTEM);
        deliveryAccess = new DeliveryAccess(new StoredOwners(access.blocks), store.keys, clock);
        verifier = new Verifier(
                metadata,
                store.maps,
                parts.stores(),
                store.tiers.probe(),
                Ticker.SYSTEM,
                parts.secrets(),
                settings.patience().verification());
        backups = new BackupJobs(parts.metadata(), parts.sealer().sealer(), clock, parts.secrets());
        history = new History(metadata, store.maps, clock, parts.secrets());
        usage = new TrafficRecorder(metadata, clock, parts.secrets().nextLong());
        storageSampler = new StorageSampler(metadata, store.maps, store.protections.configured(), clock);
        usageReports = new UsageReports(metadata, clock);
        quotas = new Quotas(metadata, store.bucketService);
        quotaSurvey = new QuotaSurvey(quotas);
        health = new ClusterHealth(new ClusterHealth.Parts(
                metadata,
                store::disksOf,
                new HardwareInventory(metadata, parts.stores()),
                store.protections.configured(),
                parts.copied(),
                backups,
                new CertificateInventory(metadata, domains, parts.authority()),
                history,
                quotaSurvey::atSoftLevel,
                store.tiers,
                new PublicMetrics(
                        metadata,
                        parts.metrics(),
                        !settings.console().metricsFrom().isEmpty()),
                clock));
        alarmDelivery = new AlarmDelivery(parts.alarms(), health::latest, metadata, inspection.peers(), clock);
        branding = new StoredBranding(metadata, clock);
        Site site = new Site(
                metadata,
                store.objects,
                new Subscriptions(store.bucketService, store.documents),
                access.encryption,
                access.acls,
                access.authorizer,
                access.work,
                access.profiles,
                store.remotes,
                store.tiers.classes(),
                access.shares);
        ChangeLogs logs = new ChangeLogs(metadata, store.maps, store.bucketService);
        replications = new Replications(site, logs, rateShares::ofBandwidth, parts.random());
        searches = new Searches(
                metadata,
                site.subscriptions(),
                logs,
                access.work,
                parts.sealer().sealer());
        adoptions = new Adoptions(replications, logs);
        store.objects.adoptThrough(new FallThrough(site, adoptions));
        events = new BucketEvents(new BucketEvents.Parts(
                metadata,
                logs,
                store.bucketService,
                store.documents,
                access.work,
                parts.sealer().sealer(),
                parts.outbound(),
                access.shares,
                clock,
                parts.secrets()));
        pairs = new Pairs(new Pairs.Parts(
                metadata,
                store.bucketService,
                store.keys,
                store.remotes,
                access.accounts,
                parts.sealer(),
                access.profiles,
                new ReplicatedObjects(replications, logs),
                clock,
                parts.secrets()));
    }
}
