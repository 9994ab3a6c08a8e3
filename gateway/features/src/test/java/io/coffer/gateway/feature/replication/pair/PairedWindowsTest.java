package io.coffer.gateway.feature.replication.pair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PairedWindowsTest {
    private static final long DAY = Duration.ofDays(1).toMillis();

    @AutoClose
    private final PairSite a = new PairSite(1);

    @AutoClose
    private final PairSite b = new PairSite(2);

    private BucketId photos;

    @BeforeEach
    void pair() throws Exception {
        a.addAccount();
        photos = a.addBucket(PairSite.ACME, "photos").id();
        a.pairWith(b, "first");
        change(new WindowCommand.SetWindow(photos, 14 * DAY));
    }

    private void change(WindowCommand command) throws Exception {
        new RecoveryWindows(a.metadata, a.buckets).change(command);
        a.settle();
    }

    private static WindowState stateAt(PairSite site) throws Exception {
        return site.group
                .ask(new WindowQuery.GetWindow(site.bucket("photos").id()))
                .windows()
                .getFirst()
                .state();
    }

    private void assertBothHaveTheWindow() throws Exception {
        assertThat(a.differences()).isEmpty();
        for (PairSite site : List.of(a, b)) {
            assertThat(site.problems()).isEmpty();
            assertThat(site.bucket("photos").window().lengthMillis()).isEqualTo(14 * DAY);
        }
    }

    @Test
    void aShorterWindowWaitsAtBothSitesAndCanBeTakenBack() throws Exception {
        change(new WindowCommand.SetWindow(photos, 0));
        assertBothHaveTheWindow();
        assertThat(stateAt(b).shortening().lengthMillis()).isZero();

        change(new WindowCommand.SetWindow(photos, 14 * DAY));
        assertBothHaveTheWindow();
        assertThat(stateAt(b).shortening()).isNull();
    }

    @Test
    void aWindowAboveTheLimitOfTheOtherSiteHoldsUpNothingElse() throws Exception {
        a.buckets.set(a.bucket("photos"), new BucketSetting.Locks(new ObjectLock(true, null)));

        change(new WindowCommand.SetWindow(photos, 91 * DAY));

        assertThat(a.problems()).singleElement().asString().contains("locks.longest-window");
        assertThat(stateAt(a).shortening()).isNull();
        assertThat(b.bucket("photos").window().lengthMillis()).isEqualTo(14 * DAY);
        assertThat(b.bucket("photos").settings().partition().lock().enabled()).isTrue();
    }

    @Test
    void aViewStaysAtItsSiteWhereItHoldsItsName() throws Exception {
        change(new WindowCommand.CreateView(photos, "friday", TimeUnit.MILLISECONDS.toMicros(a.now), DAY));
        assertBothHaveTheWindow();

        b.addBucket(PairSite.ACME, "friday");
        a.settle();
        assertThat(b.problems()).singleElement().asString().contains("a view");
        assertThat(b.flows).containsOnlyKeys("photos");

        change(new WindowCommand.DeleteView(photos, "friday"));
        assertBothHaveTheWindow();
        assertThat(a.bucket("friday")).isNotNull();
    }

    @Test
    void aDeletionFollowsAndSoDoesItsUndoing() throws Exception {
        String mark = a.flows.get("photos");
        a.buckets.delete(a.bucket("photos"));
        a.settle();
        for (PairSite site : List.of(a, b)) {
            assertThat(site.buckets.listWithDeleted(null, "", "", 10).buckets())
                    .extracting(Bucket::state)
                    .containsExactly(Bucket.State.DELETED);
        }

        change(new WindowCommand.UndeleteBucket(photos));

        assertBothHaveTheWindow();
        assertThat(a.flows.get("photos")).isNotEqualTo(mark);
        assertThat(b.flows).containsOnlyKeys("photos");
    }

    @Test
    void aDeletionThatTheOtherSiteRefusesStandsUntilItIsUndone() throws Exception {
        b.group.given().object(b.bucket("photos"), "k", 1);
        a.buckets.delete(a.bucket("photos"));
        a.settle();
        assertThat(a.bucket("photos")).isNull();
        assertThat(stateAt(b).shortening()).isNull();

        change(new WindowCommand.UndeleteBucket(photos));

        assertBothHaveTheWindow();
        assertThat(b.flows).containsOnlyKeys("photos");
    }
}
