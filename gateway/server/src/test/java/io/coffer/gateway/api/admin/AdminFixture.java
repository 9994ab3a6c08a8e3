package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.relay.Relay;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.settings.Profiles;
import io.coffer.gateway.api.admin.language.Translations;
import io.coffer.gateway.api.s3.S3Settings;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.FileSink;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.delivery.cache.CacheSettings;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.history.MetricHistory;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inspect.ProcessView;
import io.coffer.gateway.feature.quota.QuotaSurvey;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.Tiers;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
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
import java.util.Set;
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
    final LiveClusterKey clusterKey = new LiveClusterKey(ClusterKey.make(new SecureRandom()));
    final SecretSealer sealer = new SecretSealer(clusterKey.sealer(new SecureRandom()));
    final List<DiskStatus> diskStatuses = new ArrayList<>();
    final Map<NodeId, ChunkStore> hosts = new ConcurrentHashMap<>();
    volatile boolean nodesAnswer = true;
    Optional<String> notReady = Optional.empty();
    boolean copied = true;
    String scraped = "coffer_up 1\n";
    Optional<X509Certificate> authority = Optional.empty();
    RenewalDesk desk = RenewalDesk.NONE;
    final List<AuditEvent> events = new ArrayList<>();
    final CrashableFileSystem auditDisk = new CrashableFileSystem();
    final FileSink auditFiles = new FileSink(auditDisk, 1 << 20, 2);

    final Gateway gateway = new Gateway(
            new Gateway.Settings(
                    S3Settings.DEFAULT.withBaseDomains(List.of("s3.example.com")),
                    AuthSettings.DEFAULT.withRegions(List.of("eu-central-1")),
                    new ObjectWriter.Settings(16 << 10, 1 << 20, "replica-3"),
                    Gateway.Encryption.DEFAULT,
                    Layer.EMPTY,
                    Duration.ofSeconds(1),
                    "1.2.3",
                    "",
                    CacheSettings.DEFAULT,
                    console(),
                    locks(),
                    new Gateway.Patience(Duration.ZERO, new Verifier.Budget(Duration.ofMinutes(1), 3))),
            new Gateway.Dependencies(
                    group,
                    node -> Optional.of(dataserver(node)),
                    (_, _, _) -> {},
                    sealer,
                    RootKeys.NONE,
                    BufferPool.tracing(BufferPool.DEFAULT_BUFFER_BYTES, 2),
                    _ -> {},
                    events::add,
                    new Inspection.Local(
                            Inspection.Local.ALONE.id(),
                            "gw-1",
                            Optional.of(auditFiles.files()),
                            Relay.NONE,
                            ProcessView.NONE),
                    AlarmDelivery.Settings.NONE,
                    Outbound.DEFAULT,
                    Sources.NONE,
                    () -> notReady,
                    () -> copied,
                    () -> scraped,
                    () -> ClusterMap.EMPTY,
                    () -> authority,
                    members -> this.desk.prepare(members),
                    clock,
                    () -> random,
                    new SecureRandom()));

    final AdminService service = Wiring.find(gateway, AdminService.class);
    final MetadataService metadata = Wiring.find(gateway, MetadataService.class);
    final AccountKeys accounts = Wiring.find(gateway, AccountKeys.class);
    final KeyStore masterKeys = Wiring.find(gateway, KeyStore.class);
    final BackupJobs backups = Wiring.find(gateway, BackupJobs.class);
    final ClusterCredentials credentials = Wiring.find(gateway, ClusterCredentials.class);
    final Profiles profiles = Wiring.find(gateway, Profiles.class);
    final Identities identities = Wiring.find(gateway, Identities.class);
    final BrowserSessions browsers = Wiring.find(gateway, BrowserSessions.class);
    final Domains domains = Wiring.find(gateway, Domains.class);
    final MetricHistory history = Wiring.find(gateway, MetricHistory.class);
    final Quotas quotas = Wiring.find(gateway, Quotas.class);
    final QuotaSurvey quotaSurvey = Wiring.find(gateway, QuotaSurvey.class);
    final Remotes remotes = Wiring.find(gateway, Remotes.class);
    final Tiers tiers = Wiring.find(gateway, Tiers.class);
    final ClusterHealth health = Wiring.find(gateway, ClusterHealth.class);
    final Replications replications = Wiring.find(gateway, Replications.class);

    private @Nullable OpenApiCheck openApi;

    String accessKey = "ROOT";
    String secretKey = ROOT_SECRET;
    String sessionToken = "";

    /** The value of a session's cookie, which is sent in place of a signature; empty for none. */
    String cookie = "";

    boolean bodiesComeLate;

    /** The sender of signed requests; null for one on this host. */
    @Nullable
    ClientInfo client;

    @BeforeEach
    void makeRoot() throws Exception {
        if (firstVersion() == KnownVersions.OWN.newest()) {
            group.upgraded();
        } else {
            raiseTo(firstVersion());
        }
        group.given().account(new Account(ROOT, "f".repeat(64), "root", "", true, true, 0));
        accounts.ensureRootKey(ROOT, "ROOT", ROOT_SECRET);
    }

    /** The cluster version at the start of each test. A class that needs old rows writes them at an older one, and then calls {@link MemoryMetadata#upgraded}. */
    int firstVersion() {
        return KnownVersions.OWN.newest();
    }

    void raiseTo(int version) {
        group.execute(new ClusterCommand.RaiseClusterVersion(version));
        group.execute(GroupId.ONLY_BUCKETS, new RaiseGroupVersion(version));
    }

    /** It is called before the fields of a subclass are set. */
    LockSettings locks() {
        return new LockSettings();
    }

    ConsoleSettings console() {
        return new ConsoleSettings();
    }

    /** Reports the {@link #diskStatuses}, and passes all other calls to the node's entry in {@link #hosts}. */
    private ChunkStore dataserver(NodeId node) {
        InvocationHandler calls = (_, method, arguments) -> {
            boolean asksForDisks = method.getName().equals("disks");
            if (asksForDisks ? !nodesAnswer : !hosts.containsKey(node)) {
                throw new ChunkException(ChunkError.UNAVAILABLE, "the node does not answer");
            }
            try {
                return asksForDisks ? diskStatuses : method.invoke(hosts.get(node), arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (ChunkStore)
                Proxy.newProxyInstance(ChunkStore.class.getClassLoader(), new Class<?>[] {ChunkStore.class}, calls);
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
        if (client != null) {
            exchange.from(client);
        }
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
        JsonNode answer = JsonMapper.shared().readTree(exchange.text());
        if (Set.of("/v1/health", "/v1/status").contains(target)) {
            Translations.check(answer);
        }
        return answer;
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
