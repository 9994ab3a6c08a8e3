package io.coffer.gateway.feature.replication.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.common.metadata.encryption.KeyUsers;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.delivery.link.LinkBook;
import io.coffer.gateway.feature.delivery.link.SigningKey;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.remote.RemoteClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class PairTest {
    private static final AccountId ACME = PairSite.ACME;

    @AutoClose
    private final PairSite a = new PairSite(1);

    @AutoClose
    private final PairSite b = new PairSite(2);

    @BeforeEach
    void pair() throws Exception {
        a.addAccount();
        a.addKey(a.addUser(ACME, "alice"), "ALICE", "alices-secret");
        a.addBucket(ACME, "photos");
        a.pairWith(b, "first");
        a.settle();
    }

    private void assertEqualSites() throws Exception {
        assertThat(a.problems()).isEmpty();
        assertThat(b.problems()).isEmpty();
        assertThat(a.differences()).isEmpty();
    }

    @Test
    void whatExistedBeforeArrivesWithItsSecretsSealedAnew() throws Exception {
        assertEqualSites();
        assertThat(b.sealer.open("ALICE", b.key("ALICE").sealedSecret())).isEqualTo(Secret.of("alices-secret"));
        assertThat(b.bucket("photos").owner()).isEqualTo(ACME);
        for (PairSite site : List.of(a, b)) {
            assertThat(site.bucket("photos").versioning()).isEqualTo(Versioning.ENABLED);
            assertThat(site.flows).containsOnlyKeys("photos");
            assertThat(site.group.calls(ClusterCommand.SetDocument.class))
                    .noneMatch(stored ->
                            ItemFields.text(stored.value()).matches("(?s).*(alices-secret|YWxpY2VzLXNlY3JldA).*"));
        }
    }

    @Test
    void everyKindOfItemFollowsThroughTheLog() throws Exception {
        b.execute(new IdentityCommand.PutTenant(new Tenant("north", "the north", true, 7), true));
        b.execute(new AccountCommand.CreateAccount(
                new AccountId("666666666666"), "6".repeat(64), "shop", "a@example.com", false, "north"));
        b.put(new ManagedPolicy(b.info(ACME, EntityKind.POLICY, "P", "reading"), "{}"));
        b.put(new Group(b.info(ACME, EntityKind.GROUP, "G", "staff"))
                .withPermissions(Permissions.NONE.attach("ANPAP")));
        b.put(new Role(b.info(ACME, EntityKind.ROLE, "R", "backup"), "{}"));
        b.put(new OpenIdProvider(
                b.info(ACME, EntityKind.PROVIDER, "O", "id.example.com"),
                "https://id.example.com",
                List.of("s3"),
                List.of()));
        b.put(b.user("alice").join("AGPAG").withPassword(new Password("hash", 1, false, 5, 2, 6)));
        MasterKey master = b.masterKeys.create(ACME, "vault", "");
        b.masterKeys.setUsers(master.id(), new KeyUsers(KeyUsers.Scope.NAMED, Set.of(b.root)));
        b.send();
        assertEqualSites();

        NamedFields values = b.values();
        values.write(ValueNames.PROFILE + "ours/1", "s3.sigv2=false\n");
        values.write(ValueNames.PROFILES, "ours 1\n");
        values.writeLayer(
                ValueNames.TENANT_SWITCHES + "north/7", "s3.profile=ours\ndelivery.purge-hook=https://cdn.test/k3y\n");
        values.write(ValueNames.ACCOUNT_SUSPENSION + ACME, "operator");
        b.buckets.set(
                b.bucket("photos"), new BucketSetting.PublicAccess(new PublicAccessBlock(true, true, true, true)));
        b.buckets.set(
                b.bucket("photos"),
                new BucketSetting.Encrypted(new BucketEncryption(
                        null, "alias/vault", true, BucketEncryption.Blocked.CUSTOMER_KEYS_BLOCKED)));
        b.put("photos", DocumentKind.CORS, "<Cors>ü</Cors>");
        LinkBook links = LinkBook.EMPTY.with(new SigningKey("k", "signing", 1, "", false));
        b.buckets.put(
                b.bucket("photos"),
                DocumentKind.DELIVERY,
                links.seal(b.sealer.sealer(), b.bucket("photos").id()));
        b.send();

        assertEqualSites();
        Password arrived = Objects.requireNonNull(a.user("alice").password());
        assertThat(arrived.hash()).startsWith("sealed:");
        assertThat(a.values().secrets().open(arrived)).isEqualTo(new Password("hash", 1, false, 0, 0, 0));
        assertThat(a.masterKeys.named("alias/vault").arn()).isEqualTo(master.arn());
        assertThat(a.masterKeys.named("alias/vault").users().accounts()).containsExactly(a.root);
        assertThat(a.values().read(ValueNames.TENANT_SWITCHES + "north/7"))
                .isEqualTo("s3.profile=ours\ndelivery.purge-hook=https://cdn.test/k3y\n");
        assertThat(NamedValue.ofText(a.metadata, ValueNames.TENANT_SWITCHES + "north/7")
                        .read()
                        .value())
                .contains("purge-hook=sealed:")
                .doesNotContain("k3y");
        assertThat(a.bucket("photos").settings().encryption())
                .isEqualTo(b.bucket("photos").settings().encryption());
        assertThat(a.document("photos", DocumentKind.CORS)).isEqualTo("<Cors>ü</Cors>");
        assertThat(LinkBook.of(
                        a.bucket("photos"),
                        new BucketDocuments(a.metadata, new BucketCache(a.metadata, InstantSource.system())),
                        a.sealer.sealer()))
                .isEqualTo(links);

        b.execute(new AccountCommand.DeleteAccount(new AccountId("666666666666")));
        b.execute(new IdentityCommand.DeleteTenant("north"));
        b.buckets.delete(b.bucket("photos"));
        b.send();
        assertEqualSites();
        assertThat(a.bucket("photos")).isNull();
    }

    @Test
    void settingsOfASiteAreLeftAlone() throws Exception {
        b.put("photos", DocumentKind.LIFECYCLE, "of b");
        a.put("photos", DocumentKind.LIFECYCLE, "of a");
        a.put("photos", DocumentKind.LOGGING, "of a");
        a.accounts.ensureRootKey(a.root, "ROOT", "root-secret");
        a.settle();

        assertEqualSites();
        assertThat(b.document("photos", DocumentKind.LIFECYCLE)).isEqualTo("of b");
        assertThat(b.document("photos", DocumentKind.LOGGING)).isNull();
        assertThat(b.key("ROOT")).isNull();
    }

    @Test
    void theRootAccountsStandForEachOther() throws Exception {
        String policy =
                "{\"AWS\":[\"arn:aws:iam::%s:user/ops\",\"%1$s\"],\"Resource\":\"arn:aws:s3:::logs-111111111111/*\"}";
        a.addUser(a.root, "ops");
        a.addBucket(a.root, "logs-111111111111");
        a.put("logs-111111111111", DocumentKind.POLICY, policy.formatted(a.root));
        a.put("photos", DocumentKind.ACL, "<ID>" + "1".repeat(64) + "</ID>");
        a.settle();

        assertEqualSites();
        assertThat(b.user("ops").account()).isEqualTo(b.root);
        assertThat(b.bucket("logs-111111111111").owner()).isEqualTo(b.root);
        assertThat(b.document("logs-111111111111", DocumentKind.POLICY)).isEqualTo(policy.formatted(b.root));
        assertThat(b.document("photos", DocumentKind.ACL)).isEqualTo("<ID>" + "2".repeat(64) + "</ID>");
    }

    @Test
    void ofConcurrentChangesTheRevocationsWin() throws Exception {
        a.put(a.user("alice").withPermissions(Permissions.NONE.withInline("write", "{}")));
        a.addUser(ACME, "bob");
        a.put(new ManagedPolicy(a.info(ACME, EntityKind.POLICY, "P", "reading"), "{}"));
        a.settle();

        a.now += Duration.ofHours(1).toMillis();
        b.put(b.user("alice").withPermissions(Permissions.NONE).withEnabled(false));
        b.execute(
                new IdentityCommand.DeleteEntity("AIDAbob", b.user("bob").info().revision(), true));
        b.execute(new IdentityCommand.DeleteEntity(
                "ANPAP", b.entity("ANPAP").info().revision(), true));
        a.put(a.user("alice")
                .withPermissions(Permissions.NONE.withInline("write", "{ }").attach("ANPAP")));
        a.put(a.user("alice").withInfo(a.user("alice").info().withDescription("new")));
        a.addKey(a.user("bob"), "BOB", "bobs-secret");
        a.settle();

        assertEqualSites();
        assertThat(a.user("alice").permissions()).isEqualTo(Permissions.NONE);
        assertThat(a.user("alice").enabled()).isFalse();
        assertThat(b.user("alice").info().description()).isEqualTo("new");
        assertThat(a.user("bob")).isNull();
        assertThat(a.key("BOB")).isNull();
    }

    @Test
    void aKeyThatIsDeletedAfterALostAnswerStaysDeleted() throws Exception {
        a.addKey(a.user("alice"), "SECOND", "second-secret");
        a.now -= PairSender.GREET_EVERY.toMillis() / 2;
        a.losesAnswer = () -> b.key("SECOND") != null;
        a.send();
        assertThat(b.key("SECOND")).isNotNull();
        a.execute(new AccountCommand.DeleteAccessKey("SECOND"));
        a.losesAnswer = () -> false;
        b.send();
        a.settle();

        assertEqualSites();
        assertThat(a.key("SECOND")).isNull();
    }

    @Test
    void aRestoredSiteDeletesNothingAndRevivesNothing() throws Exception {
        int backup = a.group.calls().size();
        a.execute(new AccountCommand.DeleteAccessKey("ALICE"));
        a.addKey(a.addUser(ACME, "bob"), "BOB", "bobs-secret");
        a.put("photos", DocumentKind.POLICY, "later");
        a.settle();
        String mark = b.flows.get("photos");

        try (PairSite restored = a.restored(1, backup)) {
            assertThat(restored.key("ALICE")).isNotNull();
            restored.pairWith(b, b.pairs.site.hello().pairing());
            restored.settle();

            assertThat(restored.differences()).isEmpty();
            assertThat(b.key("ALICE")).isNull();
            assertThat(b.key("BOB")).isNotNull();
            assertThat(b.document("photos", DocumentKind.POLICY)).isEqualTo("later");
            assertThat(b.flows.get("photos")).isNotEqualTo(mark);
        }
    }

    @Test
    void aTrialRestoreChangesNothingAtTheOtherSite() throws Exception {
        a.settle();
        try (PairSite trial = a.restored(1, a.group.calls().size())) {
            trial.connect(b);
            trial.execute(new AccountCommand.DeleteAccessKey("ALICE"));

            assertThatThrownBy(trial::send).hasMessageContaining("repeat 'coffer admin pair start'");
            assertThat(trial.pairs.status().orElseThrow().error()).contains("restored from a backup");
            assertThat(trial.pairs
                            .stop(trial.safeguards.beginUnapprovable(Identity.ANONYMOUS))
                            .orElseThrow())
                    .contains("restored from a backup");
            assertThat(b.key("ALICE")).isNotNull();
        }
    }

    @Test
    void aRebuiltSiteGetsEverythingBack() throws Exception {
        a.put("photos", DocumentKind.POLICY, "kept");
        a.settle();
        try (PairSite rebuilt = new PairSite(3)) {
            b.pairs.setup.leave();
            assertThat(b.flows).isEmpty();
            rebuilt.pairWith(b, "second");
            rebuilt.settle();

            assertThat(rebuilt.differences()).isEmpty();
            assertThat(rebuilt.key("ALICE")).isNotNull();
            assertThat(rebuilt.document("photos", DocumentKind.POLICY)).isEqualTo("kept");
        }
    }

    @Test
    void aBucketWithVersionsIsNotDeleted() throws Exception {
        b.group.given().object(b.bucket("photos"), "key", 1);
        a.buckets.delete(a.bucket("photos"));
        a.settle();

        assertThat(b.bucket("photos")).isNotNull();
        assertThat(b.flows).isEmpty();
        assertThat(a.problems()).singleElement().asString().contains("photos", "still has versions");
        assertThat(a.differences())
                .containsExactly(new PairProgress.Problem("bucket:" + ACME + ":photos", "is missing at this site"));

        a.addBucket(ACME, "photos");
        a.settle();
        assertEqualSites();
        assertThat(b.flows).containsOnlyKeys("photos");
    }

    @Test
    void aDeletedAccountIsDisabledWhileItsBucketKeepsIt() throws Exception {
        b.group.given().object(b.bucket("photos"), "key", 1);
        a.buckets.delete(a.bucket("photos"));
        a.execute(new IdentityCommand.DeleteEntity(
                "AIDAalice", a.user("alice").info().revision(), true));
        a.execute(new AccountCommand.DeleteAccount(ACME));
        a.settle();

        assertThat(b.group.ask(new AccountQuery.GetAccount(ACME)).account().enabled())
                .isFalse();
        assertThat(AccountItems.all(a.metadata)).hasSize(1);
    }

    @Test
    void aRevocationDoesNotWaitForARefusedChangeOfTheSameUser() throws Exception {
        List<SshKey> keys = List.of(new SshKey("APKA1", "ssh-ed25519 AAAA", "desk", true, 7));
        a.put(a.user("alice")
                .withPassword(new Password("hash", 1, false, 0, 0, 0))
                .withSshKeys(keys));
        a.settle();
        assertThat(b.user("alice").sshKeys()).isEqualTo(keys);
        a.put(new Group(a.info(ACME, EntityKind.GROUP, "A", "staff")));
        b.put(new Group(b.info(ACME, EntityKind.GROUP, "B", "staff")));
        a.put(a.user("alice").join("AGPAA"));
        a.settle();

        a.put(a.user("alice").withEnabled(false).withPassword(null).withSshKeys(List.of()));
        a.settle();

        assertThat(b.user("alice").enabled()).isFalse();
        assertThat(b.user("alice").password()).isNull();
        assertThat(b.user("alice").sshKeys()).isEmpty();
        assertThat(a.problems()).anyMatch(problem -> problem.contains("alice"));

        b.execute(new IdentityCommand.DeleteEntity(
                "AGPAB", b.entity("AGPAB").info().revision(), true));
        a.settle();
        assertEqualSites();
        assertThat(b.user("alice").groups()).containsExactly("AGPAA");
    }

    @Test
    void grantsEndWhileAChangeIsRefusedAndDenialsStay() throws Exception {
        String allow = "{\"Statement\": {\"Effect\": \"Allow\"}}";
        String deny = "{\"Statement\": [{\"Effect\": \"Deny\"}]}";
        a.put(new ManagedPolicy(a.info(ACME, EntityKind.POLICY, "W", "writing"), allow));
        a.put(new ManagedPolicy(a.info(ACME, EntityKind.POLICY, "D", "denying"), deny));
        a.put(new Group(a.info(ACME, EntityKind.GROUP, "W", "writers"), Permissions.NONE.attach("ANPAW"), true));
        a.put(new Group(a.info(ACME, EntityKind.GROUP, "D", "denied"), Permissions.NONE.attach("ANPAD"), true));
        Permissions denials = Permissions.NONE.withInline("no", deny).attach("ANPAD");
        a.put(a.user("alice")
                .join("AGPAW")
                .join("AGPAD")
                .withPermissions(
                        denials.withInline("yes", allow).attach("ANPAW").attach("builtin:readonly")));
        a.settle();
        a.put(new Group(a.info(ACME, EntityKind.GROUP, "A", "staff")));
        b.put(new Group(b.info(ACME, EntityKind.GROUP, "B", "staff")));

        a.put(a.user("alice").join("AGPAA").leave("AGPAW").leave("AGPAD").withPermissions(Permissions.NONE));
        a.settle();

        assertThat(b.user("alice").permissions()).isEqualTo(denials);
        assertThat(b.user("alice").groups()).containsExactly("AGPAD");

        b.execute(new IdentityCommand.DeleteEntity(
                "AGPAB", b.entity("AGPAB").info().revision(), true));
        a.settle();
        assertEqualSites();
        assertThat(a.user("alice").permissions()).isEqualTo(Permissions.NONE);
        assertThat(a.user("alice").groups()).containsExactly("AGPAA");
    }

    @Test
    void theEndOfAnOperatorsRoleDoesNotWaitEither() throws Exception {
        a.addUser(a.root, "olga");
        a.put(a.user("olga").withOperator(OperatorRole.FULL));
        a.settle();
        a.put(new Group(a.info(a.root, EntityKind.GROUP, "A", "staff")));
        b.put(new Group(b.info(b.root, EntityKind.GROUP, "B", "staff")));
        a.put(a.user("olga").join("AGPAA").withOperator(OperatorRole.NONE));
        a.settle();

        assertThat(b.user("olga").groups()).isEmpty();
        assertThat(b.user("olga").operator()).isEqualTo(OperatorRole.NONE);
    }

    @Test
    void aLockIsNeverWeakenedAndDelaysNoOtherSetting() throws Exception {
        retain(a, RetentionMode.COMPLIANCE, 30);
        a.settle();
        assertEqualSites();
        ObjectLock strong = b.bucket("photos").settings().partition().lock();

        for (RetentionMode mode : RetentionMode.values()) {
            retain(a, mode, mode == RetentionMode.COMPLIANCE ? 29 : 31);
            a.put("photos", DocumentKind.POLICY, mode.name());
            a.settle();
            assertThat(b.bucket("photos").settings().partition().lock()).isEqualTo(strong);
            assertThat(b.document("photos", DocumentKind.POLICY)).isEqualTo(mode.name());
            assertThat(a.problems()).singleElement().asString().contains("weaker");
            assertThat(a.differences())
                    .extracting(PairProgress.Problem::reason)
                    .containsExactly("differs in retention");
        }

        retain(a, RetentionMode.GOVERNANCE, 1);
        retain(b, RetentionMode.GOVERNANCE, 1);
        a.settle();
        assertEqualSites();
    }

    @Test
    void aDefaultEventHoldTravelsAndIsNotTakenAway() throws Exception {
        ObjectLock held = new ObjectLock(
                true, new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 0, 0, new HoldDuration(30, 0)));
        a.buckets.set(a.bucket("photos"), new BucketSetting.Locks(held));
        a.settle();
        assertEqualSites();

        retain(a, RetentionMode.COMPLIANCE, 60);
        a.settle();
        assertThat(b.bucket("photos").settings().partition().lock()).isEqualTo(held);
        assertThat(a.problems()).singleElement().asString().contains("weaker");
    }

    private static void retain(PairSite site, RetentionMode mode, int days) throws Exception {
        site.buckets.set(
                site.bucket("photos"),
                new BucketSetting.Locks(new ObjectLock(true, new ObjectLock.DefaultRetention(mode, days, 0))));
    }

    @Test
    void bucketsOfTwoOwnersStayApartUntilOneIsDeleted() throws Exception {
        a.addBucket(ACME, "shared");
        b.addBucket(b.root, "shared");
        a.settle();
        assertThat(a.problems()).singleElement().asString().contains("another account has its name");
        assertThat(a.flows).containsOnlyKeys("photos");
        assertThat(b.flows).containsOnlyKeys("photos");

        b.buckets.delete(b.bucket("shared"));
        a.settle();
        assertEqualSites();
        assertThat(b.bucket("shared").owner()).isEqualTo(ACME);
    }

    @Test
    void aNameCanBeUsedAgainWhenOnlyOneSiteHasForgottenItsDeletion() throws Exception {
        a.execute(new AccountCommand.DeleteAccessKey("ALICE"));
        a.settle();
        a.now += Duration.ofDays(101).toMillis();
        b.now += Duration.ofDays(95).toMillis();
        for (int page = 0; page < 256; page++) {
            String name = ValueNames.PAIR_LEDGER + page;
            a.group
                    .document(name)
                    .ifPresent(stored -> a.group
                            .given()
                            .document(
                                    name,
                                    LedgerPage.decode(stored.value().duplicate())
                                            .pruned(a.now)
                                            .encode()));
        }
        a.addKey(a.user("alice"), "ALICE", "new-secret");
        b.restart();
        b.send();
        a.settle();

        assertEqualSites();
        assertThat(b.key("ALICE")).isNotNull();
    }

    @Test
    void anIdlePairWritesNothingAndOnlyGreets() throws Exception {
        a.group.forgetCalls();
        b.group.forgetCalls();
        a.calls = 0;
        for (int step = 0; step < 40; step++) {
            a.now += 500;
            a.send();
        }
        assertThat(a.calls).isEqualTo(2);
        assertThat(a.group.calls()).hasSize(40);
        assertThat(b.group.commands()).isEmpty();
    }

    @Test
    void onlyThePairedSiteMayOfferItems() throws Exception {
        PairCalls.Question right = new PairCalls.Question(a.pairs.site.self(), "first", List.of());
        PairAnswers answers = b.pairs.answers();
        assertThatThrownBy(() -> answers.answer(PairCalls.OFFER, new PairSite.PairKey("ANOTHER"), right))
                .hasMessageContaining("is not paired");
        assertThatThrownBy(() -> answers.answer(
                        PairCalls.LEAVE,
                        new PairSite.PairKey(""),
                        new PairCalls.Question(a.pairs.site.self(), "earlier", List.of())))
                .hasMessageContaining("is not paired");
        assertThatThrownBy(() -> answers.answer(
                        "offer 1",
                        new PairSite.PairKey(""),
                        RemoteClient.cipher("secret"),
                        PairCalls.seal(RemoteClient.cipher("other"), "question offer 1", right)))
                .hasMessageContaining("not an encrypted message");
    }
}
