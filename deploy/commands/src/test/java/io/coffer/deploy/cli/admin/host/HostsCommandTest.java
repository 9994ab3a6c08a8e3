package io.coffer.deploy.cli.admin.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommandFixture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Suite.FEATURES)
final class HostsCommandTest extends AdminCommandFixture {
    private static final String LEAVING = """
            {"name": "store-1", "location": "s/r/store-1", "state": "UP", "roles": ["dataserver", "gateway"],
             "nodeIds": ["a"], "disks": 2, "failedDisks": 1, "totalBytes": 4294967296, "freeBytes": 1073741824,
             "task": "LEAVING", "volumes": 3, "groups": 1, "leftBytes": 1048576, "obstacle": ""}""";
    private static final String PROGRESS =
            "store-1 is leaving the cluster. Left: 3 volumes (1.00 MiB) and 1 metadata group.";

    @Test
    @Tag(Suite.CI)
    void hostsAndTheirDisksAreShownInHumanUnits() {
        answers.put("GET /v1/hosts", "{\"items\": [" + LEAVING + "]}");
        answers.put("GET /v1/hosts/store-1", """
                {"host": %s, "nodes": [], "disks": [{"path": "/disks/1", "serial": "Z1", "state": "HEALTHY",
                 "totalBytes": 4294967296, "freeBytes": 1073741824}]}""".formatted(LEAVING));
        assertThat(run("host", "list")).isZero();
        assertThat(run("host", "show", "store-1")).isZero();
        assertThat(out.toString().replaceAll(" +", " "))
                .contains("store-1 UP dataserver,gateway 2 (1 failed) 4.00 GiB 1.00 GiB", PROGRESS)
                .contains("/disks/1 Z1 HEALTHY 4.00 GiB 75 %");
    }

    @Test
    void theDiskOfADeadHostIsHealthyOnlyInJson() {
        String node = "{\"nodeId\": \"a\", \"name\": \"data\", \"state\": \"DOWN\"}";
        String disk = "{\"nodeId\": \"a\", \"path\": \"/disks/1\", \"state\": \"HEALTHY\"}";
        answers.put("GET /v1/nodes", "{\"items\": [" + node + "]}");
        answers.put("GET /v1/disks", "{\"items\": [" + disk + "]}");
        answers.put(
                "GET /v1/hosts/store-1",
                "{\"host\": %s, \"nodes\": [%s], \"disks\": [%s]}".formatted(LEAVING, node, disk));
        assertThat(run("disk", "list")).isZero();
        assertThat(run("host", "show", "store-1")).isZero();
        assertThat(out.toString()).contains("UNREACHABLE").doesNotContain("HEALTHY");
        assertThat(run("disk", "list", "--json")).isZero();
        assertThat(out.toString()).contains("HEALTHY");
    }

    @Test
    void aRemovalIsFollowedUntilItsNodesAreGone() {
        answers.put("POST /v1/hosts/store-1/remove", LEAVING);
        assertThat(run("host", "remove", "store-1", "--wait", "0s")).isEqualTo(1);
        assertThat(err.toString()).contains(PROGRESS);

        answers.put("GET /v1/hosts", "{\"items\": [" + LEAVING.replace("[\"a\"]", "[\"successor\"]") + "]}");
        assertThat(run("host", "remove", "store-1", "--wait", "1h")).isZero();
        assertThat(out.toString())
                .contains("store-1 was removed from the cluster. It may still have the cluster's keys")
                .endsWith("'coffer disk erase SERIAL' for each.\n");

        answers.put("GET /v1/removed-nodes", "{\"items\": [{\"nodeId\": \"a\", \"keys\": \"PENDING\"}]}");
        answers.put("POST /v1/hosts/store-1/remove", LEAVING.replace("UP", "DOWN"));
        assertThat(run("host", "remove", "store-1", "--wait", "1h")).isZero();
        assertThat(out.toString())
                .contains("It has not confirmed the destruction")
                .doesNotContain("has destroyed");

        answers.put("GET /v1/removed-nodes", "{\"items\": [{\"nodeId\": \"a\", \"keys\": \"DESTROYED\"}]}");
        assertThat(run("host", "remove", "store-1", "--wait", "1h")).isZero();
        assertThat(out.toString()).contains("It has destroyed its keys.");
    }
}
