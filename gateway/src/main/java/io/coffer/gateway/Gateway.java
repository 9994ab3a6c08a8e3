package io.coffer.gateway;

import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.access.auth.AccountBlocks;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.Authorizer;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.CredentialSource;
import io.coffer.gateway.access.auth.FlatRights;
import io.coffer.gateway.access.auth.PublicAccess;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.auth.StoredFacts;
import io.coffer.gateway.access.encryption.CustomerKeyRule;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.grants.KnownAccounts;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.KeyUses;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.access.settings.Profiles;
import io.coffer.gateway.access.share.Shares;
import io.coffer.gateway.api.admin.AdminService;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.DeliveryParts;
import io.coffer.gateway.api.iam.IamActions;
import io.coffer.gateway.api.iam.OwnBucketPolicies;
import io.coffer.gateway.api.iam.query.QueryService;
import io.coffer.gateway.api.iam.sts.StsActions;
import io.coffer.gateway.api.keystone.KeystoneService;
import io.coffer.gateway.api.minio.MinioAdmin;
import io.coffer.gateway.api.minio.MinioRequests;
import io.coffer.gateway.api.minio.ServerInfo;
import io.coffer.gateway.api.s3.HttpsOnly;
import io.coffer.gateway.api.s3.ProtocolErrors;
import io.coffer.gateway.api.s3.S3Service;
import io.coffer.gateway.api.s3.S3Settings;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.SystemFiles;
import io.coffer.gateway.api.web.CrossOrigin;
import io.coffer.gateway.api.web.DeliveryHost;
import io.coffer.gateway.api.web.Serving;
import io.coffer.gateway.api.web.Visits;
import io.coffer.gateway.api.web.Websites;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.audit.RefusalLog;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.BucketHost;
import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.host.HostRouter;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.SigV2;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.accesslog.AccessLogs;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.ObjectServer;
import io.coffer.gateway.feature.delivery.PublicAddresses;
import io.coffer.gateway.feature.delivery.PurgeOrders;
import io.coffer.gateway.feature.delivery.StoredObjects;
import io.coffer.gateway.feature.delivery.StoredOwners;
import io.coffer.gateway.feature.delivery.cache.CacheSettings;
import io.coffer.gateway.feature.delivery.cache.ObjectCache;
import io.coffer.gateway.feature.domain.DomainWatch;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.feature.rewrap.KeyRewraps;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.feature.website.AnonymousVisitors;
import io.coffer.gateway.feature.website.SiteRules;
import io.coffer.gateway.store.compression.Compressor;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.RepairRequests;
import io.coffer.gateway.store.extent.StandInCoder;
import io.coffer.gateway.store.extent.StandInRounds;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeyWatch;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.metadata.GatewayShare;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.metadata.RequestDeadline;
import io.coffer.gateway.store.object.BucketChanges;
import io.coffer.gateway.store.object.BucketCreation;
import io.coffer.gateway.store.object.BucketLister;
import io.coffer.gateway.store.object.ObjectReader;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.placement.UsableSpace;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A gateway, wired: stateless but for caches, between an HTTP server and the metadata groups and chunk stores it is given. */
public final class Gateway {
    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final StandInCoder coder;
    private final DegradedWrites degraded;
    private final AccountKeys accounts;
    private final Identities identities;
    private final ProfileChanges profileChanges;
    private final SwitchSource switches;
    private final RequestIds ids;
    private final S3Service s3;
    private final HostRouter endpoint;
    private final Hosts hosts;
    private final Domains domains;

    private final ObjectCache cache;
    private final Serving serving;
    private final ExchangeHandler admin;
    private final BackupJobs backups;
    private final KeyStore keys;
    private final KeyRewraps rewraps;
    private final RootKeyWatch rootKeys;
    private final AuditLog audit;
    private final AccessLogs accessLogs;

    private final Sources sources;
    private final Federation federation;

    /**
     * What a gateway stands on.
     *
     * @param random a source for the calling thread
     * @param roots what the key store's keys are wrapped with; none where nothing is encrypted but with customers' keys
     * @param buffers object data on its way out
     * @param readiness why requests can't be served now; empty when they can
     * @param copied whether every directory of a store of one process has a copy of the metadata; true in a cluster
     * @param metrics in Prometheus' text format
     * @param map the cluster map as it is pushed to this process; {@link ClusterMap#EMPTY} where it isn't
     * @param authority the cluster's certificate authority; empty in a cluster of one process
     */
    public record Parts(
            MetadataClient metadata,
            ChunkStores stores,
            RepairRequests repairs,
            SecretSealer sealer,
            RootKeys roots,
            BufferPool buffers,
            RequestObserver observer,
            AuditLog audit,
            Outbound outbound,
            Sources federation,
            Supplier<Optional<String>> readiness,
            BooleanSupplier copied,
            Supplier<String> metrics,
            Supplier<ClusterMap> map,
            Supplier<Optional<X509Certificate>> authority,
            InstantSource clock,
            Supplier<RandomGenerator> random,
            SecureRandom secrets) {}

    /**
     * How it behaves.
     *
     * @param switches what the configuration says of them
     * @param version of this program, for people
     * @param location where it is, {@code site/rack/host}, to read from near copies; empty when all are as near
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
            CacheSettings cache) {
        /** With the usual cache, which is in memory alone. */
        public Settings(
                S3Settings s3,
                AuthSettings auth,
                ObjectWriter.Settings writes,
                Encryption encryption,
                Layer switches,
                Duration metadataDeadline,
                String version,
                String location) {
            this(s3, auth, writes, encryption, switches, metadataDeadline, version, location, CacheSettings.DEFAULT);
        }
    }

    /**
     * How it encrypts.
     *
     * @param region that keys' ARNs name
     * @param rewrapRate rows of metadata a second that are looked at, at most, when data keys are wrapped anew
     */
    public record Encryption(String region, CustomerKeyRule customerKeys, int rewrapRate) {
        public static final Encryption DEFAULT = new Encryption("us-east-1", CustomerKeyRule.HTTPS, 20_000);
    }

    public Gateway(Settings settings, Parts parts) {
        InstantSource clock = parts.clock();
        this.audit = parts.audit().and(new RefusalLog(clock));

        this.sources = parts.federation();
        this.metadata = new MetadataService(parts.metadata(), clock, parts.random(), settings.metadataDeadline());
        this.maps = new ClusterMapCache(metadata, clock, parts.map());
        ChunkPlaces places = new ChunkPlaces(
                maps, parts.stores(), new MemberHealth(Ticker.SYSTEM), parts.repairs(), settings.location());
        this.degraded = new DegradedWrites(metadata);
        this.reader = new ObjectReader(metadata, places, parts.buffers());
        this.writer = new ObjectWriter(places, reader, degraded, metadata.idClock(), parts.random(), settings.writes());
        this.coder = writer.standInCoder(metadata);
        BucketCache buckets = new BucketCache(metadata, clock);
        BucketDocuments documents = new BucketDocuments(metadata);
        Profiles profiles = new Profiles(metadata, documents, settings.switches(), clock);
        BucketChanges bucketChanges = new BucketChanges(metadata, buckets);
        this.profileChanges = new ProfileChanges(metadata, profiles, bucketChanges);
        AccountBlocks blocks = new AccountBlocks(metadata, clock);
        this.keys = new KeyStore(metadata, parts.roots(), settings.encryption().region(), clock, parts.secrets());
        ResourceFacts facts = new StoredFacts(metadata, documents, blocks, keys, profiles);
        Shares shares = Shares.of(settings.s3().maxConnections(), buckets::tenantOf);
        Authorizer authorizer = new Authorizer(facts, shares);
        this.rootKeys = new RootKeyWatch(parts.roots(), Ticker.SYSTEM);
        this.rewraps = new KeyRewraps(new KeyRewraps.Parts(
                metadata,
                maps,
                keys,
                clock,
                parts.secrets(),
                settings.encryption().rewrapRate()));
        NewBuckets newBuckets = new NewBuckets(metadata, profiles);
        Protections protections =
                new Protections(metadata, maps, settings.writes().defaultPolicy(), Protections.VOLUME_PATIENCE);
        ObjectEncryption encryption =
                new ObjectEncryption(keys, settings.encryption().customerKeys(), parts.secrets());
        AccessLists lists = new AccessLists(metadata, documents, new KnownAccounts(metadata), new PublicAccess(facts));
        this.accessLogs = new AccessLogs(new AccessLogs.Parts(
                metadata,
                documents,
                bucketChanges,
                facts,
                authorizer,
                lists,
                writer,
                encryption,
                profiles,
                clock,
                parts.random()));
        OperationCatalog catalog = new OperationCatalog(new OperationCatalog.Parts(
                metadata,
                reader,
                writer,
                new BucketLister(metadata),
                new BucketCreation(metadata),
                bucketChanges,
                documents,
                authorizer,
                profiles,
                new PublicAccess(facts),
                newBuckets,
                protections,
                encryption,
                accessLogs.configurations(),
                parts.random()));
        this.switches = profiles;
        this.ids = new RequestIds(clock, parts.random());
        ClusterCredentials credentials = new ClusterCredentials(metadata, parts.sealer(), clock);
        CredentialSource signers = new FlatRights(credentials, profiles);
        this.identities =
                Identities.of(metadata, credentials, parts.sealer(), profiles, clock, parts.secrets(), shares);
        this.federation = new Federation(sources, parts.outbound(), identities, audit, clock);
        this.accounts = new AccountKeys(metadata, parts.sealer(), parts.secrets());
        this.backups = new BackupJobs(parts.metadata(), parts.sealer().sealer(), clock, parts.secrets());
        QueryService query = new QueryService(
                new QueryService.Parts(
                        ids,
                        new Authenticator(settings.auth().ofAdmin(QueryService.SIGNING_SERVICES), credentials),
                        audit,
                        clock,
                        identities.shares()),
                List.of(
                        IamActions.of(identities, new OwnBucketPolicies(buckets, facts)),
                        StsActions.api(identities, federation)));
        this.hosts = new Hosts(profiles, settings.s3().baseDomains());
        this.domains = new Domains(metadata, parts.sealer().sealer(), hosts, clock);
        StoredObjects stored = new StoredObjects(metadata, reader, keys);
        DeliveryAccess openness = new DeliveryAccess(new StoredOwners(blocks), keys, clock);
        Sealer sealer = parts.sealer().sealer();
        AdminService adminService = new AdminService(new AdminParts(
                ids,
                new Authenticator(settings.auth().ofAdmin(AdminService.SIGNING_SERVICES), signers),
                hosts,
                audit,
                metadata,
                node -> disks(parts.stores(), node),
                accounts,
                identities,
                federation,
                facts,
                profileChanges,
                newBuckets,
                protections,
                domains,
                profiles,
                keys,
                rewraps,
                new DeliveryParts(
                        stored,
                        openness,
                        new PublicAddresses(settings.s3().baseDomains()),
                        bucketChanges,
                        documents,
                        authorizer,
                        parts.outbound(),
                        sealer),
                new Verifier(metadata, maps, parts.stores(), Ticker.SYSTEM, parts.secrets(), Verifier.Budget.DEFAULT),
                backups,
                parts.readiness(),
                parts.copied(),
                parts.metrics(),
                parts.authority(),
                settings.version(),
                clock,
                parts.secrets()));
        this.admin = query.before(new KeystoneService(ids, identities, audit, clock).before(adminService));
        this.s3 = new S3Service(
                settings.s3(),
                new S3Service.Parts(
                        ids,
                        new Authenticator(settings.auth().withSigV2(SigV2.TRUE), signers, profiles),
                        authorizer,
                        buckets,
                        documents,
                        profiles,
                        notingKeyUses(parts.observer(), clock),
                        audit,
                        accessLogs,
                        identities.shares()),
                withSystemFiles(catalog.operations()));
        ServerInfo info = new ServerInfo(metadata, protections, settings.version(), clock);
        MinioAdmin minio = new MinioAdmin(
                new MinioAdmin.Parts(ids, settings.auth(), identities, metadata, info, audit, clock, parts.secrets()));
        this.cache = new ObjectCache(stored, settings.cache(), clock, Ticker.SYSTEM);
        this.serving = new Serving(
                new Visits(
                        new Visits.Parts(ids, parts.observer(), accessLogs, audit, clock),
                        settings.s3().maxInFlight(),
                        shares,
                        buckets::tenantOf),
                new CrossOrigin(documents),
                new ObjectServer(cache));

        ExchangeHandler protocols = new MinioRequests(
                new HttpsOnly(profiles, s3, query.before(s3)),
                new HttpsOnly(profiles, s3, minio),
                minio::isOfNoBucket,
                hosts,
                parts.readiness());
        BucketHost delivery =
                new DeliveryHost(new DeliveryHost.Parts(serving, buckets, documents, profiles, openness, sealer));

        Authorizer ofVisitors = new Authorizer(AnonymousVisitors.asServed(facts, serving.objects()), shares);
        SiteRules sites = new SiteRules(documents, openness, new AnonymousVisitors(ofVisitors, openness));
        Websites website =
                new Websites(new Websites.Parts(serving, buckets, new BucketLister(metadata), profiles, sites));
        this.endpoint = new HostRouter(hosts, domains.watch()::hosts, protocols, delivery, website);
    }

    private RequestObserver notingKeyUses(RequestObserver next, InstantSource clock) {
        KeyUses uses = identities.uses();
        return request -> {
            next.answered(request);
            uses.note(request.identity(), request.remote(), "s3", clock.millis());
        };
    }

    private List<Operation> withSystemFiles(List<Operation> operations) {
        SystemFiles files = new SystemFiles(
                metadata, profileChanges::ofOperators, bucket -> UsableSpace.of(maps.get(), writer.policyOf(bucket)));
        return operations.stream().map(files::around).toList();
    }

    /** What answers at the S3 endpoint. */
    public ExchangeHandler s3() {
        return patiently(endpoint);
    }

    /** What answers at a listener for delivery and website hosts alone. */
    public ExchangeHandler sites() {
        return patiently(endpoint.withoutS3());
    }

    private static ExchangeHandler patiently(ExchangeHandler handler) {
        return exchange -> RequestDeadline.during(() -> handler.handle(exchange));
    }

    /** The cluster's switches; those of the configuration if the metadata have never answered. */
    public Switches clusterSwitches() {
        try {
            return switches.ofCluster();
        } catch (RequestException e) {
            return switches.lastOfCluster();
        }
    }

    public HostNames hostNames() {
        return hosts.names();
    }

    /** The own domains of sites. They are served once this is started. */
    public DomainWatch domains() {
        return domains.watch();
    }

    /** Where every protocol records its changes and refusals. */
    public AuditLog audit() {
        return audit;
    }

    /** The authorities whose certificates clients may log in with; none if that is not offered. */
    public List<X509Certificate> clientAuthorities() {
        return sources.clientAuthorities();
    }

    public Identities identities() {
        return identities;
    }

    public ProfileChanges profiles() {
        return profileChanges;
    }

    public AccountKeys accounts() {
        return accounts;
    }

    /** What answers the admin interface, metrics and health. */
    public ExchangeHandler admin() {
        return admin;
    }

    /** Where the admin interface leaves its orders for backups. */
    public BackupJobs backups() {
        return backups;
    }

    /** Wraps data keys anew where that is asked for. Where no root key is given nothing could be unwrapped, and others do it. */
    public AutoCloseable startRewraps(NodeId self) {
        return keys.isOffered() ? rewraps.start(self) : () -> {};
    }

    /**
     * Records and delivers access logs from now on. Start it before the first request, and close it after the last.
     *
     * @param home where lines wait that the cluster does not take
     */
    public AutoCloseable startAccessLogs(NodeId self, FileSystem home) {
        return accessLogs.start(home, maps, self);
    }

    public AccessLogs accessLogs() {
        return accessLogs;
    }

    /** Codes this gateway's share of the extents that were kept as copies, from now on. */
    public AutoCloseable startCoding(NodeId self) {
        return StandInRounds.start(self, metadata, maps, coder);
    }

    /** Compares this gateway's share of the users with the directory that they came from, from now on. */
    public AutoCloseable watchDirectory(NodeId self) {
        return federation.start(() -> GatewayShare.of(maps.get(), self));
    }

    /** Empties the cache of delivery hosts and websites where that is ordered, from now on. Closing the result frees the cache. */
    public AutoCloseable followPurges() {
        return new PurgeOrders(metadata).follow(cache);
    }

    public ObjectCache.Figures cacheFigures() {
        return cache.figures();
    }

    /** Looks from now on whether the root keys can be used, and keeps them usable. */
    public AutoCloseable watchRootKeys() {
        return rootKeys.start();
    }

    /** Whether clients that take their objects slowly hold the buffers, or the places, that others need. */
    public boolean isShortForDownloads() {
        return reader.isShortOfBuffers()
                || s3.isShortOfDownloads()
                || serving.visits().isShortOfDownloads();
    }

    /** What tells S3 clients that their request isn't HTTP. */
    public ProtocolErrors protocolErrors() {
        return new ProtocolErrors(ids, switches);
    }

    /**
     * What it has done since the start, for metrics.
     *
     * @param hedgedReads of which another copy was asked because the first was slow
     * @param failedCopies that could not be read
     * @param degradedWrites that count without a member
     * @param reroutedWrites that went to another volume because a member failed
     * @param rebuiltBytes of coded extents that reads computed from other chunks
     * @param standIns extents that were kept as copies because no coded volume took them
     * @param codedStandInBytes of such extents that were coded later
     * @param metadataRepeats calls to metadata groups that were made again
     * @param metadataUnanswered calls to metadata groups that were given up
     * @param rewrapScanned rows that were looked at for data keys to be wrapped anew
     * @param rewrapRenewed data keys' seals that were replaced
     * @param availableRequests S3 requests that may still begin
     * @param rootKeyUsable whether the key store's keys could be unwrapped at the last look
     * @param tokenSeconds how long Vault's token still lives; NaN where none ends
     */
    public record Figures(
            long hedgedReads,
            long failedCopies,
            long degradedWrites,
            long reroutedWrites,
            long rebuiltBytes,
            long standIns,
            long codedStandInBytes,
            Compressor.Figures compression,
            long metadataRepeats,
            long metadataUnanswered,
            long rewrapScanned,
            long rewrapRenewed,
            int availableRequests,
            boolean rootKeyUsable,
            double tokenSeconds) {}

    public Figures figures() {
        return new Figures(
                reader.hedges(),
                reader.failedCopies(),
                degraded.writes(),
                writer.reroutes(),
                reader.rebuiltBytes(),
                writer.standIns(),
                coder.codedBytes(),
                writer.compression(),
                metadata.repeats(),
                metadata.unanswered(),
                rewraps.scanned(),
                rewraps.renewed(),
                s3.availablePermits(),
                rootKeys.isUsable(),
                rootKeys.tokenSeconds());
    }

    /** The cluster map as this gateway sees it. */
    public ClusterMap map() throws RequestException {
        return maps.get();
    }

    private static Optional<List<DiskStatus>> disks(ChunkStores stores, NodeId node) {
        try {
            Optional<ChunkStore> store = stores.of(node);
            return store.isPresent() ? Optional.of(store.get().disks()) : Optional.empty();
        } catch (ChunkException e) {
            return Optional.empty();
        }
    }
}
