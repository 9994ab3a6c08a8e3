package io.coffer.deploy.hardware;

import static io.coffer.common.hardware.Condition.FAILING;
import static io.coffer.common.hardware.Condition.GOOD;
import static io.coffer.common.hardware.Condition.UNKNOWN;
import static io.coffer.common.hardware.Condition.WARNING;
import static io.coffer.deploy.hardware.FakeHost.recorded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.io.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samples in this file, and the changes to the recordings, are hand-made in the format of smartctl 7. */
final class SmartctlTest {
    private static final String ASLEEP = """
            {"smartctl":{"messages":[{"string":"Device is in STANDBY mode, exit(2)","severity":"information"}],"exit_status":2}}""";

    private FakeHost host;
    private Instant now = Instant.ofEpochSecond(1_700_000_000);
    private List<DriveHealth> drives = List.of();

    /** A healthy Seagate has huge raw values, which grow all the time. */
    private static String seagate(long errorRate, int reallocated, int pending) {
        return """
                {"model_name":"ST4000NM0033-9ZM170","serial_number":"Z1Z0AAAA","smart_status":{"passed":true},"temperature":{"current":36},
                 "ata_smart_attributes":{"revision":10,"table":[
                  {"id":1,"name":"Raw_Read_Error_Rate","value":83,"thresh":44,"raw":{"value":%1$d,"string":"%1$d"}},
                  {"id":5,"name":"Reallocated_Sector_Ct","value":100,"thresh":10,"raw":{"value":%4$d,"string":"%2$d (%1$d 0)"}},
                  {"id":7,"name":"Seek_Error_Rate","value":95,"thresh":45,"raw":{"value":%1$d,"string":"%1$d"}},
                  {"id":188,"name":"Command_Timeout","value":100,"thresh":0,"raw":{"value":4295032833,"string":"1 1 1"}},
                  {"id":197,"name":"Current_Pending_Sector","value":100,"thresh":0,"raw":{"value":%3$d,"string":"%3$d"}}]}}
                """.formatted(errorRate, reallocated, pending, (errorRate << 16) + reallocated);
    }

    @BeforeEach
    void makeHost(@TempDir Path root) throws IOException {
        host = new FakeHost(root);
        host.sata("sda", "Z1Z0AAAA", "1");
    }

    private void readAll(String program) throws InterruptedException {
        drives = new Smartctl(new Tool(program, Duration.ofMinutes(1)), new Sysfs(host.root), () -> now).read(drives);
    }

    private DriveHealth expect(String answer, Condition condition, String reason) throws Exception {
        host.answer("sda", answer);
        readAll(host.config().smartctl());
        assertThat(drives.getFirst().reason()).isEqualTo(reason);
        assertThat(drives.getFirst().condition()).isEqualTo(condition);
        return drives.getFirst();
    }

    @Test
    void packedRawValuesOfAHealthyDriveAreNoWarning() throws Exception {
        expect(seagate(199_781_349, 0, 0), GOOD, "");
        DriveHealth health = expect(seagate(3_275_107_577L, 0, 0), GOOD, "");
        assertThat(health.drive().model()).isEqualTo("ST4000NM0033-9ZM170");
        assertThat(health.celsius()).hasValue(36);
    }

    @Test
    void growthIsAWarningUntilAWeekAfterItHasStopped() throws Exception {
        expect(seagate(1, 8, 0), GOOD, "");
        expect(seagate(1, 16, 0), WARNING, "its reallocated sectors have grown from 8 to 16");
        now = now.plus(Duration.ofDays(6));
        expect(seagate(1, 24, 0), WARNING, "its reallocated sectors have grown from 8 to 24");
        now = now.plus(Duration.ofDays(6));
        expect(seagate(1, 24, 0), WARNING, "its reallocated sectors have grown from 8 to 24");
        now = now.plus(Duration.ofDays(1));
        expect(seagate(1, 24, 0), GOOD, "");
        expect(seagate(1, 25, 0), WARNING, "its reallocated sectors have grown from 24 to 25");
    }

    @Test
    void pendingSectorsWarnWhileThereAreAny() throws Exception {
        expect(seagate(1, 0, 2), WARNING, "its count of pending sectors is 2");
        expect(seagate(1, 0, 0), GOOD, "");
    }

    @Test
    void aNewDriveUnderAnOldNameHasNoHistory() throws Exception {
        expect(seagate(1, 0, 0), GOOD, "");
        host.sata("sda", "Z1Z0CCCC", "1");
        expect(seagate(1, 8, 0), GOOD, "");
    }

    @Test
    void aSleepingDriveIsNotWokenAndKeepsItsIdentityAndCounts() throws Exception {
        DriveHealth awake = expect(seagate(1, 0, 0), GOOD, "");
        assertThat(expect(ASLEEP, UNKNOWN, "it is asleep, and is not woken").drive())
                .isEqualTo(awake.drive());
        assertThat(drives).hasSize(1);
        expect(seagate(1, 1, 0), WARNING, "its reallocated sectors have grown from 0 to 1");
        assertThat(host.calls("smartctl"))
                .filteredOn(call -> call.endsWith("/dev/sda"))
                .hasSize(3)
                .allSatisfy(call -> assertThat(call).contains("--nocheck=standby", "--device=sat"));
    }

    @Test
    void aDyingDriveStaysFailingWhenItStopsAnswering() throws Exception {
        String reason = "it predicts its own failure; its count of pending sectors is 8";
        expect(recorded("dying"), FAILING, reason);
        expect("", FAILING, reason);
    }

    @Test
    void aSasDriveWarnsOfNewDefectsAndUncorrectedErrors() throws Exception {
        String sas = recorded("sas");
        expect(sas, GOOD, "");
        expect(
                sas.replace("defect_list\":56", "defect_list\":60")
                        .replace("uncorrected_errors\":0", "uncorrected_errors\":1"),
                WARNING,
                "its defective blocks have grown from 56 to 60; its uncorrectable errors have grown from 0 to 2");
    }

    @Test
    void anNvmeDriveIsJudgedByItsWarningSpareAndWear() throws Exception {
        String nvme = recorded("nvme");
        expect(nvme, GOOD, "");
        String failed = nvme.replace("\"passed\":true", "\"passed\":false");
        expect(
                failed.replace("critical_warning\":0", "critical_warning\":2"),
                WARNING,
                "its temperature is outside the limits");
        expect(failed.replace("critical_warning\":0", "critical_warning\":4"), FAILING, "its reliability is degraded");
        expect(nvme.replace("spare\":100", "spare\":18"), WARNING, "18% of its spare capacity is left");
        expect(nvme.replace("used\":0", "used\":93"), WARNING, "it has used 93% of its rated endurance");
        expect(
                nvme.replace("media_errors\":0", "media_errors\":7"),
                WARNING,
                "its media errors have grown from 0 to 7");
    }

    @Test
    void aRaidVolumeIsUnknownAndItsDrivesAreReadThroughTheController() throws Exception {
        host.answer("--scan", """
                {"devices":[{"name":"/dev/sda","type":"scsi"},{"name":"/dev/bus/0","type":"megaraid,0"}]}""");
        host.answer("0", recorded("megaraid"));
        assertThat(expect(recorded("raid-volume"), UNKNOWN, "it reports no SMART data")
                        .celsius())
                .isEmpty();
        assertThat(drives).extracting(DriveHealth::condition).containsExactly(UNKNOWN, GOOD);
        assertThat(drives.getLast().drive().model()).isEqualTo("WD4000FYYX");
        assertThat(host.calls("smartctl").getLast()).endsWith("--device=megaraid,0 /dev/bus/0");
    }

    /** The answer is an excerpt of a run of smartctl 7.3 on a plain file. */
    @Test
    void aDeviceThatIgnoresTheCommandsKeepsItsModel() throws Exception {
        String message = "CHECK POWER MODE not implemented, ignoring -n option";
        String answer = """
                {"smartctl":{"messages":[{"string":"%s","severity":"information"}],"exit_status":4},"model_name":"","serial_number":""}
                """.formatted(message);
        assertThat(expect(answer, UNKNOWN, "smartctl: " + message).drive().model())
                .isEqualTo("ST4000NM0033-9ZM");
    }

    @Test
    void aBrokenOrMissingToolLeavesTheDriveUnknown() throws Exception {
        expect(
                "=======> UNRECOGNIZED OPTION: json",
                UNKNOWN,
                "smartctl printed no JSON, which needs version 7.0 or later");
        readAll(host.root + "/missing");
        assertThat(drives.getFirst().condition()).isEqualTo(UNKNOWN);
        assertThat(drives.getFirst().reason()).contains("Cannot run program");
    }

    @Test
    void aCallThatHangsIsEndedAndTheNextDriveIsRead() throws Exception {
        host.sata("sdb", "Z1Z0BBBB", "2");
        host.answer("sdb", seagate(1, 0, 0));
        String program = host.tool("smartctl", """
                for last; do :; done
                if [ "$last" = /dev/sda ]; then echo $$ > pid; exec sleep 600; fi
                cat "answers/${last##*/}"
                """);
        drives = new Smartctl(new Tool(program, Duration.ofSeconds(3)), new Sysfs(host.root), () -> now).read(drives);
        assertThat(drives).extracting(DriveHealth::condition).containsExactly(UNKNOWN, GOOD);
        assertThat(drives.getFirst().reason()).endsWith("did not finish within 3 s");
        long pid = Long.parseLong(Files.readString(host.root.resolve("pid")).strip());
        await().until(() -> ProcessHandle.of(pid).isEmpty());
    }

    @Test
    void endlessOutputIsCutOff() throws Exception {
        Tool tool = new Tool(host.tool("noisy", "exec yes"), Duration.ofMinutes(1));
        assertThatThrownBy(() -> tool.run(List.of())).hasMessageContaining("longer than 1048576 bytes");
    }
}
