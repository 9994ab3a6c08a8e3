package io.coffer.deploy.cli.admin.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import org.junit.jupiter.api.Test;

final class TimelineCommandTest extends AdminCommandFixture {
    @Test
    void namesTheMomentBeforeLossesThatSpanSeveralSteps() {
        answers.put("GET /v1/buckets/b/timeline", """
                {"stepSeconds":300,"steps":[
                  {"time":"2027-01-10T06:00:00Z","losses":2,"before":"2027-01-10T06:04:00.000001Z"},
                  {"time":"2027-01-10T06:55:00Z","losses":1,"before":"2027-01-10T06:59:00.000001Z","actor":"(rollback)"},
                  {"time":"2027-01-10T07:00:00Z","losses":9,"before":"2027-01-10T07:00:58.000002Z"},
                  {"time":"2027-01-10T07:05:00Z","losses":5,"before":"2027-01-10T07:05:00.000003Z"},
                  {"time":"2027-01-10T07:10:00Z","losses":1,"before":"2027-01-10T07:13:00.000004Z"},
                  {"time":"2027-01-10T07:15:00Z","losses":0,"before":""}]}""");
        assertThat(run("bucket", "timeline", "b")).isZero();
        assertThat(out.toString().lines().filter(line -> line.startsWith("The losses")))
                .containsExactly(
                        "The losses of the steps from 2027-01-10T07:00:00Z to 2027-01-10T07:05:00Z may belong together."
                                + " The moment before all of them is 2027-01-10T07:00:58.000002Z.");
    }

    @Test
    void showsTheStepsOfARange() {
        answers.put(
                "GET /v1/buckets/b/timeline?from=6h",
                "{\"unusualLosses\":[{\"losses\":14}],\"steps\":[{\"lostBytes\":2048,\"before\":\"2027-01-10T07:00:00.000001Z\",\"actor\":\"KEY\"}]}");
        assertThat(run("bucket", "timeline", "b", "--from", "6h")).isZero();
        assertThat(out.toString()).contains("Unusual losses:\nBEFORE", "2.00 KiB", "2027-01-10T07:00:00.000001Z  KEY");
        assertThat(run("bucket", "timeline", "b", "--to", "2027-02-30 08:00")).isEqualTo(2);
    }
}
