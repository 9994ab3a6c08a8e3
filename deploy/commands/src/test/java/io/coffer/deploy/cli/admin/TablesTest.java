package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TablesTest extends AdminCommandFixture {
    private static final String DISKS = """
            [{"diskId":"d1","node":"a-data","path":"/disks/1","state":"HEALTHY","totalBytes":2048,"freeBytes":1024,"smart":"GOOD"},\
            {"diskId":"d2","node":"b-data","path":"/disks/1","state":"FAILED","totalBytes":0,"freeBytes":0,"draining":true,"reason":"gone"},\
            {"diskId":"d3","node":"c-data","path":"","state":"FAILED","totalBytes":0,"freeBytes":0}]""";

    @BeforeEach
    void answerWithNodes() {
        answers.put("GET /v1/nodes", """
                {"items":[{"nodeId":"n1","name":"a-data","location":"s/r/a","role":"dataserver","state":"UP","draining":false},
                {"nodeId":"n2","name":"b-data","location":"s/r1/b"},{"nodeId":"n3","name":"c-data","location":"s/r2/b"}]}""");
        answers.put("GET /v1/disks", "{\"items\":" + DISKS + "}");
    }

    @Test
    void disksAreNamedByHostAndPath() {
        assertThat(run("disk", "list")).isZero();
        assertThat(out.toString()).isEqualTo("""
                DISK             STATE    TOTAL     FREE      NOTES
                a:/disks/1       HEALTHY  2.00 KiB  1.00 KiB  -
                s/r1/b:/disks/1  FAILED   0 B       0 B       draining, gone
                d3               FAILED   0 B       0 B       -
                """);
    }

    @Test
    void jsonIsTheAnswerOfTheApi() {
        assertThat(run("disk", "list", "--json")).isZero();
        assertThat(out.toString()).isEqualTo(DISKS + "\n");
    }

    @Test
    void nodesHaveHostsAndNoEmptyColumns() {
        assertThat(run("node", "list")).isZero();
        assertThat(out.toString().replaceAll(" +", " "))
                .startsWith("NODE HOST ROLE STATE ADDRESS\na-data a dataserver UP -\n");
    }

    @Test
    void theNodeOfASingleProcessIsNotShownByItsId() {
        answers.put("GET /v1/nodes", "{\"items\":[{\"nodeId\":\"n1\",\"name\":\"\"}]}");
        answers.put("GET /v1/volumes", "{\"items\":[{\"members\":[{\"node\":\"n1\"}]}]}");
        answers.put("GET /v1/jobs", "{\"items\":[{\"owners\":[\"n1\"]}]}");
        assertThat(run("volume", "list")).isZero();
        assertThat(run("job", "list")).isZero();
        assertThat(out.toString().lines().filter(line -> line.contains("server")))
                .hasSize(2);
    }

    @Test
    void theEmptyPrefixOfAWholeBucketDiffersFromNoPrefix() {
        answers.put("GET /v1/own-buckets?usage=true", """
                {"items":[{"name":"all","prefixes":[""],"status":{"quotaBytes":2048}},{"name":"none","prefixes":[]}]}""");
        assertThat(run("bucket", "own")).isZero();
        assertThat(out.toString()).isEqualTo("""
                NAME  REGION  PROTECTION  CREATED  OBJECTS  BYTES  PREFIXES  QUOTA
                all   -       -           -        -        -                2.00 KiB
                none  -       -           -        -        -      -         -
                """);
    }

    @Test
    void aPageThatNeedsAFurtherColumnRepeatsTheHeadings() {
        answers.put(
                "GET /v1/accounts?limit=1000",
                "{\"items\":[{\"name\":\"a\",\"root\":false,\"enabled\":true}],\"next\":\"a\"}");
        answers.put(
                "GET /v1/accounts?limit=1000&after=a",
                "{\"items\":[{\"name\":\"b\",\"root\":false,\"enabled\":true,\"tenant\":\"t\"}],\"next\":\"b\"}");
        answers.put(
                "GET /v1/accounts?limit=1000&after=b",
                "{\"items\":[{\"name\":\"c\",\"root\":false,\"enabled\":true}]}");
        assertThat(run("account", "list")).isZero();
        assertThat(out.toString().replaceAll(" +", " ")).isEqualTo("""
                ACCOUNT ID NAME ROOT ENABLED CREATED
                - a false true -
                ACCOUNT ID NAME ROOT ENABLED CREATED TENANT
                - b false true - t
                - c false true - -
                """);
    }
}
