package io.coffer.gateway;

import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.api.s3.operation.LifecycleDocument;
import io.coffer.gateway.feature.accesslog.AccessLogs;
import io.coffer.gateway.feature.acme.Acme;
import io.coffer.gateway.feature.address.AddressWatch;
import io.coffer.gateway.feature.address.LocalNetwork;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.branding.StoredBranding;
import io.coffer.gateway.feature.config.ClusterSettings;
import io.coffer.gateway.feature.delivery.CacheKeys;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.FolderArchives;
import io.coffer.gateway.feature.delivery.PurgeOrders;
import io.coffer.gateway.feature.delivery.StoredObjects;
import io.coffer.gateway.feature.delivery.StoredOwners;
import io.coffer.gateway.feature.delivery.cache.ObjectCache;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.feature.event.BucketEvents;
import io.coffer.gateway.feature.health.CertificateInventory;
import io.coffer.gateway.feature.health.ClientSpace;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.health.HardwareInventory;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import io.coffer.gateway.feature.health.fitness.TargetSurvey;
import io.coffer.gateway.feature.health.secrecy.DriveReport;
import io.coffer.gateway.feature.health.secrecy.Secrecy;
import io.coffer.gateway.feature.health.window.WindowWatch;
import io.coffer.gateway.feature.history.MetricHistory;
import io.coffer.gateway.feature.history.Sample;
import io.coffer.gateway.feature.inspect.HostMetrics;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inspect.ScrapeTargets;
import io.coffer.gateway.feature.inspect.ScrapeToken;
import io.coffer.gateway.feature.inspect.Scrapes;
import io.coffer.gateway.feature.inspect.load.BottleneckWatch;
import io.coffer.gateway.feature.inspect.load.Load;
import io.coffer.gateway.feature.inventory.Inventories;
import io.coffer.gateway.feature.quota.QuotaSurvey;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.feature.rate.RateLimits;
import io.coffer.gateway.feature.rate.RateShares;
import io.coffer.gateway.feature.recovery.LostBytes;
import io.coffer.gateway.feature.recovery.Rollbacks;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.adopt.Adoptions;
import io.coffer.gateway.feature.replication.adopt.FallThrough;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.pair.Pairs;
import io.coffer.gateway.feature.replication.pair.ReplicatedObjects;
import io.coffer.gateway.feature.rewrap.KeyRewraps;
import io.coffer.gateway.feature.search.Searches;
import io.coffer.gateway.feature.usage.StorageSampler;
import io.coffer.gateway.feature.usage.TrafficRecorder;
import io.coffer.gateway.feature.usage.UsageReports;
import io.coffer.gateway.feature.usage.UsageRetention;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.kms.KeyStoreWatch;
import io.coffer.gateway.store.kms.RootKeyPoll;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.residency.Residency;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Wires the layer {@code feature}: capabilities with state or background work of their own. The constructor makes each feature, and names its
 * metrics and its background work beside it.
 */
final class FeatureLayer implements Measured {
    final KeyRewraps rewraps;
    final AccessLogs accessLogs;
    final Inventories inventories;
    final Domains domains;
    final Acme acme;
    final AddressWatch sharedAddresses;
    final Inspection inspection;
    final Load load;
    final BottleneckWatch bottlenecks;
    final ClientSpace spaces;
    final Scrapes scrapes;
    final RateLimits rateLimits;
    final RateShares rateShares;
    final StoredObjects stored;
    final FolderArchives archives;
    final ObjectCache cache;
    final DeliveryAccess deliveryAccess;
    final Verifier verifier;
    final BackupJobs backups;
    final DiskBackups diskBackups;
    final MetricHistory history;
    final TrafficRecorder usage;
    final UsageReports usageReports;
    final Quotas quotas;
    final QuotaSurvey quotaSurvey;
    final WindowWatch windowWatch;
    final TargetSurvey targets;
    final ClusterHealth health;
    final AlarmDelivery alarmDelivery;
    final ClusterSettings clusterSettings;
    final StoredBranding branding;
    final BucketEvents events;
    final Replications replications;
    final Adoptions adoptions;
    final Pairs pairs;
    final Searches searches;
    final Rollbacks rollbacks;

    private final MetricSet metrics = new MetricSet();

    /** Jobs that need no closing of their own. They are stopped together, so that their waits overlap. */
    private final List<Function<JobContext, Job>> jobs = new ArrayList<>();

    /** Background work with threads or connections of its own, which is closed before the jobs, in reverse order. */
    private final List<Function<JobContext, AutoCloseable>> services = new ArrayList<>();

    /** The parts that are closed or flushed when all jobs have stopped. */
    private final List<AutoCloseable> afterJobs = new ArrayList<>();

    /** The values that are known only when the background work starts. */
    record JobContext(Scheduler scheduler, NodeId self, WorkAssignment.Source share) {}

    FeatureLayer(Gateway.Settings settings, Gateway.Dependencies dependencies, StoreLayer store, AccessLayer access) {
        InstantSource clock = dependencies.clock();
        MetadataService metadata = store.metadata;
        rewraps = new KeyRewraps(new KeyRewraps.Dependencies(
                metadata,
                store.maps,
                store.keys,
                clock,
                dependencies.secrets(),
                settings.encryption().rewrapRate()));
        // Without an encryption key nothing can be unwrapped, so other gateways do the rewraps.
        if (store.keys.hasRootKey()) {
            jobs.add(at -> rewraps.job(at.self()));
            jobs.add(_ -> new KeyStoreWatch(store.keys, Ticker.SYSTEM).loadAndFollow());
        }

        // Gateway.startJobs starts the access logs itself, because they are closed last.
        accessLogs = measured(new AccessLogs(new AccessLogs.Dependencies(
                metadata,
                store.documents,
                store.bucketService,
                access.facts,
                access.authorizer,
                access.work,
                access.acls,
                store.objects,
                access.encryption,
                dependencies.sealer().sealer(),
                access.profiles,
                clock,
                dependencies.random())));
        inventories = measured(new Inventories(new Inventories.Dependencies(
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
                dependencies.random())));
        services.add(at -> inventories.start(at.scheduler(), at.self(), at.share()));

        domains = new Domains(metadata, dependencies.sealer().sealer(), access.hosts, clock);
        jobs.add(_ -> domains.watch().loadAndFollow());

        sharedAddresses = measured(new AddressWatch(new AddressWatch.Dependencies(
                metadata, store.maps, dependencies.sealer().sealer(), access.hosts, LocalNetwork.SYSTEM, clock)));
        jobs.add(at -> sharedAddresses.loadAndFollow(at.self()));

        acme = measured(new Acme(new Acme.Dependencies(
                metadata,
                store.maps,
                dependencies.sealer().sealer(),
                domains,
                dependencies.outbound().configured(),
                clock)));
        inspection = Inspection.of(dependencies.local(), dependencies.sealer().sealer(), store.maps::latest);
        load = new Load(inspection.peers(), store.maps::latest, store.buckets::tenantOf, Ticker.SYSTEM);
        bottlenecks = new BottleneckWatch(new BottleneckWatch.Dependencies(
                load, inspection.processes(), metadata, store.maps::latest, store::disksOf, clock));
        jobs.add(_ -> bottlenecks.job());
        spaces = new ClientSpace(store::disksOf, clock);
        store.keys.takeover().shareWith(new RootKeyPoll(dependencies.roots(), inspection.peers()));
        scrapes = new Scrapes(
                new ScrapeToken(metadata, dependencies.sealer().sealer(), clock),
                new ScrapeTargets(inspection.peers(), dependencies.map()),
                new HostMetrics(
                        inspection.peers().self(),
                        dependencies.local().process(),
                        inspection.processes(),
                        dependencies.map()));
        // Gateway.startServingJobs starts the rate limits and the usage records, which a metaserver needs too.
        rateLimits = new RateLimits(metadata);
        rateShares = measured(new RateShares(rateLimits, inspection.peers(), Ticker.SYSTEM));
        stored = new StoredObjects(store.objects, store.keys);
        cache = measured(new ObjectCache(
                stored,
                new CacheKeys(store.keys, dependencies.sealer().sealer(), dependencies.secrets()),
                settings.cache(),
                clock,
                Ticker.SYSTEM));
        jobs.add(_ -> new PurgeOrders(metadata).job(cache));
        afterJobs.add(cache);
        archives = new FolderArchives(store.objects.list(), access.shares);

        deliveryAccess = new DeliveryAccess(new StoredOwners(access.blocks), store.keys, clock);
        verifier = new Verifier(
                metadata,
                store.maps,
                dependencies.stores(),
                store.tiers.probe(),
                Ticker.SYSTEM,
                dependencies.secrets(),
                settings.patience().verification());
        jobs.add(at -> verifier.background().job(at.share()));

        backups =
                new BackupJobs(dependencies.metadata(), dependencies.sealer().sealer(), clock, dependencies.secrets());
        diskBackups =
                new DiskBackups(dependencies.metadata(), dependencies.sealer().sealer(), clock);
        usage = measured(
                new TrafficRecorder(metadata, clock, dependencies.secrets().nextLong()));
        windowWatch = new WindowWatch(metadata, store.bucketService, clock);
        jobs.add(_ -> windowWatch.job());
        StorageSampler storageSampler = measured(new StorageSampler(
                metadata, store.bucketService, store.maps, store.protections.configured(), clock, windowWatch::offer));
        jobs.add(at -> storageSampler.job(at.share()));
        jobs.add(at -> new UsageRetention(metadata, at.share()).job());

        usageReports = new UsageReports(metadata, clock);
        history = new MetricHistory(metadata, store.maps, clock, dependencies.secrets());
        jobs.add(_ -> history.job(() -> storageSampler.objects().orElse(Sample.Levels.UNKNOWN)));
        afterJobs.add(history::finish);

        quotas = new Quotas(metadata, store.bucketService);
        quotaSurvey = measured(new QuotaSurvey(quotas));
        jobs.add(at -> quotaSurvey.job(at.share()));

        targets = new TargetSurvey(
                new TargetFitness(metadata, store.bucketService, store.protections, access.facts, deliveryAccess),
                clock);
        jobs.add(_ -> targets.job());

        Subscriptions subscriptions = new Subscriptions(store.bucketService, store.documents);
        Residency residency = new Residency(metadata, store.maps, subscriptions);
        HardwareInventory hardware = new HardwareInventory(metadata, dependencies.stores());
        Secrecy secrecy = new Secrecy(new Secrecy.Dependencies(
                metadata,
                store.keys,
                store.tiers.classes(),
                store.rewrites::encryptionProgress,
                store.rewrites.reencryption()::progress,
                node -> DriveReport.ask(inspection.peers(), node),
                hardware::serials,
                clock));
        jobs.add(at -> secrecy.job(at.share()));
        health = measured(new ClusterHealth(new ClusterHealth.Dependencies(
                metadata,
                store.protections,
                store::disksOf,
                hardware,
                secrecy,
                store.protections.configured(),
                dependencies.copied(),
                backups,
                diskBackups,
                () -> dependencies.authority().get().isPresent(),
                new CertificateInventory(
                        metadata,
                        domains,
                        dependencies.authority(),
                        dependencies.sealer().sealer()::key),
                history,
                quotaSurvey::tight,
                bottlenecks,
                windowWatch.incidents(),
                targets::unfit,
                access.identities.safeguards(),
                store.tiers,
                residency,
                clock)));
        jobs.add(_ -> health.job());
        jobs.add(at -> health.certificates().job(at.self()));
        jobs.add(_ -> health.hardware().job());

        alarmDelivery =
                measured(new AlarmDelivery(dependencies.alarms(), health::latest, metadata, inspection.peers(), clock));
        // The process starts the jobs of alarm messages, ACME and the directory through their components.
        clusterSettings = new ClusterSettings(
                metadata, dependencies.map(), dependencies.sealer().sealer(), inspection.peers());

        branding = new StoredBranding(metadata, access.identities.tenants(), clock);
        OwnSite site = new OwnSite(
                metadata,
                store.objects,
                subscriptions,
                access.encryption,
                access.acls,
                access.authorizer,
                access.work,
                access.profiles,
                store.remotes,
                store.tiers.classes(),
                residency,
                access.shares,
                new S3Acts(access.safeguards));
        ChangeLogs logs = new ChangeLogs(metadata, store.maps, store.bucketService);
        replications = measured(new Replications(site, logs, rateShares::ofBandwidth, dependencies.random()));
        services.add(at -> replications.start(at.scheduler(), at.self(), at.share()));

        searches = measured(new Searches(
                metadata,
                site.objects().lookup(),
                site.subscriptions(),
                logs,
                access.work,
                dependencies.sealer().sealer()));
        services.add(at -> searches.start(at.scheduler(), at.self(), at.share()));

        adoptions = new Adoptions(replications, logs);
        services.add(at -> adoptions.start(at.scheduler(), at.self(), at.share()));

        store.objects.adoptThrough(new FallThrough(site, adoptions));
        events = measured(new BucketEvents(new BucketEvents.Dependencies(
                metadata,
                logs,
                store.bucketService,
                store.documents,
                access.work,
                dependencies.sealer().sealer(),
                dependencies.outbound(),
                access.shares,
                clock,
                dependencies.secrets())));
        services.add(at -> events.start(at.scheduler(), at.self(), at.share()));

        pairs = measured(new Pairs(new Pairs.Dependencies(
                metadata,
                store.bucketService,
                store.keys,
                store.remotes,
                access.accounts,
                access.identities.principals(),
                dependencies.sealer(),
                access.profiles,
                new ReplicatedObjects(replications, logs),
                access.identities.safeguards(),
                access.identities.factors().devices(),
                store.objects.locks(),
                clock,
                dependencies.secrets())));
        jobs.add(at -> pairs.job(at.share()));

        rollbacks = new Rollbacks(
                new RecoveryWindows(metadata, store.bucketService),
                store.bucketService,
                store.objects,
                access.work,
                access.encryption::renewer,
                new LostBytes(verifier, clock, dependencies.secrets()));
        jobs.add(at -> rollbacks.job(at.share()));
    }

    private <T extends Measured> T measured(T feature) {
        metrics.include(feature);
        return feature;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    List<Job> jobs(JobContext at) {
        return jobs.stream().map(job -> job.apply(at)).toList();
    }

    AutoCloseable startServices(JobContext at) {
        List<AutoCloseable> started =
                services.stream().map(service -> service.apply(at)).toList();
        return () -> close(started.reversed());
    }

    void closeAfterJobs() throws Exception {
        close(afterJobs);
    }

    private static void close(List<AutoCloseable> parts) throws Exception {
        for (AutoCloseable part : parts) {
            part.close();
        }
    }
}
