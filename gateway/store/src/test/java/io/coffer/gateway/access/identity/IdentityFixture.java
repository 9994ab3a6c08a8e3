package io.coffer.gateway.access.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/** Two gateways over one system group in memory, with a root account, and the account {@code lab} in the tenant {@code campus}. */
abstract class IdentityFixture {
    static final String READ =
            "{\"Version\":\"2012-10-17\",\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"s3:GetObject\",\"Resource\":\"*\"}}";
    static final String TRUST =
            "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"sts:AssumeRole\",\"Principal\":{\"AWS\":\"*\"}}}";
    static final ClientInfo PEER = new ClientInfo(new InetSocketAddress("127.0.0.1", 1), null);
    static final Caller OPERATOR = Caller.GATEWAY;

    long now = 1_700_000_000_000L;

    @AutoClose
    final MemoryMetadata group = new MemoryMetadata(() -> this.now).upgradedTo(clusterVersion());

    final InstantSource clock = () -> Instant.ofEpochMilli(now);
    final SecretSealer sealer =
            new SecretSealer(ClusterKey.make(new SecureRandom()).sealer(new SecureRandom()));
    final Identities here = gateway(TestSwitches.of());
    final Identities there = gateway(TestSwitches.of());
    final Account root =
            group.given().account(new Account(new AccountId("000000000001"), "r", "root", "", true, true, 0));
    final Account lab = group.given()
            .account(new Account(new AccountId("000000000002"), "l", "lab", "", false, true, 0))
            .withTenant("campus");

    @BeforeEach
    void createTenant() throws RequestException {
        here.tenants().create("Campus", "");
        here.tenants().move(lab.id(), "campus");
    }

    int clusterVersion() {
        return KnownVersions.RELEASE_0_6;
    }

    final Identities gateway(SwitchSource limits) {
        MetadataService metadata = new MetadataService(group, clock, Random::new, Duration.ofMillis(50));
        return TestIdentities.of(
                metadata,
                new ClusterCredentials(metadata, sealer, clock),
                sealer,
                limits,
                clock,
                new SecureRandom(),
                TestShares.standard());
    }

    User user(Account account, String name, String... builtIn) throws RequestException {
        Permissions permissions = Permissions.NONE.withAttached(Stream.of(builtIn)
                .map(policy -> ManagedPolicy.BUILT_IN + policy)
                .toList());
        return here.entities()
                .create(
                        OPERATOR,
                        new User(here.entities().newInfo(EntityKind.USER, account.id(), name))
                                .withPermissions(permissions));
    }

    Role role(String name) throws RequestException {
        return here.entities()
                .create(
                        OPERATOR,
                        new Role(here.entities().newInfo(EntityKind.ROLE, lab.id(), name), TRUST)
                                .withPermissions(Permissions.NONE.withInline("read", READ)));
    }

    AccessKeys.Issued key(User user) throws RequestException {
        return here.keys().create(OPERATOR, user.account(), user.id(), AccessKeys.Wanted.PLAIN);
    }

    AccessKeys.Issued rootKey(Account account) throws RequestException {
        return here.keys().create(OPERATOR, account.id(), "", AccessKeys.Wanted.PLAIN);
    }

    static AccessKeys.Wanted limited(String policy, long expiresMillis) {
        return new AccessKeys.Wanted("", "", "", "", policy, expiresMillis, true);
    }

    Identity.Signed sign(Identities gateway, AccessKeys.Issued key) throws RequestException {
        return sign(gateway, key.key().accessKey(), key.secret(), "");
    }

    Identity.Signed sign(Identities gateway, Sessions.Issued issued) throws RequestException {
        return sign(gateway, issued.session().accessKey(), issued.session().secret(), issued.token());
    }

    /** Signs a request with this key, and returns the identity that the gateway authenticates. */
    Identity.Signed sign(Identities gateway, String accessKey, String secret, String token) throws RequestException {
        Request request =
                Request.parse("GET", "/", Headers.of("host", "localhost", "x-amz-security-token", token), null);
        Headers signed = new RequestSigner(accessKey, Secret.of(secret), "us-east-1", "s3")
                .sign(request, RequestSigner.UNSIGNED_PAYLOAD, now)
                .headers();
        return (Identity.Signed) new Authenticator(AuthSettings.DEFAULT, gateway.credentials())
                .authenticate(request.withHeaders(signed), now)
                .identity();
    }

    Caller caller(AccessKeys.Issued key) throws RequestException {
        return Caller.of(sign(here, key), PEER, now);
    }

    static boolean may(Identity.Signed who, String action) {
        return Evaluator.evaluate(who.principal(), who.rights(), action, "arn:aws:s3:::b/k", Map.of())
                .isAllowed();
    }

    static void assertRefused(RequestError error, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RequestException.class,
                        e -> assertThat(e.error()).as(e.getMessage()).isEqualTo(error));
    }
}
