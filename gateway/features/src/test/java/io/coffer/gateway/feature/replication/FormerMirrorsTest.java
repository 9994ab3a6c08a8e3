package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.replica.TrialReport;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.feature.replication.link.DestinationTrial;
import io.coffer.gateway.feature.replication.link.OwnSite;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormerMirrorsTest {
    private static ReplicationDestination destination(String name, String finding) {
        return new ReplicationDestination(
                        new RemoteBucket("other", name),
                        ReplicationDestination.Kind.FOREIGN,
                        new ReplicationDestination.Generation(1, false),
                        "",
                        List.of(ReplicationRule.ofAll("all", "")))
                .with(new TrialReport(List.of(finding), List.of(), false));
    }

    @Test
    void theReceiptsOfAMirrorAreOutdatedOnceAndThoseOfOtherDestinationsNever() throws Exception {
        try (SimulatedSite source = new SimulatedSite("site1", new ManualTime(1_800_000_000_000L), Duration.ZERO, 1)) {
            OwnSite site = source.site();
            List<ReplicationDestination> stored =
                    List.of(destination("mirror", FormerMirrors.MARK), destination("sound", "Another finding."));
            site.subscriptions()
                    .change(
                            source.bucket(),
                            _ -> stored.stream().map(one -> one.subscription(0)).toList());
            source.put("key", "1");
            assertThat(send(source)).containsExactly("mirror", "sound");

            new FormerMirrors(site).recheck();
            assertThat(send(source)).containsExactly("mirror");

            new FormerMirrors(site).recheck();
            assertThat(send(source)).isEmpty();
        }
    }

    @Test
    void aNewTrialThatRemovesTheMarkOutdatesTheReceipts() throws Exception {
        try (SimulatedSite source = new SimulatedSite("site1", new ManualTime(1_800_000_000_000L), Duration.ZERO, 1)) {
            FormerMirrors mirrors = new FormerMirrors(source.site());
            ReplicationDestination mirror = destination("mirror", FormerMirrors.MARK);
            ReplicationDestination sound = destination("sound", "Another finding.");

            ReplicationDestination tried = mirrors.with(mirror, TrialReport.NONE);

            assertThat(tried.trial()).isEqualTo(TrialReport.NONE);
            assertThat(tried.generation().millis())
                    .isGreaterThan(mirror.generation().millis());
            assertThat(mirrors.with(mirror, mirror.trial()).generation()).isEqualTo(mirror.generation());
            assertThat(mirrors.with(sound, TrialReport.NONE).generation()).isEqualTo(sound.generation());
        }
    }

    @Test
    void theMarkIsShownAsTheFindingOfThisRelease() {
        assertThat(FormerMirrors.reworded(List.of(FormerMirrors.MARK, "Another finding.")))
                .containsExactly(DestinationTrial.NO_VERSIONING, "Another finding.");
    }

    /** Stores a receipt for each destination that waits for the version, and returns their names. */
    private static List<String> send(SimulatedSite source) throws Exception {
        ObjectVersion version = source.versions().values().iterator().next();
        List<ReplicationDestination> waiting =
                source.site().subscriptions().of(source.bucket()).replication().destinations().stream()
                        .filter(one -> one.isOutstanding(version, false))
                        .toList();
        source.site()
                .objects()
                .replicas()
                .note(
                        source.bucket(),
                        waiting.stream()
                                .map(one -> one.receiptFor(version, "", ""))
                                .toList(),
                        List.of());
        return waiting.stream().map(one -> one.bucket().bucket()).sorted().toList();
    }
}
