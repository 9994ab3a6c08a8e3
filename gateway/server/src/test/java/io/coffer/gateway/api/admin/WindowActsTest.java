package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.store.tier.LockSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The protected acts on the recovery window of {@code backups}, which lasts an hour. */
final class WindowActsTest extends ActsFixture {

    private static final String PURGE = "POST buckets/backups/window/purge";

    @BeforeEach
    void makeBucket() {
        group.given().bucket("backups", ROOT);
        call("PUT buckets/backups/window {'length':'1h'}");
    }

    private void passMinutes(int minutes) {
        now += minutes * 60_000L;
    }

    /** Returns a moment at which the key has this text. */
    private String write(String text) {
        passMinutes(1);
        s3Done("PUT /backups/key " + text);
        passMinutes(1);
        return Instant.ofEpochMilli(now - 1000).toString();
    }

    private static String view(String moment) {
        return "POST buckets/backups/views {'name':'then','at':'" + moment + "'}";
    }

    private long keptVersions() {
        passMinutes(1);
        group.execute(GroupId.ONLY_BUCKETS, new ReclaimCommand.ReleaseParts(100));
        return call("GET buckets/backups/window").path("keptVersions").asLong();
    }

    @Test
    void freshApprovalsGiveNoPurge() {
        refused(send(PURGE), 409, "PurgeNotAllowed");
        for (int round = 0; round < 2; round++) {
            call("PATCH safeguards {'approvals':true,'waitingTime':'1s'}");
            passMinutes(60);
            refused(send(PURGE), 409, "PurgeNotAllowed");
            passMinutes(2);
            ask(PURGE);
            needsApproval(Act.CHANGE_SAFEGUARDS, "PATCH safeguards {'approvals':false}");
            refused(send(PURGE), 409, "PurgeNotAllowed");
        }
    }

    @Override
    LockSettings locks() {
        return new LockSettings(List.of(), false, Duration.ofDays(90), Optional.empty(), true, "RESCUE");
    }

    @Test
    void theRescueKeyPurgesAtOnce() throws Exception {
        write("first");
        write("second");
        accounts.ensureRootKey(ROOT, "RESCUE", ROOT_SECRET);
        use(new Key("RESCUE", ROOT_SECRET, ""));
        call(PURGE);
        assertThat(keptVersions()).isZero();
    }

    @Test
    void aPurgeSparesLaterRemovalsAndViews() {
        requireApprovals();
        passMinutes(62);
        String first = write("first");
        String second = write("second");
        String third = write("third");
        call(view(second));
        refused(send(PURGE), 409, "InUse");
        refused(send(PURGE + " {'until':'2099-01-01T00:00:00Z'}"), 400, "InvalidArgument");
        refused(send(PURGE + " {'until':''}"), 400, "InvalidArgument");
        assertThat(keptVersions()).isEqualTo(2);

        needsApproval(Act.PURGE_WINDOW, PURGE + " {'until':'" + second + "'}");
        assertThat(keptVersions()).isOne();
        assertThat(s3Done("GET /then/key").text()).isEqualTo("second");
        call("DELETE views/then");
        refused(send(view(first)), 409, "OutsideWindow");

        approve(bob, ask(PURGE));
        write("after the request");
        String until = call(PURGE).path("until").asString();
        assertThat(keptVersions()).isOne();
        refused(send(view(third)), 409, "OutsideWindow");
        call(view(until));
        assertThat(s3Done("GET /then/key").text()).isEqualTo("third");
    }

    @Test
    void aPurgeErasesADeletedBucket() {
        requireApprovals();
        passMinutes(62);
        BucketId id = group.bucket("backups").id();
        String alive = write("first");
        s3Done("DELETE /backups/key");
        s3Done("DELETE /backups");
        needsApproval(Act.PURGE_WINDOW, PURGE + " {'until':'" + alive + "'}");
        group.execute(new WindowCommand.AdvanceWindow(id));
        assertThat(keptVersions()).isOne();

        needsApproval(Act.PURGE_WINDOW, PURGE);
        group.execute(new WindowCommand.AdvanceWindow(id));
        assertThat(all("deleted-buckets", "name")).isEmpty();
    }

    @Test
    void aWindowGrowsFreely() {
        requireApprovals();
        call("PUT buckets/backups/window {'length':'2h'}");
        needsApproval(Act.SHORTEN_WINDOW, "PUT buckets/backups/window {'length':'off'}");
        assertThat(call("PUT buckets/backups/window {'length':'off'}")
                        .path("lengthSeconds")
                        .asLong())
                .isEqualTo(7200);
        call("PUT buckets/backups/window {'length':'2h'}");
    }

    @Test
    void aViewThatOutlastsTheWindowIsProtected() {
        requireApprovals();
        call(view(write("first")));
        passMinutes(62);
        needsApproval(Act.GIVE_UP_DATA, "DELETE views/then");
    }

    @Test
    void theDefaultsOfNewBucketsBecomeStrongerFreely() {
        requireApprovals();
        String days = " {'switches':{'s3.recovery-window-days':'%d'}}";
        call("PATCH profile" + days.formatted(14));
        call("PATCH accounts/lab/profile {'profile':'backup'}");
        call("PUT profiles/own" + days.formatted(7));
        call("PUT profiles/own" + days.formatted(8));
        needsApproval(Act.SHORTEN_WINDOW, "PUT tenants/mall/profile {'profile':'own'}");
        needsApproval(Act.SHORTEN_WINDOW, "PUT profiles/own {}");
        needsApproval(Act.SHORTEN_WINDOW, "PUT profiles/own" + days.formatted(0));
        needsApproval(Act.SHORTEN_WINDOW, "PATCH accounts/lab/profile" + days.formatted(13));
        needsApproval(Act.WEAKEN_DEFAULT_RETENTION, "PATCH accounts/lab/profile {'profile':''}");
        needsApproval(Act.SHORTEN_WINDOW, "PUT profile {}");
    }

    @Test
    void aRequestForApprovalDoesNotStoreAPurgeHook() {
        requireApprovals();
        call("PATCH profile {'switches':{'s3.recovery-window-days':'14'}}");

        String id = ask("PUT profile {'switches':{'delivery.purge-hook':'https://cdn.test/k3y'}}");

        assertThat(call("GET approvals/" + id).toString())
                .contains("purge-hook")
                .doesNotContain("k3y");
    }

    @Test
    void aWindowThatIsLengthenedDuringAFreeCallStays() {
        requireApprovals();
        justBefore(WindowCommand.SetWindow.class, () -> call("PUT buckets/backups/window {'length':'9h'}"));

        call("PUT buckets/backups/window {'length':'1h'}");
        passMinutes(600);
        group.execute(new WindowCommand.AdvanceWindow(group.bucket("backups").id()));

        assertThat(group.bucket("backups").window().lengthMillis())
                .isEqualTo(Duration.ofHours(9).toMillis());
    }

    @Test
    void aRollbackThatOutlastsTheWindowIsProtected() {
        requireApprovals();
        String start = "POST buckets/backups/rollback {'to':'" + write("first") + "'}";
        write("second");
        call(start);
        call("DELETE buckets/backups/rollback");
        call(start);
        passMinutes(62);

        needsApproval(Act.GIVE_UP_DATA, "DELETE buckets/backups/rollback");
    }
}
