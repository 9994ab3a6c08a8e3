package io.coffer.gateway.api.minio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.FakeResources;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.TestIdentities;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The admin protocol over the real services and metadata in memory, and a client of it. In JSON, tests write ' for ". */
final class MinioFixture implements AutoCloseable {
    static final Account ROOT = new Account(new AccountId("000000000001"), "1".repeat(64), "root", "", true, true, 0);
    static final Account OTHER =
            new Account(new AccountId("000000000002"), "2".repeat(64), "other", "", false, true, 0);
    static final String READ =
            "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':['s3:GetObject'],'Resource':['arn:aws:s3:::photos/*']}]}";

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Map<String, BodyKey> BODY_KEYS = new ConcurrentHashMap<>();

    final long now = 1_767_261_600_000L;
    final List<AuditEvent> events = new ArrayList<>();
    final MemoryMetadata metadata = new MemoryMetadata(() -> now).upgraded();
    final Identities identities;
    final ServerInfo info;
    final Quotas quotas;
    final FakeResources resources = new FakeResources();
    final MinioAdmin.Dependencies dependencies;
    final MinioAdmin admin;
    final Client root = client("ROOT");
    final Client other = client("OTHER");

    MinioFixture() {
        InstantSource clock = () -> Instant.ofEpochMilli(now);
        MetadataService service =
                new MetadataService(metadata, clock, ThreadLocalRandom::current, Duration.ofMillis(200));
        SecretSealer sealer = new SecretSealer(new Sealer(new byte[32], RANDOM));
        this.identities = TestIdentities.of(
                service,
                new ClusterCredentials(service, sealer, clock),
                sealer,
                TestSwitches.of(),
                clock,
                RANDOM,
                TestShares.standard());
        Protections protections = new Protections(
                service, new ClusterMapCache(service, clock, () -> ClusterMap.EMPTY), "replica-3", Duration.ZERO);
        BucketService buckets = new BucketService(service, new BucketCache(service, clock));
        this.info = new ServerInfo(service, buckets, protections, "1.2.3", clock);
        this.quotas = new Quotas(service, buckets);
        this.dependencies = new MinioAdmin.Dependencies(
                new RequestIds(clock, ThreadLocalRandom::current),
                AuthSettings.DEFAULT.withRegions(List.of("eu-central-1")),
                identities,
                service,
                info,
                quotas,
                resources,
                events::add,
                clock,
                RANDOM);
        this.admin = new MinioAdmin(dependencies);
        try {
            AccountKeys keys = new AccountKeys(service, sealer, RANDOM);
            keys.ensureRootKey(metadata.given().account(ROOT).id(), "ROOT", "ROOT-secret");
            keys.ensureRootKey(metadata.given().account(OTHER).id(), "OTHER", "OTHER-secret");
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** The holder of a key whose secret is its id followed by {@code -secret}. */
    Client client(String accessKey) {
        return new Client(accessKey, accessKey + "-secret", "");
    }

    User stored(String name) throws RequestException {
        return identities.entities().require(User.class, ROOT.id(), name);
    }

    static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    static String policy(String effect, String action) {
        return "{'Version':'2012-10-17','Statement':[{'Effect':'%s','Action':['admin:%s']}]}".formatted(effect, action);
    }

    /** Sends calls, which are written as the method, a space, and what follows the version in the path. */
    final class Client {
        private final String accessKey;
        private final String secret;
        private final String token;

        /** @param accessKey empty to send calls without a signature */
        Client(String accessKey, String secret, String token) {
            this.accessKey = accessKey;
            this.secret = secret;
            this.token = token;
        }

        Reply call(String call) {
            return call(call, "");
        }

        Reply call(String call, String body) {
            return send(call, body.replace('\'', '"').getBytes(UTF_8));
        }

        Reply sealed(String call, String body) {
            return send(call, seal(body));
        }

        byte[] seal(String body) {
            return bodyKey().seal(body.replace('\'', '"').getBytes(UTF_8), RANDOM);
        }

        private BodyKey bodyKey() {
            return BODY_KEYS.computeIfAbsent(secret, _ -> BodyKey.create(BodyKey.Algorithm.PBKDF2_AES, secret, RANDOM));
        }

        Reply send(String call, byte[] body) {
            FakeExchange exchange = exchange(call, body);
            admin.handle(exchange);
            return new Reply(exchange, secret);
        }

        FakeExchange exchange(String call, byte[] body) {
            String[] parts = call.split(" ", 2);
            String target = parts[1].startsWith("/") ? parts[1] : "/minio/admin/v3/" + parts[1];
            Headers headers = token.isEmpty()
                    ? Headers.of("Host", "localhost:9000")
                    : Headers.of("Host", "localhost:9000", "X-Amz-Security-Token", token);
            if (!accessKey.isEmpty()) {
                try {
                    headers = new RequestSigner(accessKey, Secret.of(secret), "", "s3")
                            .sign(Request.parse(parts[0], target, headers, null), RequestSigner.UNSIGNED_PAYLOAD, now)
                            .headers();
                } catch (RequestException e) {
                    throw new AssertionError(e);
                }
            }
            return new FakeExchange(parts[0], target, headers, body) {
                @Override
                public ClientInfo peer() {
                    return new ClientInfo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), null);
                }
            };
        }

        Client addUser(String name, String... policies) {
            sealed("PUT add-user?accessKey=" + name, "{'secretKey':'" + name + "-secret','status':'enabled'}")
                    .ok();
            if (policies.length > 0) {
                call("PUT set-user-or-group-policy?isGroup=false&userOrGroup=" + name + "&policyName="
                                + String.join(",", policies))
                        .ok();
            }
            return client(name);
        }

        /** @param more further fields, each with a comma before it */
        Client addKey(String user, String id, String more) {
            sealed(
                            "PUT add-service-account",
                            "{'targetUser':'%s','accessKey':'%s','secretKey':'%s-secret'%s}"
                                    .formatted(user, id, id, more))
                    .ok();
            return client(id);
        }

        /** Whether its key signs. */
        boolean works() {
            Reply reply = call("GET groups");
            return reply.status() == 200 || reply.code().equals("AccessDenied");
        }
    }

    record Reply(FakeExchange exchange, String secret) {
        int status() {
            return exchange.status();
        }

        Reply ok() {
            assertThat(status()).as(exchange.text()).isEqualTo(200);
            return this;
        }

        void noContent() {
            assertThat(status()).as(exchange.text()).isEqualTo(204);
        }

        JsonNode json() {
            return JsonMapper.shared().readTree(ok().exchange.text());
        }

        JsonNode unsealed() {
            byte[] sealed = ok().exchange.bytes();
            return JsonMapper.shared()
                    .readTree(BodyKey.of(sealed, secret)
                            .orElseThrow()
                            .open(sealed)
                            .orElseThrow());
        }

        String code() {
            return JsonMapper.shared().readTree(exchange.text()).path("Code").asString();
        }

        /** Returns the message. */
        String refused(int status, String code) {
            assertThat(status()).as(exchange.text()).isEqualTo(status);
            JsonNode error = JsonMapper.shared().readTree(exchange.text());
            assertThat(code()).isEqualTo(code);
            assertThat(error.path("RequestId").asString())
                    .isEqualTo(exchange.headers().first("x-amz-request-id"));
            assertThat(exchange.text()).doesNotContain("-secret");
            return error.path("Message").asString();
        }

        void denied() {
            assertThat(refused(403, "AccessDenied")).isEqualTo("Access Denied.");
        }
    }

    @Override
    public void close() {
        metadata.close();
    }
}
