package io.coffer.gateway.api.keystone;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.TestIdentities;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Keystone's API over the real services and metadata in memory, with the users ann and bob in team-a, and another ann in team-b. */
final class KeystoneFixture implements AutoCloseable {
    static final String PASSWORD = "corréct \\\"horse";
    static final Account TEAM_A = account("000000000002", "team-a");
    static final Account TEAM_B = account("000000000003", "team-b");

    long nowMillis = 1_767_261_600_123L;
    final List<AuditEvent> events = new ArrayList<>();
    final List<Exchange> passedOn = new ArrayList<>();
    final MemoryMetadata group = new MemoryMetadata(() -> nowMillis).upgraded();
    final Identities identities;
    final User ann;
    final User bob;
    final User otherAnn;
    private final ExchangeHandler handler;

    KeystoneFixture(SwitchSource limits) {
        InstantSource clock = () -> Instant.ofEpochMilli(nowMillis);
        SecureRandom random = new SecureRandom();
        MetadataService metadata =
                new MetadataService(group, clock, ThreadLocalRandom::current, Duration.ofMillis(100));
        SecretSealer sealer = new SecretSealer(new Sealer(new byte[32], random));
        this.identities = TestIdentities.of(
                metadata,
                new ClusterCredentials(metadata, sealer, clock),
                sealer,
                limits,
                clock,
                random,
                TestShares.standard());
        this.handler = new KeystoneService(
                        new RequestIds(clock, ThreadLocalRandom::current), identities, (_, _) -> "", events::add, clock)
                .before(passedOn::add);
        group.given().account(TEAM_A);
        group.given().account(TEAM_B);
        this.ann = user(TEAM_A, "ann");
        this.bob = user(TEAM_A, "bob");
        this.otherAnn = user(TEAM_B, "ann");
    }

    private static Account account(String id, String name) {
        return new Account(new AccountId(id), id.substring(11).repeat(64), name, "", false, true, 0);
    }

    private User user(Account account, String name) {
        try {
            Entities entities = identities.entities();
            return entities.create(Caller.GATEWAY, new User(entities.newInfo(EntityKind.USER, account.id(), name)));
        } catch (RequestException e) {
            throw new AssertionError(e);
        }
    }

    /** Gives the user the password that {@link #PASSWORD} is in JSON. */
    void givePassword(User user, boolean resetRequired) throws RequestException {
        identities.passwords().set(Caller.GATEWAY, user, PASSWORD.replace("\\", ""), resetRequired);
    }

    /** A token without the cost of a password's hash. */
    String token(User user) throws RequestException {
        User stored = identities.entities().withId(User.class, user.id()).orElseThrow();
        return identities
                .sessions()
                .ofLogin(stored, Session.Terms.NONE, Duration.ofHours(1), SessionTokens.Use.BEARER)
                .token();
    }

    static String keysOf(String version, User user) {
        return "/" + version + "/users/" + UserIds.of(user.id()) + "/credentials/OS-EC2";
    }

    /** @param body JSON with single quotes for double ones */
    FakeExchange call(String method, String target, String body, String... headers) {
        Headers all = new Headers.Builder()
                .add("Host", "127.0.0.1:9001")
                .addAll(Headers.of(headers))
                .build();
        FakeExchange exchange =
                new FakeExchange(method, target, all, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)) {
                    @Override
                    public ClientInfo peer() {
                        return new ClientInfo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), null);
                    }
                };
        handler.handle(exchange);
        return exchange;
    }

    FakeExchange callWith(String token, String method, String target, String body) {
        return call(method, target, body, "x-auth-token", token);
    }

    static JsonNode json(FakeExchange answer) {
        return JsonMapper.shared().readTree(answer.text());
    }

    /** @param text JSON with single quotes for double ones */
    static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    @Override
    public void close() {
        group.close();
    }
}
