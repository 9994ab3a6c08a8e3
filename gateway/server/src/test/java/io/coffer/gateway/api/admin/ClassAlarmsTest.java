package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.gateway.feature.history.MetricHistory;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Capacity and alarms of three hosts that each have a large disk of the default class and a small one of the class flash. */
final class ClassAlarmsTest extends AdminFixture {
    private static final DiskClass FLASH = new DiskClass("flash");
    private static final ProtectionScheme COPIES = new ProtectionScheme.Replicated(3);

    private final List<Disk> hard = new ArrayList<>();
    private final List<Disk> flash = new ArrayList<>();

    @BeforeEach
    void describeTheCluster() {
        for (int host = 1; host <= 3; host++) {
            NodeId node = new NodeId(new UUID(1, host));
            group.given()
                    .node(new Node(
                            node, Node.Role.DATASERVER, "h" + host, "s/r/h" + host, "h:1", "", Node.State.UP, false));
            hard.add(new Disk(new DiskId(new UUID(2, host)), node, "/hard", Disk.State.HEALTHY, 100_000, 90_000));
            flash.add(new Disk(new DiskId(new UUID(3, host)), node, "/flash", Disk.State.HEALTHY, 1000, 900)
                    .withClass(FLASH));
        }
        NodeId meta = new NodeId(new UUID(4, 1));
        group.given().node(new Node(meta, Node.Role.METASERVER, "m", "s/r/m", "h:1", "", Node.State.UP, false));
        group.given().group(new MetadataGroup(GroupId.SYSTEM, List.of(meta)));
        hard.forEach(group.given()::disk);
    }

    private void volume(int id, List<Disk> disks) {
        disks.forEach(group.given()::disk);
        group.given()
                .volume(new Volume(
                        new VolumeId(id),
                        1,
                        VolumeKind.of(COPIES).on(disks.getFirst().diskClass()).toString(),
                        COPIES,
                        Volume.State.OPEN,
                        disks.stream()
                                .map(disk -> new Member(disk.node(), disk.id()))
                                .toList()));
    }

    private void define(String name, DiskClass large) {
        volume(2, flash);
        group.execute(new ProtectionCommand.CreatePolicy(
                new ProtectionPolicy(name, COPIES, COPIES, 1 << 18, null, Sites.ANY, false, large, FLASH)));
    }

    private void mix() {
        volume(1, hard);
        define("mixed", DiskClass.DEFAULT);
    }

    private void leave(List<Disk> disks, long free) {
        disks.forEach(disk -> group.given()
                .disk(disk.withReport(free == 0 ? Disk.State.READ_ONLY : Disk.State.HEALTHY, disk.totalBytes(), free)));
    }

    private JsonNode expect(String... causes) {
        JsonNode report = ok("GET", "/v1/health", "");
        assertThat(report.get("causes")
                        .valueStream()
                        .map(cause -> Stream.of("severity", "kind", "subject")
                                .map(name -> cause.get(name).asString())
                                .collect(Collectors.joining(" "))))
                .as("%s", report)
                .containsExactly(causes);
        return report;
    }

    @Test
    void eachOfSeveralClassesHasItsCapacityAndAnUnusedOneIsNamed() {
        volume(1, hard);
        assertThat(expect().at("/capacity/classes")).isEmpty();
        flash.forEach(group.given()::disk);
        assertThat(expect().get("notices").findValuesAsString("kind")).contains("CLASS_UNUSED");
        mix();
        JsonNode report = expect();
        assertThat(report.get("notices").findValuesAsString("kind")).doesNotContain("CLASS_UNUSED");
        assertThat(report.at("/capacity/classes").findValuesAsString("freeBytes"))
                .containsExactly("270000", "2700");
        assertThat(report.at("/capacity/classes/1/policies/0").asString()).isEqualTo("mixed");
        assertThat(health.metrics().value("coffer.capacity.class.bytes", "disk_class", "flash", "use", "free"))
                .isEqualTo(2700);
        assertThat(health.metrics().value("coffer.capacity.bytes", "use", "free"))
                .isEqualTo(272_700);
    }

    @Test
    void fullFlashIsCriticalOnlyForAPolicyThatCannotOverflow() {
        mix();
        for (long free : new long[] {150, 10, 0}) {
            leave(flash, free);
            assertThat(expect("WARNING CLASS_OVERFLOWS disk class flash")
                            .get("summary")
                            .asString())
                    .contains("policy mixed")
                    .doesNotContain("fail");
            assertThat(ok("GET", "/v1/health", "")
                            .at("/capacity/classes/1/usableBytes")
                            .asLong())
                    .isZero();
        }
        define("fast", FLASH);
        leave(flash, 0);
        JsonNode report = expect("CRITICAL CLASS_FULL disk class flash");
        assertThat(report.get("summary").asString()).contains("the policy fast fail");
        assertThat(report.get("alarms").findValuesAsString("kind")).contains("DISK_FULL", "CLASS_OVERFLOWS");
        leave(flash, 900);
        expect();
    }

    @Test
    void fullerFlashDoesNotHideNearlyFullHardDisks() {
        volume(1, hard);
        define("fast", FLASH);
        leave(flash, 30);
        leave(hard, 8000);
        expect("WARNING DISK_NEARLY_FULL disk class default", "WARNING DISK_NEARLY_FULL disk class flash");
    }

    @Test
    void aFailedDiskExplainsTheLackAndTheOverflow() {
        mix();
        group.given().disk(flash.getFirst().withReport(Disk.State.FAILED, 1000, 900));
        assertThat(expect("WARNING DISK_MISSING h1:/flash").get("alarms").findValuesAsString("kind"))
                .contains("CLASS_LACKS_DISKS", "CLASS_OVERFLOWS");
    }

    @Test
    void aChangeOfClassThatCannotFinishIsOneAlarm() {
        mix();
        group.execute(new NodeCommand.SetDiskClass(flash.getFirst().id(), DiskClass.DEFAULT));
        JsonNode report = expect("WARNING DRAIN_BLOCKED h1:/flash");
        assertThat(report.at("/causes/0/remedy").asString()).contains("change the class back");
        assertThat(report.get("alarms").findValuesAsString("kind")).doesNotContain("VOLUMES_CROWDED");
        group.given().noVolumes();
        volume(1, hard);
        expect("WARNING CLASS_LACKS_DISKS disk class flash");
    }

    @Test
    void theConfiguredPolicyNeedsDisksOnlyWhileItIsTheDefault() {
        define("fast", FLASH);
        hard.forEach(disk -> group.given().disk(disk.withClass(FLASH)));
        expect("CRITICAL NO_OPEN_VOLUME disk class default");
        group.execute(new ProtectionCommand.SetDefaultPolicy(null, "fast"));
        assertThat(expect().at("/capacity/usableBytes").asLong())
                .as("without the margin of 3 %")
                .isEqualTo(87_870);
    }

    @Test
    void aSmallClassThatFillsIsForecastInAnEmptyStore() throws Exception {
        mix();
        MetricHistory gateway = new MetricHistory(
                metadata, new ClusterMapCache(metadata, clock, group::map), clock, new SecureRandom());
        for (int sample = 1; sample <= 15 * 26; sample++) {
            if (sample % 15 == 0) {
                leave(flash, 532 - 2 * sample / 15);
            }
            now += Duration.ofMinutes(4).toMillis();
            gateway.record(0);
        }
        assertThat(expect().at("/capacity/classes").findValuesAsString("dailyGrowthBytes"))
                .containsExactly("0", "144");
        define("fast", FLASH);
        leave(flash, 480);
        assertThat(Instant.parse(expect("WARNING STORE_FULL_SOON disk class flash")
                        .at("/capacity/expectedFull")
                        .asString()))
                .isEqualTo(Instant.ofEpochMilli(now).plus(Duration.ofDays(10)));
    }
}
