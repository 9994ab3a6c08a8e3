package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.hardware.Sensor;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The hardware of one dataserver with one disk, in the admin API and in alarms. */
final class HardwareRoutesTest extends AdminFixture {
    private static final NodeId NODE = new NodeId(new UUID(0, 1));
    private static final DiskId DISK = new DiskId(new UUID(1, 1));
    private static final Drive DRIVE = new Drive("sdb", "ST4000", "Z1Z0", "bay 5");
    private static final String LOCATE = "/v1/disks/" + DISK + "/locate";

    private final List<String> leds = new ArrayList<>();
    private volatile HardwareReport report = HardwareReport.NONE.withDisks(Map.of(DISK, DRIVE));

    @BeforeEach
    void describeTheHost() {
        hosts.put(NODE, store((_, method, arguments) -> {
            if (method.getName().equals("hardware")) {
                return report;
            }
            leds.add(arguments[0] + " " + arguments[1]);
            return null;
        }));
        map(Node.State.UP, Disk.State.HEALTHY);
    }

    /** No other method of a store is called here. */
    private static ChunkStore store(InvocationHandler calls) {
        return (ChunkStore)
                Proxy.newProxyInstance(ChunkStore.class.getClassLoader(), new Class<?>[] {ChunkStore.class}, calls);
    }

    private void map(Node.State node, Disk.State disk) {
        group.given()
                .map(ClusterMap.of(
                        group.map().revision() + 1,
                        List.of(new Node(NODE, Node.Role.DATASERVER, "data", "s/r/data", "h:1", "", node, false)),
                        List.of(new Disk(DISK, NODE, "/disks/1", disk, 1000, 900)),
                        List.of(),
                        List.of()));
    }

    private static String locate(String disk) {
        return "/v1/disks/" + disk.replace("/", "%2F") + "/locate";
    }

    private JsonNode first(String list) {
        return ok("GET", "/v1/" + list, "").at("/items/0");
    }

    private List<String> alarms(String kind) {
        return ok("GET", "/v1/health", "")
                .get("alarms")
                .valueStream()
                .filter(alarm -> alarm.get("kind").asString().equals(kind))
                .map(alarm -> alarm.get("subject").asString() + ": "
                        + alarm.get("problem").asString())
                .toList();
    }

    private static DriveHealth failing(Drive drive) {
        return new DriveHealth(
                drive, Condition.FAILING, "it predicts its own failure", 1, OptionalInt.empty(), List.of(), false);
    }

    @Test
    void aSerialNumberIsNotTakenForAForgottenClass() {
        refused(run("PUT", "/v1/disks/Z1Z0/class?force=true", "{\"diskClass\":\"Z1Z0\"}"), 400, "InvalidArgument");
        assertThat(first("disks").get("diskClass").asString()).isEqualTo("default");
    }

    @Test
    void aDiskIsNamedByItsHostAndPathOrByItsSerialNumber() {
        List<String> names = List.of("data:/disks/1", "s/r/data:/disks/1/", "/disks/1", "Z1Z0");
        names.forEach(name -> done(run("PUT", locate(name), "")));
        done(run("DELETE", locate("data:/disks/1"), ""));
        assertThat(leds).hasSize(names.size() + 1).endsWith("Z1Z0 true", "Z1Z0 false");
        for (String name : List.of("other:/disks/1", "data:/disks", "data:", "/", "Z1Z")) {
            refused(run("PUT", locate(name), ""), 404, "NoSuchDisk");
        }
    }

    @Test
    void aPathOfSeveralHostsIsRefusedAndThatOfAFailedDiskAndItsSuccessorIsNot() {
        NodeId other = new NodeId(new UUID(0, 2));
        DiskId failed = new DiskId(new UUID(1, 3));
        group.given()
                .map(ClusterMap.of(
                        group.map().revision() + 1,
                        List.of(new Node(NODE, "s/r/a", "a:1"), new Node(other, "s/r/b", "b:1")),
                        List.of(
                                new Disk(DISK, NODE, "/d", Disk.State.HEALTHY, 1000, 900),
                                new Disk(failed, NODE, "/d", Disk.State.FAILED, 1000, 900),
                                new Disk(new DiskId(new UUID(1, 2)), other, "/d", Disk.State.HEALTHY, 1000, 900)),
                        List.of()));
        refused(run("DELETE", "/v1/disks/%2Fd", ""), 400, "InvalidArgument");
        done(run("PUT", locate("a:/d"), ""));
        done(run("DELETE", "/v1/disks/a:%2Fd", ""));
        assertThat(group.map().disks()).hasSize(2).doesNotContainKey(failed);
    }

    @Test
    void aDriveIsStillNamedAfterItsDiskAndItsNodeHaveDied() throws Exception {
        health.hardware().recordDrives();
        report = HardwareReport.NONE.withDisks(Map.of(new DiskId(new UUID(1, 2)), new Drive("sdb", "other", "X", "")));
        map(Node.State.UP, Disk.State.FAILED);
        health.hardware().recordDrives();
        assertThat(alarms("DISK_MISSING"))
                .singleElement()
                .asString()
                .endsWith("Drive: ST4000, serial number Z1Z0, bay 5.");

        map(Node.State.DOWN, Disk.State.FAILED);
        JsonNode disk = first("disks");
        assertThat(List.of("model", "serial", "slot", "smart"))
                .map(field -> disk.get(field).asString())
                .containsExactly("ST4000", "Z1Z0", "bay 5", "UNKNOWN");
    }

    @Test
    void readingsRaiseAlarmsButLeaveTheDiskHealthy() {
        report = new HardwareReport(
                1,
                report.disks(),
                List.of(
                        failing(DRIVE),
                        failing(new Drive("sda", "Boot", "B1", "")),
                        DriveHealth.unknown(new Drive("sdc", "", "C1", ""), "it is asleep")),
                List.of(
                        new Sensor(Sensor.Kind.FAN, "Fan 2", Condition.FAILING, "0 RPM"),
                        new Sensor(Sensor.Kind.FAN, "Fan 3", Condition.GOOD, "900 RPM")),
                "the agent is late");
        assertThat(alarms("DISK_FAILING"))
                .containsExactly(
                        "/disks/1 on data: SMART warns of the drive (ST4000, serial number Z1Z0, bay 5): it predicts its own failure.",
                        "sda on data: SMART warns of the drive (Boot, serial number B1): it predicts its own failure.");
        assertThat(alarms("CHASSIS_FAULT"))
                .containsExactly("Fan 2 on data: The management controller reports a critical state (0 RPM).");
        assertThat(alarms("HARDWARE_UNMONITORED")).containsExactly("data: The agent is late.");
        assertThat(first("disks").get("smart").asString()).isEqualTo("FAILING");
        assertThat(first("disks").get("state").asString()).isEqualTo("HEALTHY");
        assertThat(first("drives").get("reason").asString()).isEqualTo("it predicts its own failure");
        assertThat(first("sensors").get("reading").asString()).isEqualTo("0 RPM");

        map(Node.State.UP, Disk.State.FAILED);
        assertThat(alarms("DISK_FAILING")).hasSize(1);
    }

    @Test
    void aSingleNodeIsCalledServer() {
        group.given()
                .map(ClusterMap.of(
                        group.map().revision() + 1, List.of(new Node(NODE, "s/r/h", "")), List.of(), List.of()));
        Sensor fan = new Sensor(Sensor.Kind.FAN, "Fan 3", Condition.GOOD, "900 RPM");
        report = new HardwareReport(1, Map.of(), List.of(failing(DRIVE)), List.of(fan), "");
        assertThat(first("drives").get("node").asString()).isEqualTo("server");
        assertThat(first("sensors").get("node").asString()).isEqualTo("server");
    }

    @Test
    void theLedIsSwitchedBySerialNumberAndAudited() {
        done(run("PUT", LOCATE, ""));
        done(run("DELETE", LOCATE, ""));
        assertThat(leds).containsExactly("Z1Z0 true", "Z1Z0 false");
        assertThat(events.toString()).contains("LocateDisk", "UnlocateDisk");

        report = HardwareReport.NONE;
        refused(run("PUT", LOCATE, ""), 409, "LedUnavailable");
        refused(run("PUT", "/v1/disks/none/locate", ""), 404, "NoSuchDisk");
        assertThat(leds).hasSize(2);
    }
}
