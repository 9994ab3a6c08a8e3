package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.NodeCommand.ReportDisk;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.node.DiskReporter;
import io.coffer.metaserver.background.node.NodeLimits;
import io.coffer.metaserver.background.reclaim.OrphanNotes;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterBootstrapTest {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(5, 5));
    private static final Node NODE = new Node(new NodeId(new UUID(1, 1)), "site/rack/node", "");

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = MemoryCluster.atFirstVersion(time, 1);

    private final MemoryMetadata metadata = cluster.metadata;
    private final ClusterBootstrap bootstrap = new ClusterBootstrap(metadata, time, new Random(4));

    /** The disk statuses that the node reports. */
    private List<DiskStatus> reported = List.of();

    private static List<DiskStatus> disks(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> TestValues.diskStatus(
                        new DiskId(new UUID(2, i)), "/disk" + i, Disk.State.HEALTHY, 1000, 900, 0, 7, ""))
                .toList();
    }

    /** The members on a disk that starts again, and new members, are behind until the repair has compared them. */
    private ClusterBootstrap.Ready startAndCatchUp(List<DiskStatus> disks, String policy) throws Exception {
        ClusterBootstrap.Ready ready = bootstrap.run(CLUSTER, NODE, disks, policy);
        for (Volume volume : ready.map().volumes().values()) {
            for (int index = 0; index < volume.members().size(); index++) {
                long marks = metadata.ask(new ClusterQuery.GetMemberMarks(volume.id(), index))
                        .marks();
                metadata.execute(TestValues.memberCaughtUp(volume.id(), index, volume.epoch(), marks, 7));
            }
        }
        return ready;
    }

    @Test
    void theFirstStartMakesEverything() throws Exception {
        ClusterBootstrap.Ready ready = bootstrap.run(CLUSTER, NODE, disks(1), "replica-1");
        assertThat(metadata.ask(new ClusterQuery.GetClusterId()).cluster()).isEqualTo(CLUSTER);
        assertThat(ready.root().root()).isTrue();
        assertThat(ready.root().canonicalId()).matches("[0-9a-f]{64}");
        assertThat(ready.map().nodes()).containsValue(NODE);
        assertThat(ready.map().disks().values()).singleElement().satisfies(disk -> {
            assertThat(disk.path()).isEqualTo("/disk0");
            assertThat(disk.freeBytes()).isEqualTo(900);
        });
        assertThat(ready.map().volumes()).hasSize(4);
    }

    @Test
    void aLaterStartChangesNothing() throws Exception {
        ClusterBootstrap.Ready first = bootstrap.run(CLUSTER, NODE, disks(3), "replica-2");
        int told = metadata.commands().size();
        ClusterBootstrap.Ready second = startAndCatchUp(disks(3), "replica-2");
        assertThat(second.root()).isEqualTo(first.root());
        assertThat(metadata.map().nodes()).isEqualTo(first.map().nodes());
        assertThat(metadata.map().disks()).isEqualTo(first.map().disks());
        assertThat(metadata.map().volumes()).isEqualTo(first.map().volumes());
        // It says its name again, which is how a foreign directory is noticed, and that its disks have started.
        assertThat(metadata.commands().size() - told).isEqualTo(1 + 3);
    }

    @Test
    void aDiskThatIsNotThereAnyMoreHasFailedUntilItComesBack() throws Exception {
        startAndCatchUp(disks(3), "replica-2");
        DiskId lost = disks(3).getLast().disk();
        assertThat(bootstrap
                        .run(CLUSTER, NODE, disks(2), "replica-2")
                        .map()
                        .disks()
                        .get(lost))
                .extracting(Disk::state)
                .isEqualTo(Disk.State.FAILED);
        assertThat(bootstrap
                        .run(CLUSTER, NODE, disks(3), "replica-2")
                        .map()
                        .disks()
                        .get(lost))
                .extracting(Disk::state)
                .isEqualTo(Disk.State.HEALTHY);
    }

    @Test
    void aStartThatWasInterruptedIsFinishedByTheNext() throws Exception {
        for (int failing = 0; failing < 30; failing++) {
            cluster.loseMetadata();
            metadata.intercept(Interceptor.losingAnswers().onceAfter(failing));
            ClusterBootstrap start = new ClusterBootstrap(metadata, time, new Random(failing));
            try {
                start.run(CLUSTER, NODE, disks(2), "replica-1");
            } catch (io.coffer.common.metadata.MetadataUnavailableException e) {
                // killed
            }
            metadata.intercept(Interceptor.NONE);
            start.run(CLUSTER, NODE, disks(2), "replica-1");
            assertThat(metadata.accounts()).hasSize(1);
            assertThat(metadata.map().volumes()).hasSize(4);
            assertThat(metadata.map().disks()).hasSize(2);
        }
    }

    @Test
    void metadataOfAnotherClusterAreRefused() throws Exception {
        startAndCatchUp(disks(1), "replica-1");
        assertThatThrownBy(() -> bootstrap.run(new ClusterId(new UUID(6, 6)), NODE, disks(1), "replica-1"))
                .isInstanceOf(RefusedException.class);
    }

    @Test
    void aPolicyThatWantsMoreDisksIsRefused() {
        assertThatThrownBy(() -> bootstrap.run(CLUSTER, NODE, disks(2), "replica-3"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("wants 3 disks, there are 2");
    }

    @ParameterizedTest
    @CsvSource({"1,1", "2,1", "4,1", "12,1", "2,2", "3,2", "5,2", "3,3", "4,3", "7,3"})
    void everyDiskHasItsShareOfVolumes(int disks, int copies) throws Exception {
        startAndCatchUp(disks(disks), "replica-" + copies);
        assertThat(metadata.map().volumes().size()).isGreaterThanOrEqualTo(Math.max(4, 2 * disks));
        assertThat(metadata.map().volumes().values())
                .allSatisfy(
                        volume -> assertThat(new HashSet<>(volume.members())).hasSize(copies));
        Map<DiskId, Long> memberships = memberships();
        assertThat(memberships).hasSize(disks);
        long most =
                memberships.values().stream().mapToLong(Long::longValue).max().orElseThrow();
        long least =
                memberships.values().stream().mapToLong(Long::longValue).min().orElseThrow();
        assertThat(most - least).isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1,2,1", "2,3,1", "2,3,2", "3,5,3", "1,8,1"})
    void newDisksGetVolumes(int before, int after, int copies) throws Exception {
        startAndCatchUp(disks(before), "replica-" + copies);
        Map<?, Volume> old = Map.copyOf(metadata.map().volumes());
        startAndCatchUp(disks(after), "replica-" + copies);
        assertThat(metadata.map().volumes()).containsAllEntriesOf((Map) old);
        int share = Math.max(4, 2 * after) * copies / after;
        assertThat(memberships())
                .hasSize(after)
                .allSatisfy((disk, count) -> assertThat(count).isGreaterThanOrEqualTo(share));
    }

    @ParameterizedTest
    @CsvSource({"1,1,3,3", "1,1,2,2", "2,2,4,3", "2,1,5,2"})
    void volumesFromBeforeGetAsManyCopiesAsThePolicyWants(int before, int copiesBefore, int after, int copies)
            throws Exception {
        startAndCatchUp(disks(before), "replica-" + copiesBefore);
        Map<VolumeId, Volume> old = Map.copyOf(metadata.map().volumes());
        for (int copiesNow = copiesBefore; copiesNow < copies; copiesNow++) {
            startAndCatchUp(disks(after), "replica-" + copies);
        }
        assertThat(metadata.map().volumes().values()).allSatisfy(volume -> {
            assertThat(volume.policy()).isEqualTo("replica-" + copies);
            assertThat(volume.members().stream().map(Member::disk).distinct()).hasSize(copies);
        });
        old.forEach((id, volume) -> assertThat(metadata.map().volumes().get(id).members())
                .startsWith(volume.members().toArray(new Member[0])));
        assertThat(memberships()).hasSize(after);
        int told = metadata.commands().size();
        startAndCatchUp(disks(after), "replica-" + copies);
        assertThat(metadata.commands().size() - told).as("nothing more to do").isEqualTo(1 + after);
    }

    @Test
    void aVolumeWhoseDiskIsMissingStaysAsItIs() throws Exception {
        startAndCatchUp(disks(1), "replica-1");
        Map<VolumeId, Volume> old = Map.copyOf(metadata.map().volumes());
        startAndCatchUp(disks(4).subList(1, 4), "replica-3");
        assertThat(metadata.map().volumes()).containsAllEntriesOf(old);
    }

    @Test
    void fewerCopiesAreNeverMade() throws Exception {
        startAndCatchUp(disks(3), "replica-3");
        Map<VolumeId, Volume> old = Map.copyOf(metadata.map().volumes());
        startAndCatchUp(disks(3), "replica-1");
        assertThat(metadata.map().volumes()).containsAllEntriesOf(old);
    }

    @Test
    void aCodeGetsCodedVolumesAndCopiesAndOlderVolumesGetMoreCopies() throws Exception {
        startAndCatchUp(disks(1), "replica-1");
        Map<VolumeId, Volume> old = Map.copyOf(metadata.map().volumes());
        startAndCatchUp(disks(8), "ec-4+2");
        assertThat(metadata.map().volumes().values().stream()
                        .collect(Collectors.groupingBy(Volume::policy, Collectors.counting())))
                .isEqualTo(Map.of("replica-2", 4L, "replica-3", 16L, "ec-4+2", 11L));
        startAndCatchUp(disks(8), "ec-4+2");
        assertThat(old.keySet().stream().map(metadata.map().volumes()::get).map(Volume::policy))
                .containsOnly("replica-3");
    }

    @Test
    void theFirstMembersAreSpreadToo() throws Exception {
        startAndCatchUp(disks(4), "replica-2");
        assertThat(metadata.map().volumes().values().stream()
                        .map(volume -> volume.members().getFirst())
                        .collect(Collectors.toSet()))
                .hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void aChangedDiskIsReportedAndASmallChangeIsNot() throws Exception {
        startAndCatchUp(disks(2), "replica-1");
        DiskReporter reporter = new DiskReporter(
                cluster.calls(), node -> reported, cluster.groups, new OrphanNotes(cluster.calls()), time);
        metadata.forgetCalls();
        DiskStatus first = disks(2).getFirst();
        reported = List.of(
                TestValues.diskStatus(first.disk(), first.path(), Disk.State.READ_ONLY, 1000, 1, 5, 8, "full"),
                disks(2).getLast());
        reporter.run();
        assertThat(metadata.commands()).containsExactly(new ReportDisk(first.disk(), Disk.State.READ_ONLY, 1000, 1, 8));
        reporter.run();
        assertThat(metadata.commands()).hasSize(1);
    }

    @Test
    void aDiskThatItsNodeDoesNotNameForLongHasFailed() throws Exception {
        startAndCatchUp(disks(2), "replica-1");
        DiskReporter reporter = new DiskReporter(
                cluster.calls(), node -> reported, cluster.groups, new OrphanNotes(cluster.calls()), time);
        DiskStatus gone = disks(2).getLast();
        metadata.forgetCalls();
        for (List<DiskStatus> statuses : List.of(disks(1), List.<DiskStatus>of(), disks(2), disks(1))) {
            reported = statuses; // it came back in between, so it is only now that it is gone
            time.advance(NodeLimits.DISK_GONE_AFTER.minusSeconds(1));
            reporter.run();
        }
        ReportDisk report = new ReportDisk(gone.disk(), Disk.State.FAILED, 1000, 900, 0);
        assertThat(metadata.commands()).doesNotContain(report);
        time.advance(NodeLimits.DISK_GONE_AFTER);
        reporter.run();
        assertThat(metadata.commands()).contains(report);
    }

    @Test
    void aDiskThatIsWrittenToIsReportedNowAndThen() throws Exception {
        startAndCatchUp(disks(2), "replica-1");
        DiskReporter reporter = new DiskReporter(
                cluster.calls(), node -> reported, cluster.groups, new OrphanNotes(cluster.calls()), time);
        reported = disks(2);
        reporter.run();
        metadata.forgetCalls();
        DiskStatus first = disks(2).getFirst();
        reported = List.of(
                TestValues.diskStatus(first.disk(), first.path(), first.state(), 1000, first.freeBytes(), 5, 77, ""),
                disks(2).getLast());
        time.advance(NodeLimits.SEQUENCE_REPORTED_EVERY.minusSeconds(1));
        reporter.run();
        assertThat(metadata.commands()).isEmpty();
        time.advance(Duration.ofSeconds(1));
        reporter.run();
        assertThat(metadata.commands())
                .contains(new ReportDisk(first.disk(), Disk.State.HEALTHY, 1000, first.freeBytes(), 77));
        metadata.forgetCalls();
        reporter.run();
        assertThat(metadata.commands()).isEmpty();
    }

    private Map<DiskId, Long> memberships() {
        return metadata.map().volumes().values().stream()
                .flatMap(volume -> volume.members().stream())
                .map(Member::disk)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    @Test
    void volumesAreMadeAndWidenedOnlyInTheDefaultClass() throws Exception {
        List<DiskStatus> disks = new ArrayList<>(disks(3));
        disks.set(0, disks.getFirst().withClass(new DiskClass("flash")));
        startAndCatchUp(disks.subList(0, 2), "replica-1");
        ClusterMap map = startAndCatchUp(disks, "replica-2").map();
        assertThat(map.volumes().values())
                .isNotEmpty()
                .allSatisfy(volume -> assertThat(volume.disks())
                        .hasSize(2)
                        .doesNotContain(disks.getFirst().disk()));
        assertThatThrownBy(() -> startAndCatchUp(disks, "replica-3"))
                .hasMessageContaining("wants 3 disks, there are 2");
    }
}
