package io.coffer.deploy.cli.admin.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The commands for alarms, log levels, the history and branding. */
final class MonitoringCommandsTest extends AdminCommandFixture {
    @Test
    void theStatusBeginsWithItsSummaryAndFoldsTheConsequences() {
        answers.put("GET /v1/status", """
                {"summary":"The host h is down. Reads work.","redundancy":"DEGRADED","version":"1.2.3","ready":true,
                 "encryption":{"summary":"every object is encrypted with the built-in key"},
                 "hosts":3,"hostsDown":1,"nodes":9,"nodesDown":3,"healthyDisks":6,
                 "tolerance":[{"domain":"disk","present":4,"failures":0,"limitedByMetadata":false,"reason":""}],
                 "capacity":{"totalBytes":900,"freeBytes":600,"usableBytes":200,"dataBytes":10,"otherBytes":190,"unknownBytes":100},
                 "causes":[{"kind":"HOST_DOWN","severity":"WARNING","subject":"h","since":"noon","problem":"The host h is down.",
                            "impact":"Reads work.","remedy":"Start it.","consequences":[{"kind":"NODE_DOWN"},{"kind":"NODE_DOWN"}]}],
                 "notices":[{"kind":"NO_BACKUP","severity":"NOTICE","subject":"b","problem":"There is none.","remedy":"Make one."}]}""");
        assertThat(run("status")).isZero();
        assertThat(out.toString()).isEqualTo("""
                The host h is down. Reads work.

                redundancy       DEGRADED
                hosts            2 of 3 up, with 6 of 9 nodes
                disks            4 of 6 working
                may fail now     0 disks
                used space       10 B of data, 190 B of other files and reserves, 100 B on silent nodes
                free space       600 B of 900 B, for 200 B of objects
                metadata backup  none outside the store
                encryption       every object is encrypted with the built-in key
                release          1.2.3

                WARNING HOST_DOWN: h, since noon
                  Start it.
                  Consequences: NODE_DOWN

                NOTICE NO_BACKUP: b
                  There is none.
                  Make one.
                """);
    }

    @Test
    void theStatusCountsEachWorkingDirectoryOfOneDevice() {
        answers.put("GET /v1/status", """
                {"nodes":1,"nodesDown":0,"healthyDisks":2,"readOnlyDisks":1,"failedDisks":1,"capacity":{},
                 "tolerance":[{"domain":"disk","present":1,"failures":0,"limitedByMetadata":false,"reason":""}]}""");
        assertThat(run("status")).isZero();
        assertThat(out.toString()).contains("3 of 4 working");
    }

    /** Release 0.5.0 reports no encryption, and has a kind of alarm that no longer exists. */
    @Test
    void theStatusOfThePreviousReleaseIsShown() {
        answers.put("GET /v1/status", """
                {"version":"0.5.0","capacity":{},"alarms":[{"kind":"METRICS_EXPOSED","severity":"WARNING"}],
                 "causes":[{"kind":"METRICS_EXPOSED","severity":"WARNING","subject":"/metrics"}]}""");
        assertThat(run("status")).isZero();
        assertThat(out.toString()).contains("WARNING METRICS_EXPOSED: /metrics").doesNotContain("encryption");
    }

    @Test
    void theHealthIsShownWithoutMetadata() {
        answers.put("GET /v1/health", """
                {"summary":"A disk has failed.","tolerance":[],"capacity":null,"alarms":[{"kind":"DISK_FAILED"}],
                 "causes":[{"kind":"DISK_FAILED","severity":"WARNING","subject":"/a on h","problem":"It failed.","remedy":"Replace it."}]}""");
        assertThat(run("health")).isZero();
        assertThat(out.toString())
                .isEqualTo("A disk has failed.\n\nWARNING DISK_FAILED: /a on h\n  It failed.\n  Replace it.\n");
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

    @Test
    void theHealthSaysThatItsFailuresAreToleratedOnes() {
        String health = "{\"tolerance\":[{\"domain\":\"disk\",\"present\":6,\"failures\":2}],\"capacity\":{}}";
        answers.put("GET /v1/health", health);
        assertThat(run("health")).isZero();
        assertThat(out.toString()).contains("DOMAIN  PRESENT  TOLERATED FAILURES\ndisk    6        2\n");
        assertThat(run("health", "--json")).isZero();
        assertThat(out.toString()).endsWith(health + "\n");
    }

    @Test
    void aResetOfLogLevelsSaysThatTheChangesHaveEnded() {
        assertThat(resetLogLevels("[]")).isEqualTo("No level had been changed.\n");
        String items = "[{\"node\":\"a\",\"logger\":\"io\",\"level\":\"DEBUG\",\"until\":\"soon\"}]";
        assertThat(resetLogLevels(items))
                .isEqualTo("These loggers are back at their configured levels:\nNODE  LOGGER\na     io\n");
        assertThat(resetLogLevels(items, "--json")).isEqualTo(items + "\n");
    }

    private String resetLogLevels(String items, String... options) {
        out.getBuffer().setLength(0);
        // The parameters come in no fixed order.
        for (String query : List.of("logger=&node=", "node=&logger=")) {
            answers.put("DELETE /v1/log-levels?" + query, "{\"items\":" + items + ",\"omissions\":[]}");
        }
        assertThat(run(Stream.concat(Stream.of("log-level", "reset"), Stream.of(options))
                        .toArray(String[]::new)))
                .as("%s %s", requests, err)
                .isZero();
        return out.toString();
    }
}
