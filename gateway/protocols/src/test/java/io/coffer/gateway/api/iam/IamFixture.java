package io.coffer.gateway.api.iam;

import static io.coffer.gateway.api.iam.query.QueryClient.first;
import static io.coffer.gateway.api.iam.query.QueryClient.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.auth.AccountBlocks;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.auth.StoredFacts;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.Sessions;
import io.coffer.gateway.access.identity.TestIdentities;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.api.iam.query.QueryApi;
import io.coffer.gateway.api.iam.query.QueryClient;
import io.coffer.gateway.api.iam.query.QueryClient.Key;
import io.coffer.gateway.api.iam.query.QueryService;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectLookup;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;

/** IAM over a system group in memory, with two accounts that have a root key each. */
abstract class IamFixture {
    static final AccountId ACCOUNT = new AccountId("000000000002");
    static final String ARN = "arn:aws:iam::" + ACCOUNT + ":";
    static final String BUILT_IN = "arn:aws:iam::aws:policy/";
    static final String DENIED = "403 AccessDenied";
    static final String MISSING = "404 NoSuchEntity";
    static final String EVERYTHING = policy(allow("*", "*"));
    static final String TRUST =
            policy("{\"Effect\":\"Allow\",\"Action\":\"sts:AssumeRole\",\"Principal\":{\"AWS\":\"" + ARN + "root\"}}");

    long now = 1_767_261_600_000L;

    @AutoClose
    final MemoryMetadata group = new MemoryMetadata(() -> now).upgraded();

    final List<AuditEvent> events = new ArrayList<>();
    final Identities identities;
    final QueryApi api;
    final Key root;
    final Key otherRoot;
    private final QueryClient client;
    private final ClusterCredentials credentials;

    IamFixture() {
        InstantSource clock = () -> Instant.ofEpochMilli(now);
        SecureRandom random = new SecureRandom();
        MetadataService metadata =
                new MetadataService(group, clock, ThreadLocalRandom::current, Duration.ofMillis(100));
        SecretSealer sealer = new SecretSealer(new Sealer(new byte[32], random));
        credentials = new ClusterCredentials(metadata, sealer, clock);
        identities = TestIdentities.of(
                metadata, credentials, sealer, TestSwitches.of(), clock, random, TestShares.standard());
        ResourceFacts facts = new StoredFacts(
                metadata,
                new ObjectLookup(metadata),
                new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                new AccountBlocks(metadata, clock),
                new KeyStore(metadata, RootKeys.NONE, "us-east-1", clock, random),
                TestSwitches.of());
        api = IamActions.of(identities, new OwnBucketPolicies(new BucketCache(metadata, clock), facts));
        QueryService service = new QueryService(
                new QueryService.Dependencies(
                        new RequestIds(clock, ThreadLocalRandom::current),
                        new Authenticator(AuthSettings.DEFAULT.ofAdmin(QueryService.SIGNING_SERVICES), credentials),
                        events::add,
                        clock,
                        identities.shares()),
                List.of(api));
        client = new QueryClient(service.before(exchange -> {}), clock, "iam");
        root = account(ACCOUNT, "team");
        otherRoot = account(new AccountId("000000000003"), "other");
    }

    private Key account(AccountId id, String name) {
        group.given().account(new Account(id, id.value().substring(11).repeat(64), name, "", false, true, 0));
        return key(id, "", "");
    }

    /** @param policy the key's own; empty for none */
    Key key(AccountId account, String user, String policy) {
        try {
            AccessKeys.Issued issued = identities
                    .keys()
                    .create(Caller.GATEWAY, account, user, new AccessKeys.Wanted("", "", "", "", policy, 0, true));
            return new Key(issued.key().accessKey(), issued.secret());
        } catch (RequestException e) {
            throw new AssertionError(e);
        }
    }

    static String policy(String... statements) {
        return "{\"Version\":\"2012-10-17\",\"Statement\":[" + String.join(",", statements) + "]}";
    }

    static String allow(String action, String resource) {
        return "{\"Effect\":\"Allow\",\"Action\":\"" + action + "\",\"Resource\":\"" + resource + "\"}";
    }

    static String deny(String action, String resource) {
        return allow(action, resource).replace("Allow", "Deny");
    }

    static String when(String statement, String operator, String key, String value) {
        return statement.substring(0, statement.length() - 1)
                + ",\"Condition\":{\"%s\":{\"%s\":\"%s\"}}}".formatted(operator, key, value);
    }

    FakeExchange call(@Nullable Key key, String action, String... parameters) {
        return client.call(key, action, parameters);
    }

    String tried(@Nullable Key key, String action, String... parameters) {
        return outcome(call(key, action, parameters));
    }

    /** A call of the account's root that must succeed. */
    FakeExchange ok(String action, String... parameters) {
        FakeExchange answer = call(root, action, parameters);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer;
    }

    /** Makes a user with a key, and with an inline policy if there are statements. */
    Key user(String name, String... statements) {
        ok("CreateUser", "UserName", name);
        if (statements.length > 0) {
            grant("User", name, statements);
        }
        FakeExchange key = ok("CreateAccessKey", "UserName", name);
        return new Key(first(key, "AccessKeyId"), first(key, "SecretAccessKey"));
    }

    void grant(String noun, String name, String... statements) {
        ok("Put" + noun + "Policy", noun + "Name", name, "PolicyName", "own", "PolicyDocument", policy(statements));
    }

    /** Makes a role without policies, and a session of it. */
    Key roleSession(String name) throws RequestException {
        ok("CreateRole", "RoleName", name, "AssumeRolePolicyDocument", TRUST);
        Role role = identities.entities().require(Role.class, ACCOUNT, name);
        Session.Terms terms = new Session.Terms("session", "", List.of(), Map.of(), Map.of());
        return keyOf(
                identities.sessions().ofRole(role, identity(root).standing().lineage(), terms, Duration.ofHours(1)));
    }

    /** A session as GetSessionToken gives it. */
    Key session(Key key) throws RequestException {
        return keyOf(identities.sessions().ofKey(identity(key), Session.Terms.NONE, Duration.ofHours(1)));
    }

    private Identity.Signed identity(Key key) throws RequestException {
        return credentials.find(key.id()).orElseThrow().identity();
    }

    private static Key keyOf(Sessions.Issued issued) {
        return new Key(issued.session().accessKey(), issued.session().secret(), issued.token());
    }
}
