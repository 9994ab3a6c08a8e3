package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The commands for alarms, the history and branding. */
final class MonitoringCommandsTest extends AdminCommandFixture {
    private static final String ALARMS =
            "\"alarms\":[{\"kind\":\"DISK_FAILED\",\"severity\":\"WARNING\",\"subject\":\"/a on h\",\"problem\":\"It failed.\",\"remedy\":\"Replace it.\"}]";
    private static final String PRINTED = "\nWARNING DISK_FAILED: /a on h\n  It failed.\n  Replace it.\n";

    @Test
    void alarmsFollowTheLinesOfTheStatusAndLeaveItsExitCode() {
        answers.put("GET /v1/status", "{\"ready\":true," + ALARMS + "}");
        assertThat(run("status")).isZero();
        assertThat(out.toString()).isEqualTo("ready  true\n" + PRINTED);
    }

    @Test
    void theHealthIsShownWithoutMetadata() {
        answers.put("GET /v1/health", "{" + ALARMS + ",\"tolerance\":[],\"capacity\":null}");
        assertThat(run("health")).isZero();
        assertThat(out.toString()).isEqualTo(PRINTED);
    }

    @Test
    void theBrandingKeepsThePartsThatAreNotGiven() throws Exception {
        answers.put("GET /v1/branding", "{\"name\":\"Tresor\",\"accent\":\"#0b7285\",\"logo\":\"\"}");
        Path logo = Files.writeString(working.resolve("logo.svg"), "svg");
        assertThat(run("branding", "set", "--accent", "", "--logo", logo.toString()))
                .isZero();
        assertThat(requests.getLast())
                .contains("PUT /v1/branding", "\"name\":\"Tresor\"", "\"accent\":\"\"", "data:;base64,c3Zn");
        assertThat(run("branding", "set")).isEqualTo(2);
    }
}
