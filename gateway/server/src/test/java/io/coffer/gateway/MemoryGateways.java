package io.coffer.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.api.s3.S3Settings;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Level;
import io.coffer.gateway.core.switches.Switch;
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
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Whole gateways in front of one {@link MemoryMetadata}, with a clock that the test moves. Every object is kept in the metadata. */
public final class MemoryGateways implements AutoCloseable {
    private static final int INLINE_LIMIT = 16 << 10;

    private final SecureRandom random = new SecureRandom();

    /** The sealer of the gateways that are made from now on. */
    public SecretSealer sealer = new SecretSealer(ClusterKey.make(random).sealer(random));

    private final RootKeys roots =
            new RootKeys(List.of(new LocalRootKey(ClusterKey.make(random), random)), RootKeys.Origin.SINGLE_NODE);
    private final AtomicLong millis =
            new AtomicLong(Instant.parse("2027-03-09T23:50:00Z").toEpochMilli());
    private final InstantSource clock = () -> Instant.ofEpochMilli(millis.get());

    public final MemoryMetadata metadata = new MemoryMetadata(millis::get);

    public final List<AuditEvent> audited = new CopyOnWriteArrayList<>();

    /** The identity providers of the gateways that are made from now on. */
    public Sources sources = Sources.NONE;

    /** The addresses to which the gateways that are made from now on may connect. */
    public Outbound outbound = Outbound.DEFAULT;

    /** The settings of the gateways that are made from now on. */
    public S3Settings s3 = S3Settings.DEFAULT;

    /** The gateway that gets the requests. */
    public Gateway gateway;

    public MemoryGateways() {
        this(KnownVersions.OWN.newest());
    }

    public MemoryGateways(int clusterVersion) {
        metadata.upgradedTo(clusterVersion);
        gateway = newGateway();
    }

    public Gateway newGateway() {
        return newGateway(AuthSettings.DEFAULT);
    }

    Gateway newGateway(AuthSettings signatures) {

        return new Gateway(
                new Gateway.Settings(
                        s3,
                        signatures,
                        new ObjectWriter.Settings(INLINE_LIMIT, 1 << 20, "replica-1"),
                        Gateway.Encryption.DEFAULT,
                        Layer.EMPTY
                                .with(Switch.WEBSITE_HOSTS, List.of("{bucket}.site.test"))
                                .with(Switch.DELIVERY_HOSTS, List.of("{bucket}.cdn.test")),
                        Duration.ofMillis(200),
                        "test",
                        "",
                        CacheSettings.DEFAULT,
                        new ConsoleSettings(),
                        new LockSettings(),
                        Gateway.Patience.DEFAULT),
                new Gateway.Dependencies(
                        metadata,
                        _ -> Optional.empty(),
                        (_, _, _) -> {},
                        sealer,
                        roots,
                        BufferPool.ofCount(BufferPool.DEFAULT_BUFFER_BYTES, 8),
                        _ -> {},
                        audited::add,
                        Inspection.Local.ALONE,
                        AlarmDelivery.Settings.NONE,
                        outbound,
                        sources,
                        Optional::empty,
                        () -> true,
                        () -> "",
                        () -> ClusterMap.EMPTY,
                        Optional::empty,
                        RenewalDesk.NONE,
                        clock,
                        ThreadLocalRandom::current,
                        random));
    }

    public long now() {
        return millis.get();
    }

    public void pass(Duration time) {
        millis.addAndGet(time.toMillis());
    }

    /** Sets a switch at the level of a bucket, or of its account if a bucket cannot have it. */
    public <T> void set(String bucket, Switch<T> which, T value) throws RequestException {
        Bucket found = metadata.bucket(bucket);
        gateway.profiles()
                .change(
                        which.canBeSetAt(Level.BUCKET)
                                ? new Holder.OfBucket(found)
                                : new Holder.OfAccount(found.owner()),
                        layer -> layer.with(which, value));
    }

    /** A request without a signature. */
    public FakeExchange visit(String host, String method, String target, String... headers) {
        Headers all = new Headers.Builder()
                .add("Host", host)
                .addAll(Headers.of(headers))
                .build();
        FakeExchange exchange = new FakeExchange(method, target, all, new byte[0]);
        gateway.s3().handle(exchange);
        return exchange;
    }

    public Client newAccount(String name) {
        try {
            Account account = gateway.accounts().createAccount(name, "", "");
            AccountKeys.NewKey key = gateway.accounts().createKey(account.id(), "");
            return new Client(
                    account, new RequestSigner(key.accessKey(), Secret.of(key.secretKey()), "us-east-1", "s3"));
        } catch (RefusedException | RequestException e) {
            throw new AssertionError(e);
        }
    }

    public Client withKey(Account account, String accessKey, String secret) {
        return new Client(account, new RequestSigner(accessKey, Secret.of(secret), "us-east-1", "s3"));
    }

    /** A policy of statements in which single quotes stand for double ones. */
    public static String policy(String statements) {
        return ("{'Version':'2012-10-17','Statement':[" + statements + "]}").replace('\'', '"');
    }

    /** The root of an account. */
    public final class Client {
        public final Account account;
        private final RequestSigner signer;

        private Client(Account account, RequestSigner signer) {
            this.account = account;
            this.signer = signer;
        }

        /** The account as the client of another protocol. */
        public S3Client bridged() {
            Identity identity = new Identity.Signed(account, "bridged");
            ClientInfo peer = new ClientInfo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), null);
            return gateway.bridge().client(new S3Bridge.Sender(AuditEvent.Api.SFTP, peer, () -> identity));
        }

        /** The same account with a new key that a policy limits. */
        public Client limitedTo(String policy) throws RequestException {
            AccessKeys.Issued issued = gateway.identities()
                    .keys()
                    .create(Caller.GATEWAY, account.id(), "", new AccessKeys.Wanted("", "", "", "", policy, 0, true));
            return new Client(
                    account,
                    new RequestSigner(issued.key().accessKey(), Secret.of(issued.secret()), "us-east-1", "s3"));
        }

        public FakeExchange send(String method, String target, String body, String... headers) {
            FakeExchange exchange = signed(method, target, body, headers);
            gateway.s3().handle(exchange);
            return exchange;
        }

        /** Sends a request that must succeed. */
        public FakeExchange ok(String method, String target, String body, String... headers) {
            FakeExchange exchange = send(method, target, body, headers);
            assertThat(exchange.status()).as(exchange.text()).isBetween(200, 299);
            return exchange;
        }

        public FakeExchange admin(String method, String target) {
            FakeExchange exchange = signed(method, target, "");
            gateway.admin().handle(exchange);
            return exchange;
        }

        /** Sends a request to the admin API that must succeed, and lets the gateway's caches expire. */
        public JsonNode manage(String method, String route, Map<String, ?> document) {
            FakeExchange exchange = signed(
                    method,
                    "/v1/" + route,
                    document.isEmpty() ? "" : JsonMapper.shared().writeValueAsString(document));
            gateway.admin().handle(exchange);
            assertThat(exchange.status()).as(exchange.text()).isBetween(200, 299);
            pass(Duration.ofSeconds(2));
            return JsonMapper.shared().readTree(exchange.text());
        }

        /** A new user of the account that may do everything in S3. */
        public Client newUser(String name) {
            manage("POST", "accounts/-/users", Map.of("name", name));
            permit("users/" + name, "{'Effect':'Allow','Action':'s3:*','Resource':'*'}");
            JsonNode key = manage("POST", "keys", Map.of("account", "-", "user", name));
            return withKey(
                    account,
                    key.path("accessKey").asString(),
                    key.path("secretKey").asString());
        }

        /** Replaces the only policy of a holder such as {@code users/ann}. */
        public void permit(String holder, String statements) {
            manage("PUT", "accounts/-/" + holder + "/inline-policies/only", Map.of("document", policy(statements)));
        }

        /** Suspends the account or ends that, and lets the gateway's caches expire. */
        public void setEnabled(boolean enabled) {
            metadata.execute(new AccountCommand.SetAccountEnabled(account.id(), enabled));
            pass(Duration.ofSeconds(2));
        }

        public FakeExchange signed(String method, String target, String body, String... headers) {
            try {
                byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
                Headers.Builder plain =
                        new Headers.Builder().add("Host", "localhost").addAll(Headers.of(headers));
                if (bytes.length > 0) {
                    plain.add(
                            "Content-MD5",
                            Base64.getEncoder()
                                    .encodeToString(
                                            MessageDigest.getInstance("MD5").digest(bytes)));
                }
                String hash = HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
                Request request = Request.parse(method, target, plain.build(), null);
                return new FakeExchange(
                        method, target, signer.sign(request, hash, millis.get()).headers(), bytes);
            } catch (RequestException | NoSuchAlgorithmException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Override
    public void close() {
        metadata.close();
    }
}
