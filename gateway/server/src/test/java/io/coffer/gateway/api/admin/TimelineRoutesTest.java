package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class TimelineRoutesTest extends WindowFixture {
    private List<String> steps(String query) {
        return call("GET buckets/backups/timeline?" + query)
                .get("steps")
                .valueStream()
                .map(step -> step.valueStream()
                        .map(JsonNode::asString)
                        .collect(Collectors.joining(" "))
                        .strip())
                .toList();
    }

    @Test
    void sumsEachStepAndNamesItsMainActor() throws Exception {
        write("WRITER", 20);
        now += 2 * HOUR;
        String before = mark();
        remove("WRITER", "data/19");
        now += MINUTE;
        write("THIEF", 12);
        runJobs();

        assertThat(steps("step=1h"))
                .containsExactly(
                        "2023-11-14T22:00:00Z 20 200 0 0 WRITER", "2023-11-15T00:00:00Z 12 120 13 130 THIEF " + before);
        assertThat(steps("from=1h")).hasSize(2);
        assertThat(steps("from=3h&to=1h")).containsExactly("2023-11-14T22:14:00Z 20 200 0 0 WRITER");
        assertThat(call("GET buckets/backups/timeline")
                        .at("/unusualLosses/0/before")
                        .asString())
                .isEqualTo(before);

        now += HOUR;
        deleteByForce();
        assertThat(steps("step=1h").getLast()).contains("19 190 (forced deletion)");
    }

    @Test
    void manyActorsAndPagesLoseNothing() throws Exception {
        write("FIRST", 1);
        String before = mark();
        write("THIEF", 1);
        write("THIEF", 1);
        for (int i = 0; i < 5400; i++) {
            now += 250;
            write("KEY" + i, 1);
        }
        for (int i = 0; i < 5; i++) {
            write("THIEF", 1);
        }
        assertThat(steps("step=1d")).singleElement().asString().contains(" 5408 54080 5407 54070 ", before);
        assertThat(windows.activity(backups, 0, now / MINUTE + 1, 1440))
                .hasSize(16)
                .anyMatch(one -> one.actor().equals("THIEF"));
    }

    @Test
    void theDefaultRangeBeginsNoEarlierThanTheBucket() {
        now += 10 * MINUTE;
        assertThat(call("GET buckets/backups/timeline").get("stepSeconds").asLong())
                .isEqualTo(60);
        assertThat(steps("to=1d")).isEmpty();
        now += 30 * DAY;
        assertThat(call("GET buckets/backups/timeline").get("from").asString()).startsWith("2023-11-30");
    }

    @Test
    void refusesBadRanges() {
        for (String query : List.of(
                "step=90s", "step=0m", "step=x", "from=14d&step=1m", "from=1h&to=2h", "from=soon", "to=1900-01-01")) {
            refused(send("GET buckets/backups/timeline?" + query), 400, "InvalidArgument");
        }
        bucket("plain", "lab", 1);
        refused(send("GET buckets/plain/timeline"), 409, "NoRecoveryWindow");
    }
}
