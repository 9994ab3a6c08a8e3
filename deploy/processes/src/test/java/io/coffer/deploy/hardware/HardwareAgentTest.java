package io.coffer.deploy.hardware;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Disk;
import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.TestValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent and the dataserver's watch, which meet in a directory. */
final class HardwareAgentTest {
    private static final DiskId DISK = new DiskId(new UUID(1, 1));

    private Instant now = Instant.ofEpochSecond(1_700_000_000);
    private FakeHost host;
    private AgentFiles files;
    private HardwareWatch watch;

    @BeforeEach
    void makeHost(@TempDir Path root) throws IOException {
        host = new FakeHost(root);
        host.sata("sda", "Z1Z0AAAA", "1");
        host.mount("sda1", "/disks/1");
        host.answer("sda", FakeHost.recorded("sas"));
        files = new AgentFiles(root);
        watch = new HardwareWatch(
                () -> List.of(TestValues.diskStatus(DISK, "/disks/1", Disk.State.HEALTHY, 1, 1, 0, 0, "")),
                files,
                () -> now);
    }

    private HardwareAgent agent() throws IOException {
        return new HardwareAgent(host.config(), files, () -> now);
    }

    private void locate(HardwareAgent agent, String serial, boolean on) throws Exception {
        try (LocateSocket socket = new LocateSocket(files.socket())) {
            FutureTask<Boolean> served = new FutureTask<>(() -> {
                socket.serve(agent::setLocateLed);
                return true;
            });
            Thread.startVirtualThread(served);
            watch.setLocateLed(serial, on);
            served.get();
        }
    }

    @Test
    void aDiskIsIdentifiedWithoutAnAgentAndStaysSoAfterItIsGone() throws IOException {
        watch.refresh();
        host.write("proc/self/mountinfo", "");
        watch.refresh();
        assertThat(watch.report().disks().get(DISK).serial()).isEqualTo("Z1Z0AAAA");
        assertThat(watch.report().problem()).isEmpty();
        assertThatThrownBy(() -> watch.setLocateLed("Z1Z0AAAA", true))
                .hasMessage("the hardware agent (coffer-hardware.service) does not run");
    }

    @Test
    void anAgentWithoutDrivesNamesTheCause() throws Exception {
        HardwareAgent agent = agent();
        Files.delete(host.root.resolve("sys/block/sda"));
        agent.readDrives();
        agent.readSensors();
        assertThat(files.read().problem()).contains("finds no drive", "virtual disks");

        Files.delete(host.root.resolve("smartctl"));
        agent.readDrives();
        assertThat(files.read().problem()).contains("finds no drive", "Cannot run program", "smartctl");

        host.sata("sdb", "Z1Z0BBBB", "2");
        agent.readDrives();
        assertThat(files.read().problem()).isEmpty();
    }

    @Test
    void growthIsSeenAcrossARestartOfTheAgent() throws Exception {
        agent().readDrives();
        host.answer("sda", FakeHost.recorded("sas").replace("defect_list\":56", "defect_list\":57"));
        agent().readDrives();
        watch.refresh();
        assertThat(watch.metrics().value("coffer.disk.smart.condition", "disk", DISK.toString(), "path", "/disks/1"))
                .isEqualTo(2);
        assertThat(watch.metrics().value("coffer.hardware.drives", "condition", "warning"))
                .isEqualTo(1);
    }

    @Test
    void oldOrDamagedReadingsAreAProblemAndNotShown() throws Exception {
        agent().readDrives();
        now = now.plus(Duration.ofMinutes(10));
        watch.refresh();
        assertThat(watch.report().drives()).isEmpty();
        assertThat(watch.report().problem())
                .isEqualTo("the hardware agent has not reported since 2023-11-14T22:13:20Z");

        Files.writeString(files.readings(), "rubbish");
        watch.refresh();
        assertThat(watch.report().problem()).contains("readings cannot be read");
        assertThat(watch.report().disks()).containsKey(DISK);

        agent().readDrives();
        watch.refresh();
        assertThat(watch.report().problem()).isEmpty();
    }

    @Test
    void theLedOfOneDriveIsSwitchedOnAndOff() throws Exception {
        HardwareAgent agent = agent();
        agent.readDrives();
        locate(agent, "Z1Z0AAAA", true);
        assertThat(watch.report().drives()).extracting(DriveHealth::located).containsExactly(true);
        locate(agent, "Z1Z0AAAA", false);
        assertThat(watch.report().drives()).extracting(DriveHealth::located).containsExactly(false);
        assertThat(host.calls("ledctl"))
                .containsExactly(
                        "--listed-only --log=/dev/null locate=/dev/sda",
                        "--listed-only --log=/dev/null locate_off=/dev/sda");
    }

    @Test
    void onlyTheSerialNumberOfAPresentDriveRunsTheTool() throws Exception {
        for (String serial : List.of("", "sda", "Z1Z0AAAA Z1Z0BBBB")) {
            assertThatThrownBy(() -> locate(agent(), serial, true))
                    .hasMessage(
                            "the host has no SATA, SAS or NVMe drive with this serial number, so it is virtual or gone");
        }
        assertThat(host.calls("ledctl")).isEmpty();
    }

    @Test
    void drivesWithEqualSerialNumbersHideNoFailureAndNameNoWrongSlot() throws Exception {
        host.sata("sdb", "Z1Z0AAAA", "2");
        host.answer("sdb", FakeHost.recorded("dying"));
        agent().readDrives();
        watch.refresh();

        assertThat(watch.report().drives()).extracting(DriveHealth::condition).contains(Condition.FAILING);
        Drive drive = watch.report().disks().get(DISK);
        assertThat(drive.device()).isEqualTo("sda");
        assertThat(drive.slot()).endsWith("1");
        assertThatThrownBy(() -> locate(agent(), "Z1Z0AAAA", true))
                .hasMessage("drives in several slots have this serial number");
        assertThat(host.calls("ledctl")).isEmpty();
    }

    @Test
    void aFailureOfLedctlReachesTheCaller() throws Exception {
        host.tool("ledctl", "echo 'ledctl: /dev/sda: device not supported' >&2; exit 1");
        assertThatThrownBy(() -> locate(agent(), "Z1Z0AAAA", true)).hasMessageEndingWith("device not supported");
    }
}
