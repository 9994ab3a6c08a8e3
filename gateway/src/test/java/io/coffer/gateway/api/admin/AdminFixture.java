package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.relay.Relay;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.access.auth.AccountBlocks;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.Authorizer;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.auth.StoredFacts;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.meter.TestMetering;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.access.settings.Profiles;
import io.coffer.gateway.access.share.Shares;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.DeliveryParts;
import io.coffer.gateway.api.s3.FakeExchange;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.FileSink;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.feature.accesslog.AccessLogs;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.branding.StoredBranding;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.PublicAddresses;
import io.coffer.gateway.feature.delivery.StoredObjects;
import io.coffer.gateway.feature.delivery.StoredOwners;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.feature.event.BucketEvents;
import io.coffer.gateway.feature.health.CertificateInventory;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.health.HardwareInventory;
import io.coffer.gateway.feature.health.PublicMetrics;
import io.coffer.gateway.feature.history.History;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inspect.ProcessView;
import io.coffer.gateway.feature.inventory.Inventories;
import io.coffer.gateway.feature.quota.QuotaSurvey;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.feature.rate.RateLimits;
import io.coffer.gateway.feature.rate.RateShares;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.adopt.Adoptions;
import io.coffer.gateway.feature.replication.link.Site;
import io.coffer.gateway.feature.replication.pair.Pairs;
import io.coffer.gateway.feature.rewrap.KeyRewraps;
import io.coffer.gateway.feature.search.Searches;
import io.coffer.gateway.feature.usage.UsageReports;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.object.BucketService;
import io.coffer.gateway.store.object.ObjectReader;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.S3TierBucket;
import io.coffer.gateway.store.tier.Tiers;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An admin interface over a system group in memory, and requests to it that are signed with a key of the root account. */
abstract class AdminFixture {
    static final AccountId ROOT = new AccountId("000000000001");
    static final String ROOT_SECRET = "root-secret";

    @AutoClose
    final MemoryMetadata group = new MemoryMetadata(() -> this.now);

    long now = 1_700_000_000_000L;
    final InstantSource clock = () -> Instant.ofEpochMilli(now);
    final Random random = new Random(1);
    final MetadataService metadata = new MetadataService(group, clock, () -> random, Duration.ofSeconds(1));
    final SecretSealer sealer =
            new SecretSealer(ClusterKey.make(new SecureRandom()).sealer(new SecureRandom()));
    final AccountKeys accounts = new AccountKeys(metadata, sealer, new SecureRandom());
    final List<DiskStatus> diskStatuses = new ArrayList<>();
    final Map<NodeId, ChunkStore> hosts = new ConcurrentHashMap<>();
    volatile boolean nodesAnswer = true;
    Optional<String> notReady = Optional.empty();
    boolean copied = true;
    String scraped = "coffer_up 1\n";
    Optional<X509Certificate> authority = Optional.empty();
    final KeyStore masterKeys = new KeyStore(metadata, RootKeys.NONE, "us-east-1", clock, new SecureRandom());
    final BackupJobs backups = new BackupJobs(group, sealer.sealer(), clock, random);
    final ClusterCredentials credentials = new ClusterCredentials(metadata, sealer, clock);
    final Profiles profiles =
            new Profiles(metadata, new BucketDocuments(metadata, new BucketCache(metadata, clock)), Layer.EMPTY, clock);
    final Identities identities =
            Identities.of(metadata, credentials, sealer, profiles, clock, new SecureRandom(), Shares.standard());
    final BrowserSessions browsers = new BrowserSessions(
            new ConsoleSettings(), metadata, credentials, identities.passwords(), sealer, clock, new SecureRandom());
    final List<AuditEvent> events = new ArrayList<>();
    final CrashableFileSystem auditDisk = new CrashableFileSystem();
    final FileSink auditFiles = new FileSink(auditDisk, 1 << 20, 2);
    final Inspection inspection = Inspection.of(
            new Inspection.Local(
                    Inspection.Local.ALONE.id(), "gw-1", Optional.of(auditFiles.files()), Relay.NONE, ProcessView.NONE),
            sealer.sealer());
    final Domains domains =
            new Domains(metadata, sealer.sealer(), new Hosts(profiles, List.of("s3.example.com")), clock);
    private final ObjectService objects = new ObjectService(
            metadata,
            new ObjectReader(
                    metadata,
                    new ChunkPlaces(
                            new ClusterMapCache(metadata, clock),
                            node -> Optional.empty(),
                            new MemberHealth(Ticker.SYSTEM),
                            (_, _, _) -> {},
                            ""),
                    BufferPool.tracing(BufferPool.DEFAULT_BUFFER_BYTES, 2)),
            null, // No admin route stores bytes.
            () -> random);

    final RateLimits rateLimits = new RateLimits(metadata);
    final History history = new History(metadata, new ClusterMapCache(metadata, clock), clock, new SecureRandom());
    final Quotas quotas = new Quotas(metadata, new BucketService(metadata, new BucketCache(metadata, clock)));
    final QuotaSurvey quotaSurvey = new QuotaSurvey(quotas);
    final Remotes remotes =
            new Remotes(metadata, new Sealer(new byte[32], new SecureRandom()), Outbound.DEFAULT.tenants());
    final Tiers tiers = new Tiers(
            metadata,
            new ClusterMapCache(metadata, InstantSource.system()),
            S3TierBucket.at(remotes, new LockSettings(), InstantSource.system()),
            SecureRandom::new,
            Ticker.SYSTEM);

    final ClusterHealth health = new ClusterHealth(new ClusterHealth.Parts(
            metadata,
            node -> this.nodesAnswer ? Optional.of(diskStatuses) : Optional.empty(),
            new HardwareInventory(metadata, node -> Optional.ofNullable(hosts.get(node))),
            "replica-3",
            () -> copied,
            backups,
            new CertificateInventory(metadata, domains, () -> authority),
            history,
            quotaSurvey::atSoftLevel,
            tiers,
            new PublicMetrics(metadata, () -> this.scraped, false),
            clock));

    private final BucketService buckets = new BucketService(metadata, new BucketCache(metadata, clock));
    final Replications replications = new Replications(
            new Site(
                    metadata,
                    objects,
                    new Subscriptions(buckets, new BucketDocuments(metadata, new BucketCache(metadata, clock))),
                    null,
                    null,
                    null,
                    (_, _, _) -> {},
                    profiles,
                    remotes,
                    tiers.classes(),
                    Shares.standard()),
            new ChangeLogs(metadata, new ClusterMapCache(metadata, clock), buckets),
            (_, _) -> null,
            () -> random);

    final AdminService service = new AdminService(new AdminParts(
            new RequestIds(clock, () -> random),
            new Authenticator(
                    AuthSettings.DEFAULT.withRegions(List.of("eu-central-1")).ofAdmin(AdminService.SIGNING_SERVICES),
                    credentials),
            new Hosts(profiles, List.of("s3.example.com")),
            events::add,
            metadata,
            objects,
            new BucketService(metadata, new BucketCache(metadata, clock)),
            node -> this.nodesAnswer ? Optional.of(diskStatuses) : Optional.empty(),
            accounts,
            identities,
            new Federation(Sources.NONE, Outbound.of(List.of(), List.of()), identities, events::add, clock),
            browsers,
            new ClientAddresses(new ConsoleSettings(), List.of()),
            new StoredFacts(
                    metadata,
                    new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                    new AccountBlocks(metadata, clock),
                    masterKeys,
                    profiles),
            new ProfileChanges(metadata, profiles, new BucketService(metadata, new BucketCache(metadata, clock))),
            new NewBuckets(metadata, profiles),
            new Protections(metadata, new ClusterMapCache(metadata, clock), "replica-3", Duration.ZERO),
            domains,
            profiles,
            masterKeys,
            new KeyRewraps(new KeyRewraps.Parts(
                    metadata, new ClusterMapCache(metadata, clock), masterKeys, clock, new SecureRandom(), 1)),
            inspection,
            new AlarmDelivery(AlarmDelivery.Settings.NONE, health::latest, metadata, inspection.peers(), clock),
            new DeliveryParts(
                    new StoredObjects(objects, masterKeys),
                    new DeliveryAccess(new StoredOwners(new AccountBlocks(metadata, clock)), masterKeys, clock),
                    new PublicAddresses(List.of()),
                    new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                    new Authorizer(
                            new StoredFacts(
                                    metadata,
                                    new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                                    new AccountBlocks(metadata, clock),
                                    masterKeys,
                                    profiles),
                            Shares.standard()),
                    Outbound.DEFAULT,
                    sealer.sealer()),
            new TestMetering().build(),
            rateLimits,
            new RateShares(rateLimits, inspection.peers(), Ticker.SYSTEM),
            new Verifier(
                    metadata,
                    new ClusterMapCache(metadata, clock),
                    node -> Optional.empty(),
                    tiers.probe(),
                    Ticker.SYSTEM,
                    random,
                    new Verifier.Budget(Duration.ofMinutes(1), 3)),
            backups,
            health,
            history,
            new UsageReports(metadata, clock),
            quotas,
            new Inventories(new Inventories.Parts(
                    metadata,
                    null,
                    new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                    new BucketService(metadata, new BucketCache(metadata, clock)),
                    objects,
                    null,
                    null,
                    (_, _, _) -> {},
                    null,
                    profiles,
                    _ -> null,
                    clock,
                    () -> random)),
            new AccessLogs(new AccessLogs.Parts(
                            metadata,
                            new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                            buckets,
                            null,
                            null,
                            (_, _, _) -> {},
                            null,
                            objects,
                            null,
                            profiles,
                            clock,
                            () -> random))
                    .configurations(),
            new Searches(
                    metadata,
                    replications.site().subscriptions(),
                    new ChangeLogs(metadata, new ClusterMapCache(metadata, clock), buckets),
                    (_, _, _) -> {},
                    sealer.sealer()),
            new StoredBranding(metadata, clock),
            new BucketEvents(new BucketEvents.Parts(
                    metadata,
                    new ClusterMapCache(metadata, clock),
                    new BucketService(metadata, new BucketCache(metadata, clock)),
                    new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                    (_, _, _) -> {},
                    sealer.sealer(),
                    Outbound.DEFAULT,
                    Shares.standard(),
                    clock,
                    new SecureRandom())),
            remotes,
            replications,
            new Adoptions(replications, new ChangeLogs(metadata, new ClusterMapCache(metadata, clock), buckets)),
            tiers,
            new Pairs(new Pairs.Parts(
                    metadata,
                    new BucketService(metadata, new BucketCache(metadata, clock)),
                    masterKeys,
                    remotes,
                    accounts,
                    sealer,
                    profiles,
                    null, // No test here has a second site.
                    clock,
                    new SecureRandom())),
            () -> notReady,
            () -> copied,
            () -> authority,
            "1.2.3",
            clock,
            new SecureRandom()));

    private @Nullable OpenApiCheck openApi;

    String accessKey = "ROOT";
    String secretKey = ROOT_SECRET;
    String sessionToken = "";

    /** The value of a session's cookie, which is sent in place of a signature; empty for none. */
    String cookie = "";

    boolean bodiesComeLate;

    @BeforeEach
    void makeRoot() throws Exception {
        group.given().account(new Account(ROOT, "f".repeat(64), "root", "", true, true, 0));
        accounts.ensureRootKey(ROOT, "ROOT", ROOT_SECRET);
    }

    FakeExchange run(String method, String target, String body) {
        return run(method, target, body, "coffer-admin");
    }

    FakeExchange run(String method, String target, String body, String signingService) {
        if (!cookie.isEmpty()) {
            return ofBrowser(
                    method,
                    target,
                    body,
                    BrowserSessions.HEADER,
                    "cookie",
                    "Cookie",
                    browsers.cookie().name() + '=' + cookie);
        }
        Request request;
        try {
            Headers given = sessionToken.isEmpty()
                    ? Headers.of("Host", "localhost:9001")
                    : Headers.of("Host", "localhost:9001", "x-amz-security-token", sessionToken);
            request = Request.parse(method, target, given, null);
        } catch (RequestException e) {
            throw new AssertionError(e);
        }
        Headers headers = new RequestSigner(accessKey, Secret.of(secretKey), "us-east-1", signingService)
                .sign(request, RequestSigner.UNSIGNED_PAYLOAD, now)
                .headers();
        FakeExchange exchange = new FakeExchange(method, target, headers, body.getBytes(StandardCharsets.UTF_8));
        service.handle(bodiesComeLate ? exchange.arriving() : exchange);
        openApi().check(method, target, exchange.status(), exchange.text());
        return exchange;
    }

    FakeExchange ofBrowser(String method, String target, String body, String... headers) {
        FakeExchange exchange =
                new FakeExchange(method, target, Headers.of(headers), body.getBytes(StandardCharsets.UTF_8));
        service.handle(exchange);
        openApi().check(method, target, exchange.status(), exchange.text());
        return exchange;
    }

    /** Every answer in every test of the admin interface is held against the document that it serves. */
    private OpenApiCheck openApi() {
        if (openApi == null) {
            openApi = new OpenApiCheck(unsigned("GET", "/v1/openapi.json").text());
        }
        return openApi;
    }

    JsonNode ok(String method, String target, String body) {
        FakeExchange exchange = run(method, target, body);
        assertThat(exchange.status()).as(exchange.text()).isEqualTo(200);
        assertThat(exchange.headers().first("Content-Type")).isEqualTo("application/json");
        return JsonMapper.shared().readTree(exchange.text());
    }

    void refused(FakeExchange exchange, int status, String code) {
        assertThat(exchange.status()).as(exchange.text()).isEqualTo(status);
        JsonNode error = JsonMapper.shared().readTree(exchange.text()).get("error");
        assertThat(error.get("code").asString()).isEqualTo(code);
        assertThat(error.get("requestId").asString())
                .isEqualTo(exchange.headers().first("x-amz-request-id"));
        assertThat(exchange.text()).doesNotContain(ROOT_SECRET);
    }

    void done(FakeExchange exchange) {
        assertThat(exchange.status()).as(exchange.text()).isEqualTo(204);
        assertThat(exchange.text()).isEmpty();
    }

    static FakeExchange plain(String method, String target) {
        return new FakeExchange(method, target, Headers.of("Host", "localhost:9001"), new byte[0]);
    }

    FakeExchange unsigned(String method, String target) {
        FakeExchange exchange = plain(method, target);
        service.handle(exchange);
        return exchange;
    }
}
