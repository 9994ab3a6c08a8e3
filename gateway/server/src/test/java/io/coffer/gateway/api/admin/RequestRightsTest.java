package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.access.safeguard.Weakenings;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.store.tier.LockSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A credential counts in the requests for approval only with its own rights, and only while it has them. */
final class RequestRightsTest extends ActsFixture {
    private static final String END_WINDOW = "PUT buckets/vault/window {'length':'off'}";

    private Key owner;
    private Key backup;

    @BeforeEach
    void makeTarget() {
        owner = key("'account':'lab'");
        backup = keyOf(call("POST backup-targets {'bucket':'vault','program':'restic','account':'lab'}"));
    }

    private int veto(Key key, String id) {
        return as(key, "POST approvals/" + id + "/veto").status();
    }

    @Test
    void aLimitedKeyDoesNotVetoForItsHolder() {
        Key expiring = key("'account':'lab','expires':'1d'");
        requireApprovals();
        String id = idIn(as(owner, END_WINDOW));
        assertThat(List.of(veto(backup, id), veto(expiring, id))).containsOnly(404);
        assertThat(veto(expiring, idIn(as(expiring, END_WINDOW)))).isEqualTo(200);
        assertThat(stateOf(id)).isEqualTo("PENDING");
    }

    @Test
    void ownersVetoTheRequestsAboutTheirBucketsExceptThoseOfOperators() {
        Key clerk = user("lab", "clerk", "none");
        grant("lab", "clerk", "{'Effect':'Allow','Action':'admin:SetRecoveryWindow','Resource':'*'}");
        Key head = user("office", "head", "tenant-admin");
        List<Key> strangers = List.of(user("shop", "boss", "tenant-admin"), key("'account':'office'"), backup);
        requireApprovals();
        for (Key vetoing : List.of(owner, head)) {
            String id = idIn(as(clerk, END_WINDOW));
            assertThat(strangers).allMatch(stranger -> veto(stranger, id) == 404);
            assertThat(veto(vetoing, id)).isEqualTo(200);
            assertThat(stateOf(id)).isEqualTo("VETOED");
        }
        String ofOperator = ask(END_WINDOW);
        assertThat(as(owner, "GET approvals").text()).contains(ofOperator).doesNotContain(ann.id());
        assertThat(veto(owner, ofOperator)).isEqualTo(403);
    }

    @Test
    void anApprovalEndsWithTheRoleOfItsApprover() {
        Key cay = user("root", "cay", "full");
        requireApprovals();
        String id = ask(END_WINDOW);
        approve(cay, id);
        needsApproval(Act.CHANGE_OPERATOR, "POST accounts/root/users/cay/disable");
        assertThat(ask(END_WINDOW)).isNotEqualTo(id);
        assertThat(stateOf(id)).isEqualTo("VETOED");
    }

    @Test
    void oneTenantLeavesRoomForTheRequestsOfAnother() {
        List<Key> noisy = IntStream.range(0, 3)
                .mapToObj(_ -> key("'account':'lab','expires':'1d'"))
                .toList();
        Key quiet = key("'account':'shop'");
        call("POST backup-targets {'bucket':'till','program':'restic','account':'shop'}");
        requireApprovals();
        String last = "";
        for (int i = 1; i <= 120; i++) {
            last = as(noisy.get(i % 3), END_WINDOW.replace("off", i + "h")).text();
        }
        assertThat(last).contains("LimitExceeded");
        assertThat(stateOf(idIn(as(quiet, END_WINDOW.replace("vault", "till")))))
                .isEqualTo("PENDING");
    }

    @Test
    void aLongerWindowDoesNotPutAPurgeOff() {
        call("PUT buckets/vault/window {'length':'15d'}");
        requireApprovals();
        now += Duration.ofDays(16).toMillis();
        assertThat(as(owner, "PUT buckets/vault/window {'length':'90d'}").status())
                .isEqualTo(200);
        now += Duration.ofDays(1).toMillis();
        needsApproval(Act.PURGE_WINDOW, "POST buckets/vault/window/purge");
    }

    @Test
    void weakeningATargetAndPausingTheReturnOfLockedBytesAreProtected() {
        requireApprovals();
        call("PUT backup-targets/vault {'longestLock':'29d'}");
        needsApproval(Act.CHANGE_BACKUP_TARGET, "PUT backup-targets/vault {'longestLock':'30d'}");
        needsApproval(Act.CHANGE_BACKUP_TARGET, "DELETE backup-targets/vault");
        needsApproval(Act.CHANGE_TIER, "POST jobs/tier-locks/pause");
    }

    @Test
    void wrongCodesThatPauseTheDeviceOfAnOperatorAreAnnounced() throws Exception {
        requireApprovals();
        Safeguards safeguards = gateway.identities().safeguards();
        safeguards.notePause(idOf("lab").value(), "of-a-customer");
        safeguards.notePause(ROOT.value(), "of-the-root");
        assertThat(safeguards.weakenings().all())
                .filteredOn(one -> one.act() == Act.PAUSE_DEVICE)
                .map(Weakenings.Weakening::subject)
                .containsExactly("of-the-root");
    }

    @Test
    void aNamedOperatorSetsUpATargetForTheRootAccount() {
        use(ann);
        call("POST backup-targets {'bucket':'mine','program':'restic'}");
        assertThat(group.bucket("mine").owner()).isEqualTo(ROOT);
    }

    @Override
    LockSettings locks() {
        return new LockSettings(List.of(), false, Duration.ofDays(90), Optional.of(Duration.ofDays(30)), false, "");
    }

    @Test
    void theHostsBoundTheLocksOfEveryBucket() {
        s3Done("PUT /locked", "x-amz-bucket-object-lock-enabled", "true");
        Function<Integer, FakeExchange> lock = days -> s3(
                "PUT /locked/a x",
                "x-amz-object-lock-mode",
                "COMPLIANCE",
                "x-amz-object-lock-retain-until-date",
                Instant.ofEpochMilli(now).plus(Duration.ofDays(days)).toString());
        assertThat(lock.apply(30).status()).isEqualTo(200);
        assertThat(lock.apply(31).text()).contains("locks.longest-retention in the configuration of this host");
        assertThat(s3("PUT /locked/a x", "x-amz-object-lock-legal-hold", "ON").text())
                .contains("locks.allow-holds");
    }
}
