package io.coffer.gateway.feature.replication.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.access.factor.Device;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.gateway.access.factor.VirtualDevices;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.access.safeguard.Weakenings;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.remote.RemoteException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class PairedSafeguardsTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final SafeguardRule STRICT = new SafeguardRule(true, true, true, DAY);
    private static final String DENY = "{\"Statement\":{\"Effect\":\"Deny\",\"Action\":\"*\",\"Resource\":\"*\"}}";

    @AutoClose
    private final PairSite a = new PairSite(1);

    @AutoClose
    private final PairSite b = new PairSite(2);

    /** Alice is an operator, and Bob is not. The site b wins concurrent edits. */
    private void pair() throws Exception {
        a.put(new Group(a.info(a.root, EntityKind.GROUP, "staff", "staff"), Permissions.NONE, true));
        a.put(a.addUser(a.root, "alice")
                .withOperator(OperatorRole.FULL)
                .join(group(a, "staff").id()));
        a.addKey(a.user("alice"), "ALICE", "secret");
        a.addUser(a.root, "bob");
        b.pairWith(a, "first");
        a.settle();
    }

    private void pairHardened() throws Exception {
        pair();
        set(a, STRICT);
        assertEqual();
    }

    private static Group group(PairSite site, String name) {
        return (Group) site.entity(EntityKind.GROUP.idPrefix() + name);
    }

    private static void deny(PairSite site, String group) {
        site.put(group(site, group).withPermissions(new Permissions(Map.of("all", DENY), List.of(), "")));
    }

    private static void set(PairSite site, SafeguardRule rule) throws Exception {
        site.safeguards.replace(site.safeguards.rule(), rule, "test");
    }

    private static void promote(PairSite site, String user) {
        site.put(site.user(user).withOperator(OperatorRole.FULL));
    }

    private static void setPassword(PairSite site, String user, String hash) {
        site.put(site.user(user).withPassword(new Password(hash, 1, false, 0, 0, 0)));
    }

    private static void change(PairSite site, String key, UnaryOperator<AccessKey> change) {
        site.execute(new IdentityCommand.ReplaceAccessKey(site.key(key), change.apply(site.key(key)), 0, 0));
    }

    private static void window(PairSite site, long millis) throws Exception {
        new RecoveryWindows(site.metadata, site.buckets)
                .change(new WindowCommand.SetWindow(site.bucket("photos").id(), millis));
    }

    private static TotpSecret enrol(PairSite site, String holder, String... recovery) throws Exception {
        Device device = site.devices
                .create(VirtualDevices.serial(site.root, "/", "phone"))
                .enabledAt(site.now)
                .withRecovery(Stream.of(recovery).map(Devices::hash).toList());
        site.devices.replace(holder, site.devices.active(holder).orElse(null), device);
        return site.devices.seed(device);
    }

    /** Leaves out the announcement of the approvals themselves. */
    private static List<Act> alarms(PairSite site) throws Exception {
        return site.safeguards.weakenings().all().stream()
                .filter(one -> !one.subject().startsWith("approvals are now on"))
                .map(Weakenings.Weakening::act)
                .toList();
    }

    private void assertEqual() throws Exception {
        a.settle();
        for (PairSite site : List.of(a, b)) {
            assertThat(site.problems()).isEmpty();
            assertThat(site.differences()).isEmpty();
        }
    }

    @Test
    void theRuleFollowsTheOperatorsThatWereMadeBeforeIt() throws Exception {
        pair();
        promote(a, "bob");
        enrol(a, a.user("bob").id());
        set(a, STRICT);
        assertEqual();
        assertThat(b.safeguards.rule()).isEqualTo(STRICT);
        assertThat(alarms(b)).isEmpty();
        assertThat(b.values().read("pair-safeguards"))
                .isEqualTo("{\"alarms\":true,\"secondFactor\":true,\"approvals\":true,\"waitMillis\":86400000}");
    }

    @Test
    void changesUnderTheRuleFollowWithAnAlarmEvenJustAfterItsArrival() throws Exception {
        pair();
        set(a, STRICT);
        a.send();
        b.addKey(b.user("bob"), "BOB", "secret");
        promote(b, "bob");
        assertEqual();
        assertThat(alarms(a)).contains(Act.CHANGE_OPERATOR).doesNotContain(Act.CHANGE_SAFEGUARDS);

        set(b, SafeguardRule.OFF);
        assertEqual();
        assertThat(a.safeguards.rule()).isEqualTo(SafeguardRule.OFF);
        assertThat(alarms(a)).containsOnlyOnce(Act.CHANGE_SAFEGUARDS);

        set(a, STRICT);
        b.addKey(b.user("bob"), "LATE", "secret");
        a.settle();
        assertThat(a.key("LATE")).isNull();
    }

    @Test
    void ofConcurrentRulesTheStricterPartsWin() throws Exception {
        pair();
        set(a, new SafeguardRule(true, false, true, DAY));
        set(b, new SafeguardRule(true, true, false, 3 * DAY));
        assertEqual();
        assertThat(a.safeguards.rule()).isEqualTo(STRICT);

        set(a, new SafeguardRule(true, true, true, 2 * DAY));
        set(b, SafeguardRule.OFF);
        b.send();
        assertEqual();
        assertThat(b.safeguards.rule()).isEqualTo(new SafeguardRule(true, true, true, 2 * DAY));
    }

    @Test
    void aRebuiltSiteGetsTheRuleAndTheOperators() throws Exception {
        pair();
        enrol(a, a.root.value());
        set(a, STRICT);
        try (PairSite fresh = new PairSite(3)) {
            fresh.pairWith(a, "second");
            fresh.settle();
            assertThat(fresh.differences()).isEmpty();
            assertThat(fresh.safeguards.rule()).isEqualTo(STRICT);
            assertThat(fresh.devices.active(fresh.root.value()).orElseThrow().serial())
                    .contains(fresh.root.value());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"role", "password", "key", "root key", "key deletion", "device", "group", "provider", "window"})
    void aChangeFromBeforeTheRuleStaysRefusedAfterItsArrival(String change) throws Exception {
        pair();
        a.addBucket(a.root, "photos");
        window(a, DAY);
        a.settle();
        set(a, STRICT);
        switch (change) {
            case "role" -> promote(b, "bob");
            case "password" -> setPassword(b, "alice", "other");
            case "key" -> b.addKey(b.user("alice"), "SECOND", "secret");
            case "root key" -> b.accounts.createKey(b.root, "");
            case "key deletion" -> change(b, "ALICE", _ -> null);
            case "device" -> enrol(b, b.root.value());
            case "group" -> deny(b, "staff");
            case "provider" ->
                b.put(new OpenIdProvider(
                        b.info(b.root, EntityKind.PROVIDER, "id", "id.example.com"),
                        "https://id.example.com",
                        List.of(),
                        List.of()));
            default -> window(b, 0);
        }
        b.addUser(b.root, "ordinary");
        a.settle();
        b.restart();
        a.settle();

        assertThat(b.safeguards.rule()).isEqualTo(STRICT);
        assertThat(b.problems()).singleElement().asString().contains("changed without them");
        assertThat(a.differences()).hasSize(1);
        assertThat(a.user("ordinary")).isNotNull();
    }

    @Test
    void aSiteIsNotTrustedUntilAllThatItsOwnOperatorsDidIsUndone() throws Exception {
        pair();
        set(a, STRICT);
        promote(b, "bob");
        a.settle();
        b.addKey(b.user("alice"), "SECOND", "secret");
        b.put(b.user("bob").withOperator(OperatorRole.NONE));
        set(b, SafeguardRule.OFF);
        a.settle();
        assertThat(a.safeguards.rule()).isEqualTo(STRICT);
        set(b, STRICT);
        a.settle();
        assertThat(a.key("SECOND")).isNull();

        change(b, "SECOND", _ -> null);
        assertEqual();
        promote(b, "bob");
        assertEqual();
    }

    @Test
    void aSiteThatWasRestoredFromBeforeTheRuleChangesNoOperator() throws Exception {
        pair();
        int backup = b.group.calls().size();
        set(a, STRICT);
        a.settle();
        try (PairSite restored = b.restored(2, backup)) {
            promote(restored, "bob");
            restored.pairWith(a, "first");
            a.settle();
            assertThat(restored.safeguards.rule()).isEqualTo(STRICT);
            assertThat(restored.problems()).hasSize(1);
            assertThat(a.user("bob").operator()).isEqualTo(OperatorRole.NONE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "key", "device"})
    void credentialsOfAnOrdinaryUserDoNotMergeWithItsPromotion(String change) throws Exception {
        pairHardened();
        promote(a, "bob");
        String bob = b.user("bob").id();
        switch (change) {
            case "password" -> setPassword(b, "bob", "other");
            case "key" -> b.addKey(b.user("bob"), "BOB", "secret");
            default -> enrol(b, bob);
        }
        a.settle();
        assertThat(b.user("bob").operator()).isEqualTo(OperatorRole.NONE);
        assertThat(a.user("bob").password()).isNull();
        assertThat(a.key("BOB")).isNull();
        assertThat(a.devices.active(bob)).isEmpty();

        a.put(a.user("bob").withOperator(OperatorRole.NONE));
        assertEqual();
    }

    @Test
    void theSessionsOfAPasswordThatLosesEnd() throws Exception {
        pairHardened();
        setPassword(a, "bob", "loses");
        setPassword(b, "bob", "wins");
        long epoch = a.user("bob").sessionEpoch();
        assertEqual();
        assertThat(a.user("bob").sessionEpoch()).isGreaterThan(epoch);
    }

    @Test
    void aDenialDoesNotMergeWithAnOperatorsNewMembership() throws Exception {
        pairHardened();
        a.put(new Group(a.info(a.root, EntityKind.GROUP, "new", "new"), Permissions.NONE, true));
        a.settle();
        a.put(a.user("alice").join(group(a, "new").id()));
        deny(b, "new");
        a.settle();
        assertThat(group(a, "new").permissions().inline()).isEmpty();
        assertThat(b.user("alice").groups()).hasSize(1);
    }

    @Test
    void twoLimitedKeysDoNotMergeIntoAnUnlimitedOne() throws Exception {
        pairHardened();
        change(a, "ALICE", key -> key.withPolicy(DENY).withExpiresMillis(a.now + DAY));
        assertEqual();
        change(a, "ALICE", key -> key.withPolicy(""));
        change(b, "ALICE", key -> key.withExpiresMillis(0));
        a.settle();
        assertThat(List.of(a.key("ALICE"), b.key("ALICE"))).allMatch(AccessKey::isLimited);
    }

    @Test
    void aKeyWithTheIdOfTheRootCredentialsNeitherReplacesNorDeletesThem() throws Exception {
        pairHardened();
        a.accounts.ensureRootKey(a.root, "ROOT", "root-secret");
        AccessKey root = a.key("ROOT");
        b.addKey(b.user("bob"), "ROOT", "other");
        a.settle();
        change(b, "ROOT", _ -> null);
        assertEqual();
        assertThat(a.key("ROOT")).isEqualTo(root);
    }

    @Test
    void codesThatOneSiteHasUsedFailAtTheOther() throws Exception {
        pairHardened();
        String alice = a.user("alice").id();
        TotpSecret seed = enrol(a, alice, "one", "two", "three");
        assertEqual();
        long step = a.now / TotpSecret.STEP_MILLIS;
        a.devices.consume(alice, seed.code(step + 1));
        a.devices.consume(alice, "one");
        b.devices.consume(alice, seed.code(step));
        b.devices.consume(alice, "two");
        b.send();
        a.send();
        for (PairSite site : List.of(a, b)) {
            for (String used : List.of(seed.code(step + 1), "one", "two")) {
                assertThatThrownBy(() -> site.devices.consume(alice, used)).isInstanceOf(RequestException.class);
            }
        }
        b.devices.consume(alice, "three");
        assertEqual();
        assertThat(alarms(a)).isEmpty();
    }

    @Test
    void aDeviceThatLosesTakesItsRecoveryCodesAlong() throws Exception {
        pair();
        enrol(a, a.root.value(), "loses");
        enrol(b, b.root.value(), "wins");
        assertEqual();
        assertThat(a.devices.active(a.root.value()).orElseThrow().recovery()).containsExactly(Devices.hash("wins"));
    }

    @Test
    void theOtherSiteCannotReplaceTheDeviceOfMfaDelete() throws Exception {
        pair();
        TotpSecret seed = enrol(a, a.root.value());
        a.buckets.set(a.addBucket(a.root, "photos"), new BucketSetting.MfaVersions(Versioning.ENABLED, true));
        assertEqual();
        enrol(b, b.root.value());
        a.settle();
        assertThat(a.devices.seed(a.devices.active(a.root.value()).orElseThrow()))
                .isEqualTo(seed);
        assertThat(a.bucket("photos").settings().partition().mfaDelete()).isTrue();
    }

    @Test
    void theCallsTolerateMembersThatOnlyOneReleaseKnows() {
        String site = "{\"cluster\":\"c\",\"root\":\"r\",\"canonicalId\":\"f\"}";
        assertThat(JsonMapper.shared()
                        .readValue(
                                "{\"from\":" + site
                                        + ",\"pairing\":\"p\",\"items\":[],\"merges\":false,\"way\":null,\"later\":1}",
                                PairCalls.Question.class))
                .isEqualTo(new PairCalls.Question(new PairMember("c", "r", "f"), "p", List.of()));
    }

    @Test
    void aSiteThatTellsNoSafeguardsIsRefusedAndGetsNothing() throws Exception {
        pair();
        PairCalls.Line outdated = new PairCalls.Line() {
            @Override
            public <A> A call(String name, PairCalls.Question question, Class<A> type)
                    throws RemoteException, RequestException {
                assertThat(name).isEqualTo(PairCalls.HELLO);
                PairCalls.Hello hello = a.line().call(name, question, PairCalls.Hello.class);
                return type.cast(new PairCalls.Hello(hello.site(), hello.pairing(), hello.peer(), hello.epoch(), null));
            }
        };
        PairSender sender =
                a.pairs.site.sender(a.pairs.site.stored.read().value().orElseThrow(), outdated);

        assertThatThrownBy(sender::step).isInstanceOf(RemoteException.class);
        assertThat(sender.progress().error()).contains(b.pairs.site.self().cluster(), "needs release 0.5.0");
        assertThatThrownBy(() -> a.pairs.comparison.compare(outdated)).hasMessageContaining("needs release 0.5.0");
        PairCalls.Question offer = new PairCalls.Question(b.pairs.site.self(), "first", List.of());
        assertThatThrownBy(() -> b.line().call(PairCalls.OFFER, offer, PairCalls.Outcomes.class))
                .hasMessageContaining("needs release 0.5.0");
    }

    @Test
    void aSiteWithWeakerSafeguardsCannotEndThePairing() throws Exception {
        pairHardened();
        PairCalls.Question leave = new PairCalls.Question(b.pairs.site.self(), "first", List.of())
                .with(new PairCalls.Claim(SafeguardRule.OFF, List.of()));

        assertThatThrownBy(() -> b.line().call(PairCalls.LEAVE, leave, PairCalls.Texts.class))
                .hasMessageContaining("stricter");
        assertThat(alarms(a)).containsExactly(Act.CHANGE_PAIR);
    }
}
