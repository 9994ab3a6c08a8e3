package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.job.BackupJob;
import io.coffer.common.backup.job.BackupOrder;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.Backing;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.feature.durability.Losses;
import io.coffer.gateway.feature.durability.ProtectionPlan;
import io.coffer.gateway.feature.durability.Tolerance;
import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.AlarmKind;
import io.coffer.gateway.feature.health.CertificateInventory;
import io.coffer.gateway.feature.health.KnownCertificate;
import io.coffer.gateway.store.tier.TierLocks;
import io.coffer.gateway.store.tier.TierState;
import io.coffer.metaserver.memory.Interceptor;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Each kind of alarm, and the fault tolerance, in a cluster of three hosts with one volume of three copies. */
final class AlarmsTest extends AdminFixture {
    private static final NodeId GATEWAY = node(9);

    private final List<Node> nodes = new ArrayList<>();
    private final List<Disk> disks = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final List<MetadataGroup> groups = new ArrayList<>();
    private boolean hasVolume = true;

    private static NodeId node(int number) {
        return new NodeId(new UUID(0, number));
    }

    private static DiskId disk(int number) {
        return new DiskId(new UUID(1, number));
    }

    @BeforeEach
    void describeTheCluster() {
        for (int i = 0; i < 3; i++) {
            nodes.add(
                    new Node(node(i), Node.Role.DATASERVER, "data-" + i, "s/r/h" + i, "h:1", "", Node.State.UP, false));
            disks.add(new Disk(disk(i), node(i), "/mnt/" + i, Disk.State.HEALTHY, 1000, 900));
            members.add(new Member(node(i), disk(i)));
        }
        nodes.add(new Node(GATEWAY, Node.Role.GATEWAY, "gateway", "s/r/h0", "h:1", "", Node.State.UP, false));
    }

    private JsonNode report() {
        Volume volume = new Volume(
                new VolumeId(1), 1, "replica-3", new ProtectionScheme.Replicated(3), Volume.State.OPEN, members);
        group.given()
                .map(ClusterMap.of(
                        group.map().revision() + 1, nodes, disks, hasVolume ? List.of(volume) : List.of(), groups));
        return ok("GET", "/v1/health", "");
    }

    /** Asserts the kinds of all alarms, which the status and the metrics must show alike, and returns the first. */
    private JsonNode expect(AlarmKind... kinds) {
        JsonNode alarms = report().get("alarms");
        assertThat(alarms.valueStream()
                        .map(alarm -> AlarmKind.valueOf(alarm.get("kind").asString())))
                .containsExactly(kinds);
        assertThat(ok("GET", "/v1/status", "").get("alarms")).isEqualTo(alarms);
        for (AlarmKind kind : AlarmKind.values()) {
            if (!kind.isOnlyCause()) {
                assertThat(metric(kind)).isEqualTo(Collections.frequency(List.of(kinds), kind));
            }
        }
        alarms.forEach(alarm -> assertThat(List.of(
                        alarm.get("problem").asString(), alarm.get("remedy").asString()))
                .allMatch(sentence -> sentence.matches("[A-Z].*\\.")));
        return alarms.path(0);
    }

    private long metric(AlarmKind kind) {
        return health.metrics()
                .value(
                        "coffer.alarms",
                        "kind",
                        kind.name().toLowerCase(Locale.ROOT),
                        "severity",
                        kind.severity().name().toLowerCase(Locale.ROOT));
    }

    private String tolerance() {
        return report().get("tolerance")
                .valueStream()
                .map(level -> level.get("failures").asInt() + " "
                        + level.get("domain").asString())
                .collect(Collectors.joining(", "));
    }

    private void set(int index, Disk.State state, long free) {
        disks.set(index, disks.get(index).withReport(state, 1000, free));
    }

    private void stop(int index) {
        nodes.set(index, nodes.get(index).withState(Node.State.DOWN));
    }

    private static DiskStatus status(int index, Disk.State state, String reason) {
        return TestValues.diskStatus(disk(index), "/mnt/" + index, state, 1000, 900, 0, 1, reason);
    }

    @Test
    void aHealthyClusterHasNone() {
        expect();
        assertThat(tolerance()).isEqualTo("2 disk, 2 host");
    }

    @Test
    void aSlowDiskIsNamedAndCostsNoTolerance() {
        disks.set(1, disks.get(1).withSlow(true));
        assertThat(expect(AlarmKind.DISK_SLOW).get("diskId").asString()).isEqualTo(disk(1).toString());
        assertThat(tolerance()).isEqualTo("2 disk, 2 host");
    }

    @Test
    void aClusterWithoutVolumesIsNotHealthy() {
        hasVolume = false;
        expect(AlarmKind.NO_OPEN_VOLUME);
        assertThat(tolerance()).isEqualTo("0 disk, 0 host");
    }

    @Test
    void aSingleNodeNamesTheDirectoryThatItsOperatorMounts() {
        nodes.set(0, new Node(node(0), Node.Role.DATASERVER, "", "s/r/h0", "h:1", "", Node.State.UP, false));
        disks.set(0, new Disk(disk(0), node(0), "/mnt/0/disk", Disk.State.FAILED, 1000, 900));
        assertThat(report().at("/alarms/0/subject").asString()).isEqualTo("/mnt/0 on this server");
    }

    @Test
    void aBrokenDiskIsNamedWithItsHostUntilItIsDeclaredLost() {
        set(1, Disk.State.FAILED, 900);
        JsonNode alarm = expect(AlarmKind.DISK_MISSING, AlarmKind.REPAIR_BLOCKED, AlarmKind.VOLUMES_DEGRADED);
        assertThat(alarm.get("subject").asString()).isEqualTo("/mnt/1 on data-1 (host h1)");
        assertThat(alarm.get("diskId").asString()).isEqualTo(disk(1).toString());
        assertThat(tolerance()).isEqualTo("1 disk, 1 host");

        diskStatuses.add(status(1, Disk.State.FAILED, "fsync failed"));
        assertThat(expect(AlarmKind.DISK_FAILED, AlarmKind.REPAIR_BLOCKED, AlarmKind.VOLUMES_DEGRADED)
                        .toString())
                .contains("fsync failed");

        disks.set(1, new Disk(disk(1), node(1), "", Disk.State.FAILED, 1000, 900));
        assertThat(expect(AlarmKind.REPAIR_BLOCKED, AlarmKind.VOLUMES_DEGRADED)
                        .get("remedy")
                        .asString())
                .startsWith("Add a node or a disk");
    }

    @Test
    void theWorstDiskCountsThoughTheAverageIsFine() {
        set(0, Disk.State.HEALTHY, 80);
        set(2, Disk.State.HEALTHY, 50);
        assertThat(expect(AlarmKind.DISK_NEARLY_FULL).toString()).contains("/mnt/2", "95% full", "fullest of 2");
        set(0, Disk.State.READ_ONLY, 500);
        set(2, Disk.State.READ_ONLY, 0);
        expect(AlarmKind.DISK_FULL, AlarmKind.DISK_READ_ONLY);
    }

    @Test
    void anEmptyStoreOnABusyFileSystemIsNearlyFullOnlyAtTheEnd() {
        diskStatuses.add(status(0, Disk.State.HEALTHY, ""));
        set(0, Disk.State.HEALTHY, 50);
        expect();
        set(0, Disk.State.HEALTHY, 10);
        expect(AlarmKind.DISK_NEARLY_FULL);
    }

    @Test
    void aBusyFileSystemDoesNotBecomeNearlyFullWhenItsNodeStops() {
        diskStatuses.add(status(0, Disk.State.HEALTHY, ""));
        set(0, Disk.State.HEALTHY, 50);
        stop(0);
        expect(AlarmKind.NODE_DOWN, AlarmKind.REPAIR_BLOCKED, AlarmKind.VOLUMES_DEGRADED);
    }

    @Test
    void eachNodeThatStopsMakesItWorse() {
        stop(0);
        assertThat(expect(AlarmKind.NODE_DOWN, AlarmKind.REPAIR_BLOCKED, AlarmKind.VOLUMES_DEGRADED)
                        .get("nodeId")
                        .asString())
                .isEqualTo(node(0).toString());
        stop(1);
        expect(AlarmKind.VOLUMES_AT_RISK, AlarmKind.NODE_DOWN, AlarmKind.NODE_DOWN, AlarmKind.REPAIR_BLOCKED);
        assertThat(report().get("writesMayFail").asBoolean()).isTrue();
        assertThat(tolerance()).isEqualTo("0 disk, 0 host");
        stop(2);
        assertThat(report().at("/alarms/0/kind").asString()).isEqualTo("VOLUMES_UNAVAILABLE");
    }

    @Test
    void aCopyThatIsBeingRebuiltDoesNotCountYet() {
        members.set(0, members.getFirst().behindSince(Member.BEHIND_FROM_THE_START));
        expect(AlarmKind.VOLUMES_DEGRADED);
        assertThat(tolerance()).isEqualTo("1 disk, 1 host");
    }

    @Test
    void aDamagedChunkLowersTheTolerance() {
        diskStatuses.add(status(0, Disk.State.HEALTHY, "").withRepair(new RepairReport(0, 1, List.of())));
        expect(AlarmKind.CHUNKS_AWAIT_REPAIR);
        assertThat(tolerance()).isEqualTo("1 disk, 1 host");
    }

    @Test
    void twoCopiesOnOneHostAreCrowded() {
        disks.add(new Disk(disk(3), node(0), "/mnt/3", Disk.State.HEALTHY, 1000, 900));
        members.set(2, new Member(node(0), disk(3)));
        expect(AlarmKind.VOLUMES_CROWDED);
        assertThat(tolerance()).isEqualTo("2 disk, 1 host");
    }

    /** The devices are those of the three directories of a single node, whose map knows no drives. */
    @ParameterizedTest
    @CsvSource({"a a a, 1, 0", "a a b, 2, 0", "a b c, 3, 1"})
    void directoriesOnOneDeviceCountOnce(String devices, int present, int failures) {
        disks.clear();
        for (int i = 0; i < 3; i++) {
            disks.add(new Disk(disk(i), node(0), "/mnt/" + i, Disk.State.HEALTHY, 1000, 900));
            members.set(i, new Member(node(0), disk(i)));
            diskStatuses.add(status(i, Disk.State.HEALTHY, "").withBacking(new Backing("", devices.split(" ", -1)[i])));
        }
        JsonNode report = report();
        assertThat(report.at("/tolerance/0/present").asInt()).isEqualTo(present);
        assertThat(report.at("/tolerance/0/failures").asInt()).isEqualTo(failures);

        ProtectionPlan plan = ProtectionPlan.of(
                group.map(),
                new MemberSizes(diskStatuses),
                ProtectionPolicy.of(ProtectionScheme.parse("replica-3")),
                "replica-3");
        assertThat(plan.outlook().orElseThrow().losses().getFirst())
                .extracting(Losses::present, Losses::reads)
                .containsExactly(present, failures);
    }

    @Test
    void theMetadataLimitTheTolerance() {
        List<NodeId> voters = List.of(node(4), node(5), node(6));
        voters.forEach(id -> nodes.add(
                new Node(id, Node.Role.METASERVER, "meta-" + id, "s/r/" + id, "h:1", "h:2", Node.State.UP, false)));
        assertThat(report().at("/tolerance/0/limitedByMetadata").asBoolean()).isFalse();
        groups.add(new MetadataGroup(GroupId.SYSTEM, voters));
        expect();
        assertThat(report().at("/tolerance/0/limitedByMetadata").asBoolean()).isFalse();
        assertThat(report().at("/tolerance/1/reason").asString()).isEqualTo("The metadata need 2 of their 3 copies.");
        assertThat(Tolerance.of(group.map(), Set.of(GroupId.SYSTEM), true, false))
                .extracting(Tolerance::failures)
                .containsExactly(2, 0, 0);
        assertThat(tolerance()).isEqualTo("2 disk, 1 system disk, 1 host");
        groups.set(0, groups.getFirst().withBehind(List.of(node(5))));
        expect(AlarmKind.METADATA_DEGRADED);
        assertThat(tolerance()).isEqualTo("2 disk, 0 system disk, 0 host");
    }

    @Test
    void aDirectoryLacksItsCopyOfTheMetadata() {
        copied = false;
        expect(AlarmKind.METADATA_DEGRADED);
        assertThat(tolerance()).isEqualTo("1 disk, 1 host");
    }

    @Test
    void unreachableMetadataAreAnAlarmAndAScrapeAsksNobody() throws Exception {
        expect();
        group.intercept(Interceptor.unavailable());
        assertThat(health.check().alarms()).extracting(Alarm::kind).containsExactly(AlarmKind.METADATA_UNREACHABLE);
        group.forgetCalls();
        assertThat(metric(AlarmKind.METADATA_UNREACHABLE)).isOne();
        assertThat(group.calls()).isEmpty();
    }

    @Test
    void aBackupFailsAndThenIsOverdue() throws Exception {
        backups.noteBackup(now);
        backups.begin(new BackupOrder("/backups", "", false, "", "", "", "", "", "", ""), node(0));
        backups.report(1, BackupJob.Progress.running(5, 10));
        now += Duration.ofHours(1).toMillis();
        expect(AlarmKind.BACKUP_FAILED);
        now += Duration.ofDays(2).toMillis();
        expect(AlarmKind.BACKUP_OVERDUE);
    }

    @Test
    void lockedVersionsLieInATierThatDoesNotLockThem() throws Exception {
        TierLocks.stored(metadata).update(_ -> Map.of("1", new TierLocks("COLD", false, now, 2, List.of("vault/k"))));
        expect(AlarmKind.LOCKED_VERSIONS_EXPOSED);
        assertThat(ok("GET", "/v1/health", "").toString()).contains("COLD", "2 locked versions", "vault/k");
        TierLocks.stored(metadata).update(_ -> Map.of("1", new TierLocks("COLD", true, now, 2, List.of("vault/k"))));
        expect();
    }

    @Test
    void aNewLockHasWaitedForAMinuteWhateverTheJobsDo() {
        GroupId buckets = GroupId.ONLY_BUCKETS;
        BucketId vault = group.given().bucket("vault", ROOT).id();
        group.execute(buckets, new TierCommand.QueueMoves(vault, List.of("k"), true));
        now += Duration.ofSeconds(50).toMillis();
        group.execute(buckets, new TierCommand.QueueMoves(vault, List.of("a", "k"), true));
        expect();

        now += Duration.ofSeconds(20).toMillis();
        assertThat(expect(AlarmKind.LOCKED_VERSIONS_EXPOSED).get("problem").asString())
                .contains("on vault/k, has waited for 1 minute.");

        List<Revisit> oldest = group.ask(buckets, new TierQuery.ListNewLocks(new ListRevisits(null, 1)))
                .revisits();
        group.execute(buckets, new TierCommand.FinishMoves(oldest, true));
        expect();
    }

    @Test
    void aTierHasLostObjects() throws Exception {
        StorageClass cold = tiers.define("COLD", "replica-3", null, false);
        tiers.change(cold, state -> state.withLosses(new TierState.Losses(2, 1)));
        assertThat(expect(AlarmKind.TIER_OBJECTS_UNREADABLE).get("problem").asString())
                .contains("2 lost and 1 archived");
        tiers.change(cold, state -> state.withLosses(null));
        expect();
    }

    private void restartWithClockAhead(Duration step) throws Exception {
        now += step.toMillis();
        group.changeLeader(GroupId.SYSTEM);
        metadata.advanceLockClock();
    }

    @Test
    void aClockThatContradictsTheMetadataRaisesAnAlarm() throws Exception {
        restartWithClockAhead(Duration.ofDays(3));
        expect();
        restartWithClockAhead(Duration.ofDays(362));
        assertThat(expect(AlarmKind.CLOCK_JUMPED).get("problem").asString()).contains("364 days later");
        restartWithClockAhead(Duration.ofDays(-365));
        expect(AlarmKind.CLOCK_BEHIND);
    }

    @Test
    void shortDowntimesDoNotAddUpToAnAlarm() throws Exception {
        for (int weekend = 0; weekend < 3; weekend++) {
            restartWithClockAhead(Duration.ofDays(3));
        }
        expect();
        restartWithClockAhead(Duration.ofDays(5));
        restartWithClockAhead(Duration.ofDays(3));
        expect(AlarmKind.CLOCK_JUMPED);
    }

    @Test
    void noStoreNamesCustomersToEverybodyInItsMetrics() throws Exception {
        scraped = """
                # HELP coffer_quota_used The use
                coffer_quota_used{kind="tenant",name="campus",resource="bytes"} 1
                coffer_rate_limit{kind="tenant",name="campus",resource="lists"} 1
                # TYPE coffer_bucket_objects gauge
                coffer_bucket_objects{bucket="photos"} 1
                coffer_up 1
                """;

        assertThat(unsigned("GET", "/metrics").text()).matches("# .* withheld.*metrics-from.*\ncoffer_up 1\n");
    }

    @Test
    void orphansAwaitADecision() throws Exception {
        HeldOrphans held = HeldOrphans.NONE.with(
                disk(0), List.of(new HeldOrphans.Item(disk(0), HeldOrphans.Reason.MANY, 1, 10, false)));
        NamedValue.ofBytes(metadata, ValueNames.HELD_ORPHANS).update(_ -> held.encode());
        expect(AlarmKind.ORPHANS_HELD);
        done(run("DELETE", "/v1/orphans/" + disk(0), ""));
        expect();
    }

    @Test
    void theCertificateOfAnotherGatewayExpires() throws Exception {
        Instant end = clock.instant().plus(Duration.ofDays(15));
        CertificateInventory other =
                new CertificateInventory(metadata, domains, Optional::empty, () -> ClusterKey.make(new SecureRandom()));
        other.include(() -> List.of(new KnownCertificate(KnownCertificate.Kind.TLS, "s3.example.com", end)));
        other.report(GATEWAY);
        expect();
        now += Duration.ofDays(2).toMillis();
        assertThat(expect(AlarmKind.CERTIFICATE_EXPIRING).get("subject").asString())
                .isEqualTo("s3.example.com on gateway");
        now = end.toEpochMilli();
        expect(AlarmKind.CERTIFICATE_EXPIRED);
        assertThat(ok("GET", "/v1/certificates", "").get("items").toString())
                .isEqualTo(
                        "[{\"kind\":\"TLS\",\"name\":\"s3.example.com\",\"node\":\"gateway\",\"expires\":\"%s\",\"state\":\"EXPIRED\",\"nextRenewal\":\"\",\"lastError\":\"\"}]",
                        end);
    }

    @Test
    void jobsFail() throws Exception {
        NamedValue.ofText(metadata, ValueNames.JOB_REPORT + GATEWAY)
                .update(
                        _ ->
                                "1\nrewrap\tFAILING\t1\t0\t0\t0\t1\tno key\nroot-key-watch\tFAILING\t1\t0\t0\t0\t1\tsealed\nkey-usage\tIDLE\t1\t0\t0\t0\t1\tearlier\n");
        expect(AlarmKind.ROOT_KEY_UNUSABLE, AlarmKind.JOB_FAILING);
        NamedValue.ofText(metadata, ValueNames.JOB_REPORT + GATEWAY)
                .update(_ -> "1\nkey-store\tFAILING\t1\t0\t0\t0\t1\tno key\n");
        assertThat(expect(AlarmKind.ROOT_KEY_UNUSABLE).get("problem").asString())
                .contains("no key");
    }

    @Test
    void aJobIsLateByAnHour() throws Exception {
        NamedValue.ofText(metadata, ValueNames.JOB_REPORT + GATEWAY)
                .update(_ -> "1\nrewrap\tPAUSED\t1\t0\t0\t0\t0\t\t3600\npacking\tIDLE\t1\t0\t0\t0\t0\t\t3599\n");
        expect(AlarmKind.JOB_LATE);
        assertThat(ok("GET", "/v1/jobs/packing", "").get("lateSeconds").asLong())
                .isEqualTo(3599);
    }

    @Test
    void stoppedWorkLeadsToItsStatus() throws Exception {
        NamedValue.ofText(metadata, ValueNames.JOB_REPORT + GATEWAY)
                .update(_ -> "1\nevent-delivery\tIDLE\t1\t0\t0\t0\t0\t\t0\tThe work for the bucket logs waits.\n");
        assertThat(expect(AlarmKind.WORK_STOPPED).get("remedy").asString()).contains("'coffer admin event backlog'");
        NamedValue.ofText(metadata, ValueNames.JOB_REPORT + GATEWAY)
                .update(_ -> "1\nkey-store\tIDLE\t1\t0\t0\t0\t0\t\t0\tThe work for the bucket logs waits.\n");
        assertThat(expect(AlarmKind.WORK_STOPPED).get("remedy").asString()).contains("the same encryption key");
    }

    @Test
    void theCrossCheckOfADataserverIsLate() {
        RepairReport report =
                RepairReport.IDLE.withChecks(List.of(new RepairReport.Check("cross-check", 1, 2, 3, 7200)));
        diskStatuses.add(status(0, Disk.State.HEALTHY, "").withRepair(RepairReport.fromMessage(report.toMessage())));
        // All three dataservers give this answer.
        expect(AlarmKind.JOB_LATE, AlarmKind.JOB_LATE, AlarmKind.JOB_LATE);
        assertThat(ok("GET", "/v1/jobs/cross-check", "").get("lateSeconds").asLong())
                .isEqualTo(7200);
    }
}
