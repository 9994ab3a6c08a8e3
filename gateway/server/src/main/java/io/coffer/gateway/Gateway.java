package io.coffer.gateway;

import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Job;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.access.encryption.CustomerKeyRule;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.federation.KeystoneLogins;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.CredentialRenewal;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.RootPairs;
import io.coffer.gateway.access.identity.SecretSealing;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.api.admin.HealthService;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.api.s3.ProtocolErrors;
import io.coffer.gateway.api.s3.S3Settings;
import io.coffer.gateway.api.sftp.SftpServer;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.acme.Acme;
import io.coffer.gateway.feature.address.AddressWatch;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.config.NodeSettings;
import io.coffer.gateway.feature.config.SettingsWatch;
import io.coffer.gateway.feature.delivery.cache.CacheSettings;
import io.coffer.gateway.feature.domain.DomainWatch;
import io.coffer.gateway.feature.health.CertificateInventory;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inspect.ScrapeTargets;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.extent.RepairRequests;
import io.coffer.gateway.store.extent.StandInRounds;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.KeyStoreException;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.metadata.RequestDeadline;
import io.coffer.gateway.store.metadata.Resealer;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.peer.Peers;
import io.coffer.gateway.store.tier.LockSettings;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The entry point of a gateway. It wires the layers between an HTTP server and the given metadata groups and chunk stores, and is stateless
 * except for its caches.
 */
public final class Gateway implements Measured {
    private final MetricSet metrics = new MetricSet();
    private final Sources sources;
    private final CredentialRenewal credentialRenewal;
    private final Resealing resealing;

    final StoreLayer store;
    final AccessLayer access;
    final FeatureLayer features;
    final ApiLayer api;

    /**
     * The dependencies of a gateway.
     *
     * @param random a source for the calling thread
     * @param roots the keys that wrap the key store's keys; none if only customer-provided keys are used
     * @param buffers for object data that are being sent
     * @param readiness the reason why requests cannot be served now; empty when they can
     * @param copied whether every directory of a single-node deployment has a copy of the metadata; true in a cluster
     * @param metrics in Prometheus' text format
     * @param map the cluster map as it is pushed to this process; {@link ClusterMap#EMPTY} where it isn't
     * @param authority the cluster's certificate authority; empty in a single-node deployment
     */
    public record Dependencies(
            MetadataClient metadata,
            ChunkStores stores,
            RepairRequests repairs,
            SecretSealer sealer,
            RootKeys roots,
            BufferPool buffers,
            RequestObserver observer,
            AuditLog audit,
            Inspection.Local local,
            AlarmDelivery.Settings alarms,
            Outbound outbound,
            Sources federation,
            Supplier<Optional<String>> readiness,
            BooleanSupplier copied,
            Supplier<String> metrics,
            Supplier<ClusterMap> map,
            Supplier<Optional<X509Certificate>> authority,
            RenewalDesk renewals,
            InstantSource clock,
            Supplier<RandomGenerator> random,
            SecureRandom secrets) {}

    /**
     * The settings of a gateway.
     *
     * @param switches the profile settings from the configuration file
     * @param version this program's version, for display
     * @param location {@code site/rack/host}, for reading from near replicas; empty if all are equally near
     */
    public record Settings(
            S3Settings s3,
            AuthSettings auth,
            ObjectWriter.Settings writes,
            Encryption encryption,
            Layer switches,
            Duration metadataDeadline,
            String version,
            String location,
            CacheSettings cache,
            ConsoleSettings console,
            LockSettings locks,
            Patience patience) {}

    /**
     * The bounds of admin requests that take long.
     *
     * @param volumes how long a request waits for the first volumes of a protection policy
     * @param verification the work for one page of a verification
     */
    public record Patience(Duration volumes, Verifier.Budget verification) {
        public static final Patience DEFAULT = new Patience(Protections.VOLUME_PATIENCE, Verifier.Budget.DEFAULT);
    }

    /**
     * The encryption settings.
     *
     * @param region the region in the ARNs of keys
     * @param rewrapRate the most metadata rows a second that are scanned when data keys are rewrapped
     */
    public record Encryption(String region, CustomerKeyRule customerKeys, int rewrapRate) {
        public static final Encryption DEFAULT = new Encryption("us-east-1", CustomerKeyRule.HTTPS, 20_000);
    }

    public Gateway(Settings settings, Dependencies dependencies) {
        this.store = new StoreLayer(settings, dependencies);
        this.access = new AccessLayer(settings, dependencies, store);
        this.features = new FeatureLayer(settings, dependencies, store, access);
        this.api = new ApiLayer(settings, dependencies, store, access, features);
        this.sources = dependencies.federation();
        this.credentialRenewal = new CredentialRenewal(
                store.metadata,
                access.identities,
                dependencies.sealer(),
                dependencies.clock(),
                Thread::sleep,
                api.exposed::noteRenewal);
        this.resealing = new Resealing(
                new Resealer(store.metadata, dependencies.sealer().sealer()), store, access, features, api);
        List.of(
                        store.metadata,
                        store.places,
                        store.rewrites,
                        store.tiers,
                        store.rootKeys,
                        access.shares,
                        features,
                        access.cloud,
                        api.swift,
                        api.s3)
                .forEach(metrics::include);
        metrics.include(access.overload, "queue", "overload");
        metrics.include(access.transfers, "queue", "transfers");
    }

    /** Returns the handler of the S3 address. */
    public ExchangeHandler s3() {
        return withDeadline(api.s3Address);
    }

    /** Returns the handler of a listener that serves only delivery hosts and websites. */
    public ExchangeHandler sites() {
        return withDeadline(api.sitesAddress);
    }

    /** Returns the handler of Swift's address. */
    public ExchangeHandler swift() {
        return withDeadline(api.swift);
    }

    private static ExchangeHandler withDeadline(ExchangeHandler handler) {
        return exchange -> RequestDeadline.during(() -> handler.handle(exchange));
    }

    /** Returns the cluster's profile settings, or those of the configuration if the metadata service has never answered. */
    public Switches clusterSwitches() {
        try {
            return access.profiles.ofCluster();
        } catch (RequestException e) {
            return access.profiles.lastOfCluster();
        }
    }

    public HostNames hostNames() {
        return access.hosts.names();
    }

    /** Returns the custom domains of sites. They are served after {@link #startJobs}. */
    public DomainWatch domains() {
        return features.domains.watch();
    }

    public AddressWatch sharedAddresses() {
        return features.sharedAddresses;
    }

    public Acme acme() {
        return features.acme;
    }

    public AlarmDelivery alarmDelivery() {
        return features.alarmDelivery;
    }

    public Federation federation() {
        return access.federation;
    }

    public KeystoneLogins keystone() {
        return access.cloud;
    }

    public KeyStore keyStore() {
        return store.keys;
    }

    /** The step {@code MASTER_KEYS} of a renewal. It blocks, is idempotent, and needs a gateway that serves objects. */
    public void renewMasterKeys() throws RequestException, KeyStoreException {
        store.keys.renewal().run();
    }

    public LockBounds locks() {
        return store.objects.locks();
    }

    /** Applies the settings that the cluster stores to the components that the process gives it. */
    public SettingsWatch settings() {
        return features.clusterSettings.watch();
    }

    /** The part of the shared background work that falls to this gateway. */
    public WorkAssignment.Source share(NodeId self) {
        return () -> WorkAssignment.of(store.maps.get(), self);
    }

    /** The authorities whose certificates clients may log in with; none if that is not offered. */
    public List<X509Certificate> clientAuthorities() {
        return sources.clientAuthorities();
    }

    /** Returns the S3 pipeline for front ends with their own listener. */
    public S3Bridge bridge() {
        return api.bridge;
    }

    public SftpServer.Dependencies sftp() {
        return api.sftp;
    }

    public Identities identities() {
        return access.identities;
    }

    public ProfileChanges profiles() {
        return access.profileChanges;
    }

    public AccountKeys accounts() {
        return access.accounts;
    }

    public RootPairs rootPairs() {
        return access.rootPairs;
    }

    public CredentialRenewal credentialRenewal() {
        return credentialRenewal;
    }

    /** Returns the handler of the admin address, which also serves metrics and health. */
    public ExchangeHandler admin() {
        return api.adminAddress;
    }

    /** The checks for load balancers. */
    public HealthService health() {
        return api.health;
    }

    /** The listeners enter their ports here. */
    public ClientAddresses addresses() {
        return access.addresses;
    }

    /** The admin listener enters its port here. */
    public ScrapeTargets scrapeTargets() {
        return features.scrapes.targets();
    }

    /** Ends the responses that would last for minutes. It precedes the stop of the listeners. */
    public void endWatches() {
        features.events.watches().end();
    }

    /** Ends the requests that wait for failed metadata, so that their clients repeat them at the store that replaces this one. */
    public void stopWaitingForMetadata() {
        store.metadata.stopWaiting();
    }

    public CertificateInventory certificates() {
        return features.health.certificates();
    }

    /** The keys and the state of the backup on the data disks. */
    public DiskBackups diskBackups() {
        return features.diskBackups;
    }

    /**
     * Seals the stored secrets with the version of the cluster key that seals now, and blocks until that is done. All nodes must seal with that
     * version already. It needs no jobs and no encryption key, and a repetition writes nothing.
     */
    public void resealSecrets() throws RequestException {
        try {
            resealing.run();
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Asks all nodes for their settings. */
    public Map<NodeId, NodeSettings> nodeSettings() {
        return features.clusterSettings.ofNodes();
    }

    /** Returns the queue of backups that the admin API has requested. */
    public BackupJobs backups() {
        return features.backups;
    }

    /**
     * Starts the background jobs of a gateway, except those that depend on {@link #settings}. Call it before the first request, and close the result after the last.
     *
     * @param home the directory for access log lines that cannot be delivered yet; closing writes to it last
     * @param packAfter the age from which small objects are packed
     */
    public AutoCloseable startJobs(Scheduler scheduler, NodeId self, FileSystem home, Duration packAfter) {
        WorkAssignment.Source share = share(self);
        FeatureLayer.JobContext context = new FeatureLayer.JobContext(scheduler, self, share);
        List<Job> jobs = new ArrayList<>(access.identities.jobs());
        jobs.add(new SecretSealing(store.metadata, access.identities, () -> {
                    access.profiles.sealHooks();
                    access.rootPairs.noteOwn();
                })
                .job());
        jobs.add(store.rootKeys.job());
        jobs.addAll(store.rewrites.jobs(share, packAfter));
        jobs.addAll(features.jobs(context));
        AutoCloseable logs = features.accessLogs.start(scheduler, home, share);
        Scheduler.Running coding = StandInRounds.start(scheduler, share, store.metadata, store.maps, store.coder);
        AutoCloseable serving = startServingJobs(scheduler, Node.Role.GATEWAY);
        AutoCloseable services = features.startServices(context);
        Scheduler.Running others = scheduler.start(jobs);
        return () -> {
            try (logs) {
                services.close();
                coding.close();
                store.rewriting.shutdownNow();
                others.close();
                serving.close();
                features.closeAfterJobs();
                store.remotes.close();
            }
        };
    }

    /** Starts the jobs for buckets, rate limits and usage records, which every process that serves objects needs. {@link #startJobs} includes them. */
    public AutoCloseable startServingJobs(Scheduler scheduler, Node.Role role) {
        Scheduler.Running jobs = scheduler.start(List.of(
                store.buckets.watchJob(),
                features.rateLimits.loadAndFollow(),
                features.rateShares.job(role),
                features.usage.job()));
        return () -> {
            jobs.close();
            features.usage.finish();
        };
    }

    /** Answers the questions of other nodes about this one's audit log, requests and rate limits. */
    public Peers peers() {
        return features.inspection.peers();
    }

    /** Whether slow downloads hold request slots that others need. */
    public boolean isShortForDownloads() {
        return api.s3.isShortOfDownloads() || api.serving.visits().isShortOfDownloads();
    }

    /** Returns the S3 error documents for requests that are not valid HTTP. */
    public ProtocolErrors protocolErrors() {
        return new ProtocolErrors(api.ids, access.profiles);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** The cluster map as this gateway sees it. */
    public ClusterMap map() throws RequestException {
        return store.maps.get();
    }
}
