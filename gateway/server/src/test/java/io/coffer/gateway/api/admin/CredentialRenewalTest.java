package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.CredentialRenewal;
import io.coffer.gateway.access.identity.RootPairs;
import io.coffer.gateway.access.safeguard.Approval;
import io.coffer.gateway.access.safeguard.Approvals;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.inspect.ScrapeToken;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The sessions and credentials that an intruder has, before and after a renewal of the secrets. */
final class CredentialRenewalTest extends FactorFixture {
    private static final Key NEW_ROOT = new Key("NEWROOT", "new-root-secret", "");

    private void renewClusterKey() {
        clusterKey.set(
                clusterKey.get().with(ClusterKey.make(new SecureRandom())).sealingWithNewest());
    }

    private void renew(Runnable inEachPause) throws Exception {
        new CredentialRenewal(
                        metadata,
                        identities,
                        sealer,
                        clock,
                        time -> {
                            now += time.toMillis();
                            inEachPause.run();
                        },
                        () -> {})
                .run(NEW_ROOT.id(), NEW_ROOT.secret());
    }

    private void reach(RenewalStep step) throws Exception {
        UUID id = new UUID(1, 1);
        Renewal.stored(metadata)
                .update(_ -> Optional.of(
                        new Renewal(id, Renewal.Scope.CLUSTER, new NodeId(id), "", List.of(), step, "", now, now, 0)));
    }

    private Key hostKey(String suffix) throws Exception {
        Key key = new Key("root@one_" + suffix, "secret-of-" + suffix, "");
        accounts.replaceHostKey(new NodeId(new UUID(2, 2)), new AccountKeys.NewKey(key.id(), key.secret()));
        return key;
    }

    private Identity.Signed holder(Key key) throws Exception {
        return credentials.find(key.id()).orElseThrow().identity();
    }

    private boolean exists(Key key) throws Exception {
        return identities.keys().find(key.id()).isPresent();
    }

    @Test
    void sessionsEndWhenTheNewClusterKeySeals() throws Exception {
        ScrapeToken metrics = new ScrapeToken(metadata, sealer.sealer(), clock);
        String scrape = metrics.current();
        assertThat(signIn(ANN + ",'oneTimeCode':'" + next(seed) + "'").status()).isEqualTo(200);
        clusterKey.set(clusterKey.get().with(ClusterKey.make(new SecureRandom())));
        call("GET session");
        assertThat(outcome(sts(passed, "GetCallerIdentity"))).isEqualTo("ok");

        clusterKey.set(clusterKey.get().sealingWithNewest());

        refused(send("GET session"), 401, "NotSignedIn");
        assertThat(outcome(sts(passed, "GetCallerIdentity"))).isEqualTo("ExpiredToken");
        assertThat(metrics.accepts(scrape)).isFalse();
        assertThat(outcome(sts(session(ann, "GetSessionToken"), "GetCallerIdentity")))
                .isEqualTo("ok");
    }

    @Test
    void onlyTheNewRootKeyAdministersAndClientsGoOn() throws Exception {
        use(ROOT_KEY);
        List<Key> ended =
                List.of(ROOT_KEY, ann, key("'account':'root'"), user("root", "eve", "read-only"), hostKey("AAAAAA"));
        List<Key> kept = List.of(
                key("'account':'root','policy':" + READ),
                key("'account':'root','user':'ann','policy':" + READ),
                key("'account':'lab'"),
                user("lab", "boss", "tenant-admin"));
        identities
                .passwords()
                .setOfRoot(
                        Caller.of(holder(ROOT_KEY), plain("GET", "/").peer(), now),
                        holder(ROOT_KEY).account(),
                        "root-password");
        metadata.submit(new ClusterCommand.CreateToken(
                "token", Node.Role.GATEWAY, ByteBuffer.allocate(32), now + 600_000, false));
        require(true);
        use(passed);
        refused(send("POST keys {'account':'root'}"), 403, "ApprovalRequired");
        Identity.Signed heldBack = holder(ann);

        renew(() -> {});
        renew(() -> {});

        for (Key key : ended) {
            assertThat(outcome(sts(key, "GetCallerIdentity"))).as(key.id()).isEqualTo("InvalidClientTokenId");
        }
        for (Key key : kept) {
            assertThat(outcome(sts(key, "GetCallerIdentity"))).isEqualTo("ok");
        }
        assertThat(signIn(ANN + ",'oneTimeCode':'" + next(seed) + "'").status()).isEqualTo(403);
        assertThat(identities.passwords().rootHasOne(ROOT)).isFalse();
        assertThatThrownBy(() -> identities.access().gate().requireStanding(heldBack))
                .hasMessageContaining("has ended");
        use(NEW_ROOT);
        assertThat(call("GET tokens").path("items")).isEmpty();
        assertThat(identities.safeguards().approvals().list())
                .extracting(Approvals.Listed::state)
                .containsExactly(Approval.State.VETOED);
    }

    @Test
    void aFurtherRootAccountLosesItsKeysToo() throws Exception {
        AccountId further = new AccountId("999999999999");
        metadata.submit(new AccountCommand.CreateAccount(further, "9".repeat(64), "further", "", true, ""));
        AccountKeys.NewKey made = accounts.createKey(further, "");
        Key planted = new Key(made.accessKey(), made.secretKey(), "");
        use(planted);
        call("GET tokens");

        renew(() -> {});

        assertThat(exists(planted)).isFalse();
    }

    @Test
    void aKeyThatIsMadeDuringTheStepEndsTooButNotThatOfAHost() throws Exception {
        List<Key> made = new ArrayList<>();
        renew(() -> {
            if (made.isEmpty()) {
                use(NEW_ROOT);
                made.add(key("'account':'root'"));
                made.add(assertDoesNotThrow(() -> hostKey("BBBBBB")));
            }
        });

        assertThat(exists(made.get(0))).isFalse();
        assertThat(exists(made.get(1))).isTrue();
        assertThatThrownBy(() -> renew(() -> key("'account':'root'"))).hasMessageContaining("keeps making");
    }

    @Test
    void nobodyMakesAnOperatorsCredentialDuringTheStep() throws Exception {
        use(ROOT_KEY);
        authority = Optional.of(new TestAuthority().authority().certificate());
        reach(RenewalStep.CREDENTIALS);

        refused(send("POST keys {'account':'root'}"), 503, "ServiceUnavailable");
        refused(send("POST keys {'account':'root','user':'ann'}"), 503, "ServiceUnavailable");
        refused(send("POST tokens {'role':'gateway'}"), 409, "RenewalRunning");
        key("'account':'lab'");

        reach(RenewalStep.MASTER_KEYS);
        key("'account':'root'");
        call("POST tokens {'role':'gateway'}");
    }

    @Test
    void noStartBringsAnEndedPairBackEvenIfAThiefHadReplacedIt() throws Exception {
        RootPairs pairs = gateway.rootPairs();
        assertThat(pairs.offer(ROOT, "GIVEN", "given-secret")).isTrue();
        accounts.ensureRootKey(ROOT, "GIVEN", "the-thiefs-secret");
        NamedValue.ofText(metadata, ValueNames.ROOT_PAIRS).update(_ -> "{\"given\":[],\"ended\":[]}");
        pairs.noteOwn();
        renewClusterKey();
        renew(() -> {});
        renewClusterKey();

        assertThat(pairs.offer(ROOT, "GIVEN", "given-secret")).isFalse();
        assertThat(pairs.offer(ROOT, "OTHER", "the-thiefs-secret\n")).isFalse();
        assertThat(exists(NEW_ROOT)).isTrue();
        assertThat(pairs.offer(ROOT, NEW_ROOT.id(), NEW_ROOT.secret())).isTrue();
        assertThat(pairs.offer(ROOT, "RESCUE", "a-later-secret")).isTrue();
    }

    @Test
    void rootOnAHostNeedsNoSecondFactorForARenewalAndOnlyForThat() throws Exception {
        require(true);
        use(hostKey("AAAAAA"));
        assertThat(send("POST secrets/renewal {}").text()).doesNotContain(NEEDED, "ApprovalRequired");
        refused(send("POST keys {'account':'lab'}"), 403, NEEDED);
        now += Duration.ofHours(1).toMillis();
        refused(send("POST secrets/renewal {}"), 403, NEEDED);
    }

    @Test
    void theLastVersionsOfTheClusterKeyAreKeptForRootOnAHost() throws Exception {
        for (int i = 1; i < 200; i++) {
            renewClusterKey();
        }
        use(ROOT_KEY);
        assertThat(send("POST secrets/renewal {}").text()).contains("few versions left");
        use(hostKey("AAAAAA"));
        assertThat(send("POST secrets/renewal {}").text()).contains("this process cannot renew");
    }

    @Test
    void onlyAKeyThatItsHostHasJustMadeProvesRootOnThatHost() throws Exception {
        Safeguards safeguards = identities.safeguards();
        Key copied = hostKey("AAAAAA");
        now += Duration.ofHours(1).toMillis();
        assertThat(safeguards.isRootOnHost(holder(copied))).isFalse();
        assertThat(safeguards.isRootOnHost(holder(ROOT_KEY))).isFalse();

        Key fresh = hostKey("BBBBBB");
        assertThat(safeguards.isRootOnHost(holder(fresh))).isTrue();
        use(ROOT_KEY);
        call("POST keys/" + fresh.id() + "/rotate {}");
        assertThat(safeguards.isRootOnHost(holder(fresh))).isFalse();
    }
}
