package io.coffer.gateway.api.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.AccountId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.access.encryption.CustomerKeyRule;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.api.s3.S3Settings;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.delivery.cache.CacheSettings;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Two whole gateways over metadata in memory, and the bucket {@code media} of the account {@code lab}, which callers act as at first. */
abstract class DeliveryFixture {
    static final String HOST = "media.cdn.example.test";
    static final Key ROOT = new Key("ROOT", "root-secret");

    record Key(String id, String secret) {}

    volatile long now = 1_800_000_000_000L;

    @AutoClose
    final MemoryMetadata group = metadata();

    final List<AuditEvent> audited = new CopyOnWriteArrayList<>();
    final List<RequestObserver.Answered> observed = new CopyOnWriteArrayList<>();
    private final SecureRandom random = new SecureRandom();
    private final SecretSealer sealer = new SecretSealer(ClusterKey.make(random).sealer(random));
    private final RootKeys roots =
            new RootKeys(List.of(new LocalRootKey(ClusterKey.make(random), random)), RootKeys.Origin.SINGLE_NODE);

    /** S3 and the admin interface are used at the first gateway, and visitors come to the other one. */
    final Gateway first = gateway();

    final Gateway other = gateway();

    Key lab = ROOT;
    Key caller = ROOT;
    String visitor = "127.0.0.1";

    @Nullable
    String tls;

    MemoryMetadata metadata() {
        return new MemoryMetadata(() -> now).upgraded();
    }

    /** Returns the switches of the configuration file. */
    Layer configured() {
        return new Layer("", Map.of("delivery.hosts", "{bucket}.cdn.{domain}"));
    }

    private Gateway gateway() {
        return new Gateway(
                new Gateway.Settings(
                        S3Settings.DEFAULT.withBaseDomains(List.of("example.test")),
                        AuthSettings.DEFAULT,
                        new ObjectWriter.Settings(16 << 10, 1 << 20, "replica-1"),
                        new Gateway.Encryption("us-east-1", CustomerKeyRule.ALWAYS, 1),
                        configured(),
                        Duration.ofSeconds(5),
                        "test",
                        "",
                        CacheSettings.DEFAULT,
                        new ConsoleSettings(),
                        new LockSettings(),
                        Gateway.Patience.DEFAULT),
                new Gateway.Dependencies(
                        group,
                        _ -> Optional.empty(),
                        (_, _, _) -> {},
                        sealer,
                        roots,
                        BufferPool.tracing(BufferPool.DEFAULT_BUFFER_BYTES, 2),
                        observed::add,
                        audited::add,
                        Inspection.Local.ALONE,
                        AlarmDelivery.Settings.NONE,
                        Outbound.DEFAULT,
                        Sources.NONE,
                        Optional::empty,
                        () -> true,
                        () -> "",
                        () -> ClusterMap.EMPTY,
                        Optional::empty,
                        RenewalDesk.NONE,
                        () -> Instant.ofEpochMilli(now),
                        ThreadLocalRandom::current,
                        random));
    }

    @BeforeEach
    void makeBucket() throws Exception {
        AccountId root = new AccountId("000000000001");
        group.given().account(new Account(root, "f".repeat(64), "root", "", true, true, 0));
        first.accounts().ensureRootKey(root, ROOT.id(), ROOT.secret());
        asRoot("POST tenants {'name':'campus'}");
        String id = asRoot("POST accounts {'name':'lab','tenant':'campus'}")
                .get("accountId")
                .asString();
        lab = key("'account':'lab'");
        caller = lab;
        group.given().bucket("media", new AccountId(id));
        put("a/one.txt", "0123456789", "Content-Type", "text/plain");
    }

    Key key(String members) {
        JsonNode made = asRoot("POST keys {" + members + "}");
        return new Key(made.get("accessKey").asString(), made.get("secretKey").asString());
    }

    /** A user of lab with a policy of these statements. */
    Key user(String name, String statements) {
        asRoot("POST accounts/lab/users {'name':'%s'}".formatted(name));
        asRoot("POST accounts/lab/policies {'name':'%s','document':{'Version':'2012-10-17','Statement':[%s]}}"
                .formatted(name, statements));
        asRoot("PUT accounts/lab/users/%s/policies/%s".formatted(name, name));
        return key("'account':'lab','user':'%s'".formatted(name));
    }

    /** Lets everything end that a gateway remembers for a second. */
    void aSecondPasses() {
        now += Recent.MAX_AGE_MILLIS;
    }

    void policy(String policy) {
        call("PUT buckets/media/policy/" + policy);
        aSecondPasses();
    }

    /** Sets one switch of the bucket or of its account. */
    void set(String holder, String name, String value) {
        asRoot("PATCH %s/profile {'switches':{'%s':'%s'}}".formatted(holder, name, value));
        aSecondPasses();
    }

    /** Makes a link, and returns its path. */
    String link(String members) {
        String url = call("POST buckets/media/delivery/links {" + members + "}")
                .get("url")
                .asString();
        assertThat(url).startsWith("https://" + HOST + "/~link/");
        return url.substring(("https://" + HOST).length());
    }

    void put(String key, String body, String... headers) {
        s3("PUT", "/media/" + UriEncoding.path(key), body, headers);
    }

    FakeExchange s3(String method, String target, String body, String... headers) {
        FakeExchange exchange = attempt(caller, method, target, body, headers);
        assertThat(exchange.status()).as(exchange.text()).isLessThan(300);
        return exchange;
    }

    FakeExchange attempt(Key key, String method, String target, String body, String... headers) {
        FakeExchange exchange = signed(key, method, target, body, headers);
        first.s3().handle(exchange);
        return exchange;
    }

    static String md5(String document) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(document.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** Stores a document whose operation asks for a digest. */
    void configure(String subresource, String document) throws Exception {
        s3("PUT", "/media?" + subresource, document, "Content-MD5", md5(document));
        aSecondPasses();
    }

    /** @param request a method, a path behind /v1, and a body in which apostrophes stand for quotes */
    FakeExchange admin(Key key, String request, String... headers) {
        String[] parts = request.split(" ", 3);
        FakeExchange exchange =
                signed(key, parts[0], "/v1/" + parts[1], parts.length > 2 ? parts[2].replace('\'', '"') : "", headers);
        first.admin().handle(exchange);
        return exchange;
    }

    JsonNode call(String request) {
        return done(admin(caller, request));
    }

    JsonNode asRoot(String request) {
        return done(admin(ROOT, request));
    }

    private static JsonNode done(FakeExchange exchange) {
        assertThat(exchange.status()).as(exchange.text()).isIn(200, 204);
        return JsonMapper.shared().readTree(exchange.text());
    }

    private FakeExchange signed(Key key, String method, String target, String body, String... headers) {
        try {
            Headers given = new Headers.Builder()
                    .add("Host", "localhost")
                    .addAll(Headers.of(headers))
                    .build();
            RequestSigner.Signed request = new RequestSigner(key.id(), Secret.of(key.secret()), "us-east-1", "s3")
                    .sign(Request.parse(method, target, given, null), RequestSigner.UNSIGNED_PAYLOAD, now);
            return new FakeExchange(method, target, request.headers(), body.getBytes(StandardCharsets.UTF_8));
        } catch (RequestException e) {
            throw new AssertionError(e);
        }
    }

    FakeExchange get(String target, String... headers) {
        return visit("GET", HOST, target, headers);
    }

    FakeExchange visit(String method, String host, String target, String... headers) {
        return visit(other, method, host, target, "", headers);
    }

    FakeExchange visit(Gateway gateway, String method, String host, String target, String body, String... headers) {
        Headers all = new Headers.Builder()
                .add("Host", host)
                .addAll(Headers.of(headers))
                .build();
        FakeExchange exchange = new FakeExchange(method, target, all, body.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public ClientInfo peer() {
                return new ClientInfo(new InetSocketAddress(InetAddress.ofLiteral(visitor), 1), tls);
            }
        };
        gateway.s3().handle(exchange);
        assertThat(exchange.finished()).isTrue();
        return exchange;
    }

    static void has(FakeExchange answer, int status, String body) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(answer.text()).isEqualTo(body);
    }

    static void says(FakeExchange answer, int status, String words) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(answer.text()).contains(words);
    }
}
