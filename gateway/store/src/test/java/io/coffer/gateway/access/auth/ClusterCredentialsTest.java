package io.coffer.gateway.access.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.TestIdentities;
import io.coffer.gateway.access.share.FullQueues;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterCredentialsTest {
    private final SecretSealer sealer = sealer();

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> 0).upgraded();

    private long now = 1_000_000;
    private final ClusterCredentials credentials = credentials(sealer);

    /** With a key of its own. */
    private static SecretSealer sealer() {
        SecureRandom random = new SecureRandom();
        return new SecretSealer(ClusterKey.make(random).sealer(random));
    }

    private ClusterCredentials credentials(SecretSealer opener) {
        return new ClusterCredentials(metadata(), opener, clock());
    }

    private InstantSource clock() {
        return () -> Instant.ofEpochMilli(now);
    }

    private MetadataService metadata() {
        return new MetadataService(group, clock(), Random::new, Duration.ofSeconds(1));
    }

    @BeforeEach
    void createKey() {
        group.given().account(AuthFixture.ACCOUNT);
        group.execute(new AccountCommand.CreateAccessKey(
                "A", AuthFixture.ACCOUNT.id(), sealer.seal("A", Secret.of("sesame")), ""));
    }

    @Test
    void aKeyIsUnsealedAndRemembered() throws Exception {
        for (int i = 0; i < 10; i++) {
            Credential credential = credentials.find("A").orElseThrow();
            assertThat(credential.secret().is("sesame")).isTrue();
            assertThat(credential.account()).isEqualTo(AuthFixture.ACCOUNT);
        }
        assertThat(group.calls()).hasSize(1);
    }

    @Test
    void aKeyIsLoadedInATurnAndARememberedOneNeedsNone() throws Exception {
        try (AutoCloseable _ = FullQueues.fill(credentials.loads, new Party("A", ""))) {
            assertThatThrownBy(() -> credentials.find("A"))
                    .isInstanceOfSatisfying(
                            RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SLOW_DOWN));
            assertThat(group.calls()).isEmpty();
        }
        assertThat(credentials.find("A")).isPresent();
        assertThat(credentials.loads.metrics().value("coffer.admission.running"))
                .isZero();
        try (AutoCloseable _ = FullQueues.fill(credentials.loads, new Party("A", ""))) {
            assertThat(credentials.find("A")).isPresent();
        }
    }

    @Test
    void onlyLongPoliciesAreParsedInATurnOfTheirAccount() throws Exception {
        Identities identities = TestIdentities.of(
                metadata(), credentials, sealer, TestSwitches.of(), clock(), new SecureRandom(), TestShares.standard());
        String policy = "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"*\",\"Resource\":\"arn:aws:s3:::%s\"}}"
                .formatted("b".repeat(18_000));
        Entities entities = identities.entities();
        List<String> attached = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            attached.add(entities.create(
                            Caller.GATEWAY,
                            new ManagedPolicy(
                                    entities.newInfo(EntityKind.POLICY, AuthFixture.ACCOUNT.id(), "p" + i), policy))
                    .id());
        }
        User user = entities.create(
                Caller.GATEWAY,
                new User(entities.newInfo(EntityKind.USER, AuthFixture.ACCOUNT.id(), "u"))
                        .withPermissions(Permissions.NONE.withAttached(attached)));
        String key = identities
                .keys()
                .create(Caller.GATEWAY, user.account(), user.id(), AccessKeys.Wanted.PLAIN)
                .key()
                .accessKey();

        try (AutoCloseable _ = FullQueues.fill(credentials.loader.parses, Party.of(AuthFixture.ACCOUNT))) {
            assertThatThrownBy(() -> credentials.find(key))
                    .isInstanceOfSatisfying(
                            RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SLOW_DOWN));
            assertThat(credentials.find("A")).isPresent();
        }
    }

    @Test
    void anUnknownKeyIsRememberedToo() throws Exception {
        assertThat(credentials.find("B")).isEmpty();
        assertThat(credentials.find("B")).isEmpty();
        assertThat(group.calls()).hasSize(1);
    }

    @Test
    void aDisabledKeyIsNoticedInLessThanTwoSeconds() throws Exception {
        assertThat(credentials.find("A").orElseThrow().enabled()).isTrue();
        group.execute(new AccountCommand.SetAccessKeyEnabled("A", false));
        now += ClusterCredentials.MAX_AGE_MILLIS;
        assertThat(credentials.find("A").orElseThrow().enabled()).isFalse();
        assertThat(ClusterCredentials.MAX_AGE_MILLIS).isLessThan(2000);
    }

    /** The watch keeps a key in the cache for longer than a lookup does. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeOfAWatchedKeyAppliesWithinTwoSecondsEvenIfTheWatchStops(boolean watchGoesOn) throws Exception {
        for (boolean enabled : new boolean[] {false, true}) {
            useFor(4000, true);
            group.execute(new AccountCommand.SetAccessKeyEnabled("A", enabled));
            useFor(2000, watchGoesOn);
            assertThat(credentials.find("A").orElseThrow().enabled()).isEqualTo(enabled);
        }
    }

    private void useFor(long millis, boolean watched) throws Exception {
        long step = ClusterCredentials.WATCH_EVERY.toMillis();
        for (long passed = step; passed <= millis; passed += step) {
            now += step;
            if (watched) {
                credentials.follow();
            }
            credentials.find("A");
        }
    }

    @Test
    void aClockThatWasSetBackDoesntKeepAKeyAlive() throws Exception {
        credentials.find("A");
        group.execute(new AccountCommand.SetAccessKeyEnabled("A", false));
        now -= 3_600_000;
        assertThat(credentials.find("A").orElseThrow().enabled()).isFalse();
    }

    @Test
    void strangersDontGrowTheMemoryWithoutBound() throws Exception {
        for (int i = 0; i <= ClusterCredentials.MAX_REMEMBERED; i++) {
            credentials.find("stranger" + i);
        }
        int asked = group.calls().size();
        credentials.find("stranger0");
        assertThat(group.calls()).as("the first was forgotten").hasSize(asked + 1);
    }

    @Test
    void aSecretOfAnotherClusterIsAFaultAndNotAnUnknownKey() {
        ClusterCredentials foreign = credentials(sealer());
        assertThatThrownBy(() -> foreign.find("A"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("access key A");
    }
}
