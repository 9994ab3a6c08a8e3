package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.hardware.Sensor;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator of a server with one disk finds its faulty hardware, and looks at its certificates. */
@OwnStore
@Tag(Suite.CONSOLE)
final class HardwareConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void faultsNeedAttentionAndComeFirst(@TempDir Path root, @TempDir Path directory) throws Exception {
        writeReadings(root);
        Map<String, String> environment = Map.of(
                "COFFER_JAVA_OPTS",
                CofferCommand.SHORT_LIVED + " -Dcoffer.host-root=" + root,
                "COFFER_S3_LISTEN_HTTPS",
                "127.0.0.1:0");
        try (StoreProcess store = StoreProcess.start(List.of(directory), environment);
                Console console = CHROMIUM.open(store.admin())) {
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/hardware");
            assertThat(console.find(AriaRole.REGION, "State of the store")).containsText("Data without redundancy");
            assertThat(console.text("Hardware fault")).isVisible();
            console.assertAccessible();

            console.link("Details of This server").click();
            assertThat(console.page().getByRole(AriaRole.DIALOG))
                    .containsText(Pattern.compile("Hardware fault.*megaraid,0.*It is worn.*Fan 2.*Disks.*Fan 3"));
            console.assertAccessible();

            assertThat(console.go("/overview").link("Get started")).hasAttribute("href", "#/buckets");
            assertThat(console.find(AriaRole.REGION, "State of the store")).containsText("Data without redundancy");

            console.go("/system/certificates");
            assertThat(console.row("default certificate")).containsText("Valid");
            assertThat(console.text("those of dataservers are not listed")).isVisible();
            console.assertAccessible();
        }
    }

    /** Stands in for the hardware agent. */
    private static void writeReadings(Path root) throws IOException {
        Drive drive = new Drive("bus/0 megaraid,0", "Hitachi HDS721050DLE630", "MSK423Y20S3HBC", "");
        HardwareReport report = new HardwareReport(
                System.currentTimeMillis(),
                Map.of(),
                List.of(new DriveHealth(
                        drive, Condition.FAILING, "it is worn", 1, OptionalInt.of(25), List.of(), false)),
                List.of(
                        new Sensor(Sensor.Kind.FAN, "Fan 3", Condition.GOOD, "900 RPM"),
                        new Sensor(Sensor.Kind.FAN, "Fan 2", Condition.FAILING, "0 RPM")),
                "");
        Path files = Files.createDirectories(root.resolve("var/lib/coffer-hardware"));
        Files.write(files.resolve("readings"), report.encode().array());
    }
}
