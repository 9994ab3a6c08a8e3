package io.coffer.common.hardware;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.DiskId;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes of docs/internals/formats/hardware.md. */
final class HardwareReportFormatTest {
    private static final Drive DRIVE = new Drive("sda", "M", "S", "1");

    private static void assertBytes(HardwareReport report, String hex) {
        assertThat(HexFormat.of().formatHex(report.encode().array())).isEqualTo(hex);
        assertThat(HardwareReport.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex))))
                .isEqualTo(report);
    }

    @Test
    void theDrivesOfANode() {
        assertBytes(
                HardwareReport.NONE.withDisks(Map.of(new DiskId(new UUID(1, 2)), DRIVE)),
                "1224" + "0a12090100000000000000110200000000000000" + "120e0a0373646112014d1a0153220131");
    }

    @Test
    void theReadingsOfAnAgent() {
        DriveHealth health = new DriveHealth(
                DRIVE,
                Condition.WARNING,
                "r",
                4,
                OptionalInt.of(30),
                List.of(new DriveHealth.Counter("c", 3, 2, 1)),
                true);
        Sensor fan = new Sensor(Sensor.Kind.FAN, "f", Condition.FAILING, "0");
        assertBytes(
                new HardwareReport(5, Map.of(), List.of(health), List.of(fan), "p"),
                "0805" + "1a26" + "0a0e0a0373646112014d1a0153220131" + "10021a01722004283c" + "32090a0163100318022001"
                        + "3801" + "220d0a0346414e1201661803220130" + "2a0170");
    }

    @Test
    void textsOfFirmwareStayOnOneBoundedLine() {
        assertThat(new Drive("sda", " A\0\n\u001bB ", "x".repeat(500), ""))
                .isEqualTo(new Drive("sda", "A B", "x".repeat(80), ""));
    }
}
