package io.coffer.gateway.api.iam.sts;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.federation.DirectorySettings;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.federation.FederationSettings;
import io.coffer.gateway.access.federation.KeystoneSettings;
import io.coffer.gateway.access.federation.ProviderSettings;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.TestIdentities;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.api.iam.query.QueryClient;
import io.coffer.gateway.api.iam.query.QueryClient.Key;
import io.coffer.gateway.api.iam.query.QueryService;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.IpRange;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** STS over the real services and metadata in memory. Connections to 127.9.0.0/16 are forbidden, and tenants may name 127.0.0.1 only. */
public final class StsFixture implements AutoCloseable {
    public static final Account STAFF = account("000000000002", "staff");
    public static final Account OTHER = account("000000000003", "other");
    public static final String READ_ONLY = "arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess";

    public final List<AuditEvent> events = new CopyOnWriteArrayList<>();
    public final InstantSource clock = () -> this.now;
    public final Identities identities;
    public final Entities entities;

    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final MemoryMetadata group = new MemoryMetadata(() -> now.toEpochMilli()).upgraded();
    private Federation federation;
    private QueryClient client;

    public StsFixture() throws IOException {
        SecureRandom random = new SecureRandom();
        MetadataService metadata =
                new MetadataService(group, clock, ThreadLocalRandom::current, Duration.ofSeconds(30));
        SecretSealer sealer = new SecretSealer(new Sealer(new byte[32], random));
        this.identities = TestIdentities.of(
                metadata,
                new ClusterCredentials(metadata, sealer, clock),
                sealer,
                TestSwitches.of(),
                clock,
                random,
                TestShares.standard());
        this.entities = identities.entities();
        group.given().account(STAFF);
        group.given().account(OTHER);
        configure(new DirectorySettings(), List.of());
    }

    private static Account account(String id, String name) {
        return new Account(new AccountId(id), id.substring(11).repeat(64), name, "", false, true, 0);
    }

    public void configure(DirectorySettings ldap, List<ProviderSettings> providers) throws IOException {
        FederationSettings settings = new FederationSettings(
                ldap, providers, new FederationSettings.Certificates(), new KeystoneSettings(), "");
        Outbound outbound = Outbound.of(
                List.of(IpRange.parse("127.9.0.0/16").orElseThrow()),
                List.of(IpRange.parse("127.0.0.1").orElseThrow()));
        federation = new Federation(Sources.load(settings, _ -> new byte[0]), outbound, identities, events::add, clock);
        QueryService service = new QueryService(
                new QueryService.Dependencies(
                        new RequestIds(clock, ThreadLocalRandom::current),
                        new Authenticator(
                                AuthSettings.DEFAULT.ofAdmin(QueryService.SIGNING_SERVICES), identities.credentials()),
                        events::add,
                        clock,
                        identities.shares()),
                List.of(StsActions.api(identities, federation)));
        client = new QueryClient(service.before(_ -> {}), clock, "sts");
    }

    QueryClient client() {
        return client;
    }

    public Federation federation() {
        return federation;
    }

    public void pass(Duration time) {
        now = now.plus(time);
    }

    /** A policy of one statement, whose members are written with single quotes. */
    public static String policy(String statement) {
        return ("{'Version':'2012-10-17','Statement':[{" + statement + "}]}").replace('\'', '"');
    }

    public static String policy(String effect, String action) {
        return policy("'Effect':'" + effect + "','Action':'" + action + "','Resource':'*'");
    }

    public static Permissions allowing(String... actions) {
        Permissions permissions = Permissions.NONE;
        for (int i = 0; i < actions.length; i++) {
            permissions = permissions.withInline("allow" + i, policy("Allow", actions[i]));
        }
        return permissions;
    }

    public User user(Account account, String name, Permissions permissions) throws RequestException {
        return entities.create(
                Caller.GATEWAY,
                new User(entities.newInfo(EntityKind.USER, account.id(), name)).withPermissions(permissions));
    }

    /** A role that may read objects. */
    Role role(Account account, String name, String trust) throws RequestException {
        Role role = new Role(entities.newInfo(EntityKind.ROLE, account.id(), name), policy(trust));
        return entities.create(Caller.GATEWAY, role.withPermissions(allowing("s3:GetObject", "sts:AssumeRole")));
    }

    public Key key(User user) throws RequestException {
        AccessKeys.Issued issued =
                identities.keys().create(Caller.GATEWAY, user.account(), user.id(), AccessKeys.Wanted.PLAIN);
        return new Key(issued.key().accessKey(), issued.secret());
    }

    public FakeExchange call(@Nullable Key key, String action, String... parameters) {
        return client.call(key, action, parameters);
    }

    /** The temporary key in an answer. */
    public static Key session(FakeExchange answer) {
        return new Key(
                QueryClient.first(answer, "AccessKeyId"),
                QueryClient.first(answer, "SecretAccessKey"),
                QueryClient.first(answer, "SessionToken"));
    }

    /** Whether a key still signs. */
    public boolean works(Key key) {
        return call(key, "GetCallerIdentity").status() == 200;
    }

    /** Whether a session may do this to the object {@code bucket/key}. */
    public boolean may(Key session, String action) throws RequestException {
        Identity.Signed who = identities
                .credentials()
                .findSession(session.token(), SessionTokens.Use.SIGNED)
                .orElseThrow()
                .identity();
        return Evaluator.evaluate(who.principal(), who.rights(), action, "arn:aws:s3:::bucket/key", Map.of())
                .isAllowed();
    }

    /**
     * Checks the answer to the last call and its record in the audit log.
     *
     * @param outcome such as {@code 403 AccessDenied}
     */
    public void assertRefused(FakeExchange answer, String outcome, String why) {
        assertThat(QueryClient.outcome(answer)).as(answer.text()).isEqualTo(outcome);
        assertThat(events.getLast().outcome()).isEqualTo(AuditEvent.Outcome.REFUSED);
        assertThat(events.getLast().why()).contains(why);
    }

    @Override
    public void close() {
        group.close();
    }
}
