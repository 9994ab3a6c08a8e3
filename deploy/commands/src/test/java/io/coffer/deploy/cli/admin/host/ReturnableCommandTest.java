package io.coffer.deploy.cli.admin.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReturnableCommandTest extends AdminCommandFixture {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "YES|0|Yes, h:/a (serial number Z1) can be sent back.",
                "NO|3|No, do not send h:/a (serial number Z1) back.",
                "UNKNOWN|4|It is unknown whether h:/a (serial number Z1) can be sent back."
            })
    void theExitCodeIsTheAnswer(String answer, int code, String line) {
        answers.put("GET /v1/disks/Z1/returnable", """
                {"answer":"%s","disk":"h:/a","serials":["Z1"],"explanation":["The reason.","The remedy."]}""".formatted(answer));
        assertThat(run("disk", "returnable", "Z1")).isEqualTo(code);
        assertThat(out.toString()).isEqualTo(line + "\nThe reason.\nThe remedy.\n");
        assertThat(run("disk", "returnable", "Z1", "--json")).isEqualTo(code);
    }
}
