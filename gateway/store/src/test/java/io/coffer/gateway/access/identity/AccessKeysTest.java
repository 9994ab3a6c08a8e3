package io.coffer.gateway.access.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.KeyUse;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class AccessKeysTest extends IdentityFixture {
    @Test
    void aNewSecretEndsTheOldOneAndKeepsTheKeysLimits() throws Exception {
        User ann = user(lab, "ann", "readwrite");
        AccessKeys.Issued old = here.keys().create(OPERATOR, lab.id(), ann.id(), limited(READ, now + 1000));
        sign(here, old);
        AccessKeys.Issued renewed = here.keys().rotate(OPERATOR, old.key(), "", Duration.ZERO);
        assertRefused(RequestError.SIGNATURE_DOES_NOT_MATCH, () -> sign(here, old));
        assertThat(may(sign(here, renewed), "s3:GetObject")).isTrue();
        assertThat(may(sign(here, renewed), "s3:PutObject")).isFalse();
        now += 1000;
        assertRefused(RequestError.INVALID_ACCESS_KEY_ID, () -> sign(here, renewed));
    }

    @Test
    void bothSecretsSignUntilTheOverlapEndsAndSoDoTheirSessions() throws Exception {
        AccessKeys.Issued old = key(user(lab, "ann"));
        AccessKeys.Issued renewed = here.keys().rotate(OPERATOR, old.key(), "", Duration.ofMinutes(5));
        Sessions.Issued ofOld = here.sessions().ofKey(sign(there, old), Session.Terms.NONE, Duration.ofHours(1));
        Sessions.Issued ofNew = here.sessions().ofKey(sign(there, renewed), Session.Terms.NONE, Duration.ofHours(1));
        sign(there, ofOld);
        now += Duration.ofMinutes(5).toMillis();
        assertRefused(RequestError.SIGNATURE_DOES_NOT_MATCH, () -> sign(there, old));
        assertRefused(RequestError.EXPIRED_TOKEN, () -> sign(there, ofOld));
        assertThat(sign(there, ofNew).principal().arn())
                .isEqualTo(sign(there, renewed).principal().arn());
    }

    @Test
    void aGatewayOfAnEarlierReleaseTakesNoKeyWithLessThanAllRightsForTheAccounts() throws Exception {
        AccessKeys.Issued ofUser = key(user(lab, "ann"));
        AccessKeys.Issued limited = here.keys().create(OPERATOR, root.id(), "", limited(READ, 0));
        for (AccessKeys.Issued issued : List.of(ofUser, limited)) {
            assertThat(group.ask(new AccountQuery.GetAccessKey(issued.key().accessKey()))
                            .key()
                            .enabled())
                    .isFalse();
            assertThat(may(sign(gateway(TestSwitches.of()), issued), "s3:PutObject"))
                    .isFalse();
        }
    }

    @Test
    void aNewRootKeyPairLeavesAllOtherKeysTheirRights() throws Exception {
        AccountKeys accounts = new AccountKeys(
                new MetadataService(group, clock, Random::new, Duration.ofMillis(50)), sealer, new SecureRandom());
        accounts.ensureRootKey(root.id(), "first", "first-secret");
        Caller first = Caller.of(sign(here, "first", "first-secret", ""), PEER, now);
        AccessKeys.Issued service = here.keys().create(first, root.id(), "", limited(READ, 0));
        AccessKeys.Issued ofUser = here.keys()
                .create(first, root.id(), user(root, "ann", "readonly").id(), AccessKeys.Wanted.PLAIN);
        accounts.ensureRootKey(root.id(), "second", "second-secret");
        assertRefused(RequestError.INVALID_ACCESS_KEY_ID, () -> sign(there, "first", "first-secret", ""));
        assertThat(sign(there, "second", "second-secret", "").standing().operator())
                .isEqualTo(OperatorRole.FULL);
        assertThat(may(sign(there, service), "s3:GetObject")).isTrue();
        assertThat(may(sign(there, ofUser), "s3:GetObject")).isTrue();
    }

    @Test
    void aRootSecretLosesItsWhiteSpaceUnlessItIsStoredWithIt() throws Exception {
        AccountKeys accounts = new AccountKeys(
                new MetadataService(group, clock, Random::new, Duration.ofMillis(50)), sealer, new SecureRandom());
        accounts.ensureRootKey(root.id(), "first", "first-secret\n");
        assertThat(sign(there, "first", "first-secret", "").account()).isEqualTo(root);

        here.keys()
                .create(OPERATOR, root.id(), "", new AccessKeys.Wanted("older", "older-secret ", "", "", "", 0, true));
        accounts.ensureRootKey(root.id(), "older", "older-secret ");
        assertThat(sign(there, "older", "older-secret ", "").account()).isEqualTo(root);
    }

    @Test
    void theKeyOfAPairingKeepsTheDescriptionByWhichItIsDeleted() throws Exception {
        AccountKeys accounts = new AccountKeys(
                new MetadataService(group, clock, Random::new, Duration.ofMillis(50)), sealer, new SecureRandom());
        String id = accounts.createKey(root.id(), AccessKey.PAIR_KEY).accessKey();
        AccessKey ofPair = here.keys().find(id).orElseThrow().key();

        assertThatThrownBy(() -> here.keys().change(OPERATOR, ofPair, key -> key.withDescription("west")))
                .hasMessageContaining("belongs to the key of a pairing");
        assertThatThrownBy(() -> here.keys()
                        .create(
                                OPERATOR,
                                root.id(),
                                "",
                                new AccessKeys.Wanted("", "", "", AccessKey.PAIR_KEY, "", 0, true)))
                .hasMessageContaining("belongs to the key of a pairing");
    }

    @Test
    void nobodyCanMakeAKeyThatPassesForThatOfAHost() throws Exception {
        assertThatThrownBy(() -> here.keys()
                        .create(
                                OPERATOR,
                                root.id(),
                                "",
                                new AccessKeys.Wanted("root@store-2_K3J7QX", "", "", "", "", 0, true)))
                .hasMessageContaining("belong to hosts");
        here.keys().create(OPERATOR, root.id(), "", new AccessKeys.Wanted("root@example.com", "", "", "", "", 0, true));
    }

    @Test
    void aRootKeyWhoseIdIsTakenLeavesTheOneBeforeIt() throws Exception {
        AccountKeys accounts = new AccountKeys(
                new MetadataService(group, clock, Random::new, Duration.ofMillis(50)), sealer, new SecureRandom());
        accounts.ensureRootKey(root.id(), "first", "first-secret");
        here.keys()
                .create(
                        OPERATOR,
                        lab.id(),
                        user(lab, "ann").id(),
                        new AccessKeys.Wanted("admin", "", "", "", "", 0, true));
        assertThatThrownBy(() -> accounts.ensureRootKey(root.id(), "admin", "second-secret"))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.ACCESS_KEY_EXISTS));
        assertThat(sign(there, "first", "first-secret", "").account()).isEqualTo(root);
    }

    @Test
    void theLimitOfActiveKeysCountsTheAccountAndItsUsers() throws Exception {
        AccessKeys keys = gateway(TestSwitches.of("keys.max-active=2", "keys.max-per-user=2"))
                .keys();
        User ann = user(lab, "ann");
        AccessKey own = rootKey(lab).key();
        key(ann);
        assertRefused(
                RequestError.LIMIT_EXCEEDED, () -> keys.create(OPERATOR, lab.id(), ann.id(), AccessKeys.Wanted.PLAIN));
        keys.change(OPERATOR, own, key -> key.withEnabled(false));
        AccessKey second = keys.create(OPERATOR, lab.id(), ann.id(), AccessKeys.Wanted.PLAIN)
                .key();
        assertRefused(RequestError.LIMIT_EXCEEDED, () -> keys.change(OPERATOR, own, key -> key.withEnabled(true)));
        keys.change(OPERATOR, second, key -> key.withEnabled(false));
        assertThatThrownBy(() -> keys.create(OPERATOR, lab.id(), ann.id(), AccessKeys.Wanted.PLAIN))
                .hasMessageContaining("2 keys for one user");
    }

    @Test
    void anAccountCannotMakeKeysWithoutEnd() throws Exception {
        Caller own = caller(rootKey(lab));
        for (int i = 1; i < Switch.MOST_KEYS_PER_USER; i++) {
            group.execute(new AccountCommand.CreateAccessKey("K" + i, lab.id(), ByteBuffer.allocate(1), ""));
        }
        assertRefused(
                RequestError.LIMIT_EXCEEDED, () -> here.keys().create(own, lab.id(), "", AccessKeys.Wanted.PLAIN));
        assertThat(sign(here, rootKey(lab)).accountId()).isEqualTo(lab.id());
    }

    @Test
    void anIdThatIsTakenLeavesTheOtherKeyAlone() throws Exception {
        AccessKeys.Issued theirs = rootKey(root);
        assertRefused(
                RequestError.ENTITY_ALREADY_EXISTS,
                () -> here.keys()
                        .create(
                                OPERATOR,
                                lab.id(),
                                "",
                                new AccessKeys.Wanted(theirs.key().accessKey(), "12345678", "", "", "", 0, true)));
        assertThat(sign(here, theirs).account()).isEqualTo(root);
    }

    @Test
    void pagesHoldEveryKeyOfAnAccountOnce() throws Exception {
        List<String> made = new ArrayList<>();
        rootKey(root);
        for (User user : List.of(user(lab, "ann"), user(lab, "bob"), user(lab, "cy"))) {
            made.addAll(List.of(
                    key(user).key().accessKey(),
                    key(user).key().accessKey(),
                    rootKey(lab).key().accessKey()));
        }
        for (int limit = 1; limit <= made.size() + 1; limit++) {
            List<String> listed = new ArrayList<>();
            String after = "";
            do {
                Page<AccessKeys.Listed> page = here.keys().list(lab.id(), null, after, limit);
                page.items().forEach(one -> listed.add(one.key().accessKey()));
                after = page.next();
            } while (!after.isEmpty());
            assertThat(listed).containsExactlyInAnyOrderElementsOf(made);
        }
        assertThat(here.keys().list(lab.id(), "", "", 100).items()).hasSize(3);
        assertThat(here.keys().list(null, null, "", 100).items()).hasSize(made.size() + 1);
    }

    @Test
    void aUseIsNotedOnceAMinuteAndSurvivesAnOutage() throws Exception {
        AccessKeys.Issued key = key(user(lab, "ann"));
        long first = now;
        here.uses().note(sign(here, key), PEER.address(), "s3", first);
        here.uses().note(sign(here, key), PEER.address(), "iam", first + 59_000);
        group.intercept(Interceptor.unavailable());
        here.uses().store();
        group.intercept(Interceptor.before(call -> {}));
        here.uses().store();
        assertThat(there.keys().find(key.key().accessKey()).orElseThrow().lastUse())
                .isEqualTo(new KeyUse(key.key().accessKey(), first, "127.0.0.1", "s3"));
    }
}
