package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The folding of alarms, on three hosts that each have all roles and one disk, with one volume of three copies. */
final class CausesTest extends AdminFixture {
    private final List<Node> nodes = new ArrayList<>();
    private final List<Disk> disks = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final List<NodeId> voters = new ArrayList<>();

    @BeforeEach
    void describeTheCluster() {
        for (int host = 1; host <= 3; host++) {
            join(host, "r1");
            members.add(
                    new Member(id(host, Node.Role.DATASERVER), disks.getLast().id()));
            voters.add(id(host, Node.Role.METASERVER));
        }
    }

    private static NodeId id(int host, Node.Role role) {
        return new NodeId(new UUID(host, role.name().charAt(0)));
    }

    private void join(int host, String rack) {
        for (Node.Role role : Node.Role.values()) {
            String name = "store-" + host + "-" + role.name().toLowerCase(Locale.ROOT);
            nodes.add(new Node(
                    id(host, role), role, name, "s/" + rack + "/store-" + host, "h:1", "", Node.State.UP, false));
        }
        addDisk(host, "/disks/1");
    }

    private Disk addDisk(int host, String path) {
        DiskId id = new DiskId(new UUID(9, disks.size()));
        disks.add(new Disk(id, id(host, Node.Role.DATASERVER), path, Disk.State.HEALTHY, 1000, 900));
        return disks.getLast();
    }

    private void change(int host, UnaryOperator<Node> change) {
        nodes.replaceAll(node -> node.location().endsWith("-" + host) ? change.apply(node) : node);
    }

    private void stop(int host) {
        change(host, node -> node.withState(Node.State.DOWN));
    }

    private void fail(int index) {
        Disk disk = disks.get(index).withReport(Disk.State.FAILED, 1000, 900);
        disks.set(index, disk);
        diskStatuses.add(TestValues.diskStatus(disk.id(), disk.path(), disk.state(), 1000, 900, 0, 1, "I/O error"));
    }

    private void rebuildOn(int slot, Disk disk) {
        members.set(slot, new Member(disk.node(), disk.id()).behindSince(Member.BEHIND_FROM_THE_START));
    }

    private JsonNode report() {
        List<Volume> volumes = members.isEmpty()
                ? List.of()
                : List.of(new Volume(
                        new VolumeId(1),
                        1,
                        "replica-3",
                        new ProtectionScheme.Replicated(3),
                        Volume.State.OPEN,
                        members));
        List<MetadataGroup> groups = List.of(new MetadataGroup(GroupId.SYSTEM, voters));
        group.given().map(ClusterMap.of(group.map().revision() + 1, nodes, disks, volumes, groups));
        return ok("GET", "/v1/health", "");
    }

    /** Asserts all causes, which the status and the metric must show alike, and returns the report. */
    private JsonNode expect(String... causes) {
        JsonNode report = report();
        assertThat(report.get("causes").valueStream().map(CausesTest::title)).containsExactly(causes);
        JsonNode status = ok("GET", "/v1/status", "");
        Stream.of("summary", "causes", "notices", "tolerance", "capacity")
                .forEach(name -> assertThat(status.get(name)).isEqualTo(report.get(name)));
        assertThat(health.metrics().series().entrySet().stream()
                        .filter(series -> series.getKey().name().equals("coffer.alarm.causes"))
                        .mapToDouble(series -> series.getValue().getAsDouble())
                        .sum())
                .isEqualTo(causes.length);
        return report;
    }

    private static String title(JsonNode cause) {
        return cause.get("severity").asString() + " " + cause.get("kind").asString() + " "
                + cause.get("subject").asString();
    }

    private static String remedy(JsonNode report) {
        return report.at("/causes/0/remedy").asString();
    }

    private static List<String> notices(JsonNode report) {
        return report.get("notices")
                .valueStream()
                .map(notice -> notice.get("kind").asString())
                .toList();
    }

    @Test
    void aHealthyStoreSaysWhatItSurvivesAndThatItHasNoBackup() throws Exception {
        JsonNode report = expect();
        assertThat(report.get("summary").asString())
                .isEqualTo("All is well. The data stay readable if any one host fails.");
        assertThat(report.get("alarms")).isEmpty();
        assertThat(notices(report)).containsExactly("NO_BACKUP");
        backups.noteBackup(now);
        assertThat(notices(expect())).isEmpty();

        group.forgetCalls();
        health.step();
        assertThat(group.commands()).isEmpty();
    }

    @Test
    void aGroupThatGrowsOntoNewHostsBlamesNoMetaserver() {
        voters.removeLast();
        JsonNode report = expect();
        assertThat(report.get("summary").asString())
                .startsWith("A metaserver is still getting its copy of the metadata (metadata group")
                .contains(" UTC). Reads and writes work.");
        assertThat(report.at("/notices/0/remedy").asString()).startsWith("Stop no host");
    }

    @Test
    void aDrainedMetaserverWithoutASuccessorIsNotSaidToCatchUp() {
        nodes.replaceAll(node -> node.withDraining(node.id().equals(voters.getLast())));
        voters.removeLast();
        JsonNode report = expect("WARNING METADATA_DEGRADED metadata group 0");
        assertThat(report.get("summary").asString()).startsWith("A drained metaserver has no successor");
        assertThat(remedy(report)).isEqualTo("Add a host, or end the drain.");
    }

    @Test
    void aDeadHostIsOneAlarmThatPromisesARebuildOnlyIfThereIsAPlace() throws Exception {
        NamedValue.ofText(metadata, ValueNames.LOST_AFTER).update(_ -> "600");
        stop(3);
        JsonNode report = expect("WARNING HOST_DOWN store-3");
        assertThat(report.get("summary").asString())
                .isEqualTo("The host store-3 has been down since 2023-11-14 22:13 UTC. Reads and writes work."
                        + " One more failure can stop the store.");
        assertThat(remedy(report)).contains("'coffer admin host replace store-3'", "no place");
        assertThat(report.get("alarms").findValuesAsString("cause")).hasSize(6).containsOnly("HOST_DOWN store-3");
        assertThat(health.metrics()
                        .value("coffer.alarm.causes", "kind", "host_down", "severity", "warning", "subject", "store-3"))
                .isOne();

        change(3, node -> node.withState(Node.State.LOST));
        assertThat(remedy(expect("WARNING HOST_DOWN store-3"))).contains("no place");
        stop(3);
        join(4, "r1");
        assertThat(remedy(expect("WARNING HOST_DOWN store-3"))).endsWith("once it has been down for 10 min.");
    }

    @Test
    void theBeginningIsSharedThroughTheMetadataAndEndsWithItsCause() throws Exception {
        NamedValue<String, ?> stored = NamedValue.ofText(metadata, ValueNames.ALARM_ONSETS);
        stored.replace(0, "1600000000000\tHOST_DOWN store-2\n1600000000000\tHOST_DOWN store-3\n");
        stop(3);
        assertThat(report().at("/causes/0/since").asString()).isEqualTo("2020-09-13T12:26:40Z");

        now += Duration.ofMinutes(3).toMillis();
        change(3, node -> node.withState(Node.State.UP));
        stop(1);
        report();
        health.step();
        assertThat(stored.read().value()).isEqualTo(now + "\tHOST_DOWN store-1\n");
    }

    @Test
    void aSecondFaultHasItsOwnAlarmAndBothAreAsSevereAsTheirConsequence() {
        stop(3);
        fail(1);
        expect("CRITICAL HOST_DOWN store-3", "CRITICAL DISK_FAILED store-2:/disks/1");
    }

    @Test
    void damageOnAnotherDiskIsNotHiddenUnderADeadHost() {
        stop(3);
        Disk disk = disks.getFirst();
        diskStatuses.add(TestValues.diskStatus(disk.id(), disk.path(), disk.state(), 1000, 900, 0, 1, "")
                .withRepair(new RepairReport(0, 1, List.of())));
        expect("WARNING HOST_DOWN store-3", "WARNING CHUNKS_AWAIT_REPAIR 2 chunks");
    }

    @Test
    void onlyJobsThatNeedTheHostAndFailAfterItAreFolded() throws Exception {
        NamedValue<String, ?> jobs = NamedValue.ofText(metadata, ValueNames.JOB_REPORT + id(1, Node.Role.GATEWAY));
        String failing = "\tFAILING\t1\t0\t0\t0\t1\terror\n";
        jobs.replace(0, "1\npacking" + failing);
        report();
        now += Duration.ofMinutes(5).toMillis();
        stop(3);
        jobs.replace(1, "1\npacking" + failing + "conversion" + failing + "rewrap" + failing);
        expect(
                "WARNING HOST_DOWN store-3",
                "WARNING JOB_FAILING packing on store-1-gateway (host store-1)",
                "WARNING JOB_FAILING rewrap on store-1-gateway (host store-1)");
    }

    @Test
    void aFailedDiskIsOneAlarmAndItsRebuildIsNone() {
        fail(1);
        JsonNode report = expect("WARNING DISK_FAILED store-2:/disks/1");
        assertThat(report.get("summary").asString()).startsWith("The disk store-2:/disks/1 failed at 2023-11-14");
        assertThat(remedy(report)).contains("'coffer disk add --format SERIAL --replace store-2:/disks/1'", "no place");

        disks.set(1, new Disk(disks.get(1).id(), disks.get(1).node(), "", Disk.State.FAILED, 1000, 900));
        expect("WARNING REPAIR_BLOCKED repair");
        Disk fresh = addDisk(2, "/disks/1");
        assertThat(notices(expect())).contains("REBUILDING");
        rebuildOn(1, fresh);
        assertThat(expect().get("summary").asString()).startsWith("The store has been rebuilding");
        now += Duration.ofDays(1).toMillis();
        expect("WARNING REBUILDING the store");
    }

    @Test
    void aHostThatIsGivenUpKeepsItsAlarmUntilItHasASuccessor() {
        change(1, node -> node.withState(Node.State.LOST).withDraining(true));
        assertThat(remedy(expect("WARNING HOST_DOWN store-1"))).contains("'coffer join'");
        join(4, "r1");
        assertThat(notices(expect())).contains("REBUILDING");
        rebuildOn(0, disks.getLast());
        assertThat(notices(expect())).contains("REBUILDING");
    }

    @Test
    void aSuccessorOfTheSameNameRaisesNoNewAlarmWhileItJoins() {
        change(1, node -> node.withState(Node.State.LOST).withDeparture(Node.Departure.AWAITING_SUCCESSOR));
        assertThat(expect("WARNING HOST_DOWN store-1").get("summary").asString())
                .contains("waits for its successor");
        change(
                1,
                node -> node.withDeparture(Node.Departure.LEAVING)
                        .renamed(node.name() + Node.SUPERSEDED, node.location() + Node.SUPERSEDED));
        expect("WARNING HOST_DOWN store-1");
        join(4, "r1");
        assertThat(notices(expect())).contains("REBUILDING");

        rebuildOn(0, disks.getLast());
        rebuildOn(1, disks.get(1));
        assertThat(expect("CRITICAL HOST_DOWN store-1").get("summary").asString())
                .contains("is being replaced");
    }

    @Test
    void aHostInMaintenanceIsOneAlarmWhetherItIsUpOrDown() {
        change(2, node -> node.withMaintenanceUntil(now + 3_600_000));
        expect("WARNING HOST_IN_MAINTENANCE store-2");
        stop(2);
        assertThat(expect("WARNING HOST_IN_MAINTENANCE store-2").get("summary").asString())
                .contains("until 2023-11-14 23:13 UTC");
    }

    @Test
    void aDeadRackIsOneAlarm() {
        join(4, "r2");
        join(5, "r2");
        stop(4);
        expect("WARNING HOST_DOWN store-4");
        stop(5);
        assertThat(expect("WARNING RACK_DOWN s/r2").get("summary").asString()).contains("store-4 and store-5");
    }

    @Test
    void tooFewHostsAreOneAlarm() {
        nodes.removeIf(node -> node.location().endsWith("-3"));
        disks.removeLast();
        voters.removeLast();
        members.clear();
        JsonNode report = expect("CRITICAL NO_OPEN_VOLUME all buckets");
        assertThat(report.get("summary").asString()).contains("2 hosts", "replica-3 needs 3 disks", "smallest objects");
        assertThat(remedy(report)).contains("token create --role host");
    }

    @Test
    void dataserversThatCountAsUpButDoNotAnswerCostToleranceAtOnce() {
        nodesAnswer = false;
        JsonNode report = expect();
        assertThat(report.get("summary").asString()).contains("store-1-dataserver", "still counts as up");
        assertThat(report.at("/tolerance/0/failures").asInt()).isZero();
        assertThat(report.at("/capacity/unknownBytes").asLong()).isEqualTo(300);
        now += Duration.ofMinutes(1).toMillis();
        assertThat(report().get("causes")).hasSize(3);
    }

    @Test
    void theCapacitySeparatesDataFromOtherFiles() {
        disks.forEach(disk ->
                diskStatuses.add(TestValues.diskStatus(disk.id(), disk.path(), disk.state(), 1000, 900, 30, 1, "")));
        JsonNode capacity = expect().get("capacity");
        assertThat(capacity.get("dataBytes").asLong()).isEqualTo(90);
        assertThat(capacity.get("otherBytes").asLong()).isEqualTo(210);
        assertThat(health.metrics().value("coffer.capacity.bytes", "use", "other"))
                .isEqualTo(210);
    }
}
