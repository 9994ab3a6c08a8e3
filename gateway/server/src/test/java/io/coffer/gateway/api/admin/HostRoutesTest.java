package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.rpc.TestAuthority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Host hn has the metaserver mn, the dataserver dn with one disk, and the gateway gn. The volume and the group begin at the first host. */
final class HostRoutesTest extends AdminFixture {
    private static final String TWO_HOURS = "{\"duration\":\"2h\"}";

    private static NodeId id(char role, int host) {
        return new NodeId(new UUID(role, host));
    }

    private static Node node(char letter, Node.Role role, int host) {
        return new Node(
                id(letter, host),
                role,
                "" + letter + host,
                "s/r/h" + host,
                "h" + host + ":1",
                "h:2",
                Node.State.UP,
                false);
    }

    private void cluster(int hosts, String scheme, int metaservers) throws Exception {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int host = 1; host <= hosts; host++) {
            nodes.add(node('m', Node.Role.METASERVER, host));
            nodes.add(node('d', Node.Role.DATASERVER, host));
            nodes.add(node('g', Node.Role.GATEWAY, host));
            disks.add(new Disk(
                    new DiskId(new UUID(1, host)), id('d', host), "/d", Disk.State.HEALTHY, 1L << 40, 1L << 39));
        }
        VolumeKind kind = VolumeKind.parse(scheme);
        List<Member> members = disks.stream()
                .limit(kind.scheme().width())
                .map(disk -> new Member(disk.node(), disk.id()))
                .toList();
        List<NodeId> voters =
                IntStream.rangeClosed(1, metaservers).mapToObj(n -> id('m', n)).toList();
        group.given()
                .map(ClusterMap.of(
                        1,
                        nodes,
                        disks,
                        List.of(new Volume(new VolumeId(1), 1, scheme, kind.scheme(), Volume.State.OPEN, members)),
                        List.of(new MetadataGroup(GroupId.SYSTEM, voters))));
        authority = Optional.of(new TestAuthority().authority().certificate());
    }

    private void stop(int host) {
        "mdg"
                .chars()
                .forEach(role -> group.execute(new NodeCommand.SetNodeState(id((char) role, host), Node.State.DOWN)));
    }

    private void refusedUnchanged(String request, String body, int status, String code) {
        ClusterMap before = group.map();
        refused(run("POST", "/v1/hosts/" + request, body), status, code);
        assertThat(group.map()).isEqualTo(before);
        assertThat(ok("GET", "/v1/tokens", "").get("items")).isEmpty();
    }

    private String task(String request, String body) {
        return ok("POST", "/v1/hosts/" + request, body).get("task").asString();
    }

    @Test
    void aHostIsShownByItsNameItsLocationOrANode() throws Exception {
        cluster(3, "replica-3", 3);
        stop(2);
        assertThat(ok("GET", "/v1/hosts", "").get("items"))
                .map(host ->
                        host.get("name").asString() + " " + host.get("state").asString())
                .containsExactly("h1 UP", "h2 DOWN", "h3 UP");
        for (String name : List.of("h2", "s%2Fr%2Fh2", "g2", id('m', 2).toString())) {
            JsonNode shown = ok("GET", "/v1/hosts/" + name, "");
            assertThat(shown.at("/host/name").asString()).isEqualTo("h2");
            assertThat(shown.get("nodes")).hasSize(3);
            assertThat(shown.get("disks")).hasSize(1);
        }
        refused(run("GET", "/v1/hosts/2", ""), 404, "NoSuchHost");
    }

    @Test
    void oneHostOfThreeMayBeInMaintenance() throws Exception {
        cluster(3, "replica-3", 3);
        assertThat(task("h1/maintain", TWO_HOURS)).isEqualTo("MAINTENANCE");
        assertThat(group.map().nodes().values())
                .filteredOn(Node::isInMaintenance)
                .hasSize(3);
        refusedUnchanged("h2/maintain", TWO_HOURS, 409, "MaintenanceUnsafe");
        assertThat(task("h1/resume", "")).isEmpty();
        assertThat(task("h2/maintain", TWO_HOURS)).isEqualTo("MAINTENANCE");
    }

    @Test
    void theVerdictOnAHostWithOneOfTwoCopiesIsTheSameBeforeAndAfterItStops() throws Exception {
        cluster(3, "replica-2", 3);
        ClusterMap map = group.map();
        Volume first = map.volumes().get(new VolumeId(1));
        List<Member> others = IntStream.of(2, 3)
                .mapToObj(host -> new Member(id('d', host), new DiskId(new UUID(1, host))))
                .toList();
        Volume second = new Volume(new VolumeId(2), 1, "replica-2", first.scheme(), Volume.State.OPEN, others);
        group.given()
                .map(ClusterMap.of(
                        map.revision() + 1,
                        List.copyOf(map.nodes().values()),
                        List.copyOf(map.disks().values()),
                        List.of(first, second),
                        List.copyOf(map.groups().values())));
        ok("POST", "/v1/protection/policies", "{\"name\":\"two\",\"large\":\"replica-2\"}");

        assertThat(ok("GET", "/v1/hosts/h1", "").get("volumesAtRiskWithout").asInt())
                .isOne();
        refusedUnchanged("h2/maintain", TWO_HOURS, 409, "MaintenanceUnsafe");
        assertThat(task("h1/maintain", TWO_HOURS)).isEqualTo("MAINTENANCE");
        stop(1);
        JsonNode health = ok("GET", "/v1/health", "");
        assertThat(health.get("writesMayFail").asBoolean()).isFalse();
        assertThat(health.toString())
                .contains("VOLUMES_AT_RISK", "1 of 2 volumes", "Reads and writes work")
                .doesNotContain("writes may fail", "to accept writes");
        assertThat(ok("POST", "/v1/hosts/h1/resume", "").get("state").asString())
                .isEqualTo("DOWN");
    }

    @Test
    void aNeededHostIsNeitherDrainedNorRemoved() throws Exception {
        cluster(3, "replica-2", 3);
        refusedUnchanged("h1/drain", "", 409, "DrainCannotFinish");
        stop(1);
        refusedUnchanged("h1/remove", "", 409, "DrainCannotFinish");
        refusedUnchanged("h2/remove?force=true", "", 409, "InUse");
    }

    @Test
    void aHostIsNotRemovedIfItsDataFindNoPlace() throws Exception {
        cluster(4, "replica-4", 3);
        refusedUnchanged("h1/remove", "", 409, "DrainCannotFinish");
        assertThat(ok("POST", "/v1/hosts/h1/remove?force=true", "")
                        .get("obstacle")
                        .asString())
                .contains("no other disk may take");
    }

    @Test
    void aRemovalCanBeRepeatedAndCancelled() throws Exception {
        cluster(5, "replica-3", 5);
        assertThat(task("h1/drain", "")).isEqualTo("DRAINING");
        assertThat(group.map().groups().get(GroupId.SYSTEM).members())
                .hasSize(4)
                .doesNotContain(id('m', 1));
        assertThat(task("h1/remove", "")).isEqualTo("LEAVING");
        assertThat(task("h1/remove", "")).isEqualTo("LEAVING");
        assertThat(task("h1/undrain", "")).isEmpty();
        assertThat(group.map().nodes().values()).noneMatch(node -> node.draining() || node.isDeparting());
    }

    @Test
    void theLastCopiesAreNeverGivenUp() throws Exception {
        cluster(4, "replica-1", 3);
        stop(1);
        refusedUnchanged("h1/replace", "{}", 409, "HoldsLastCopies");
        refusedUnchanged("h1/remove", "", 409, "HoldsLastCopies");
        ok("POST", "/v1/hosts/h1/replace", "{\"force\":true}");
        assertThat(group.map().disks().values()).allMatch(disk -> disk.path().equals("/d"));
    }

    @Test
    void aRepeatedReplacementPrintsANewLineButSparesTheSuccessor() throws Exception {
        cluster(3, "replica-3", 3);
        stop(1);
        refusedUnchanged("h1/replace", "{\"ttl\":\"1s\"}", 400, "InvalidArgument");
        for (int i = 0; i < 2; i++) {
            JsonNode answer = ok("POST", "/v1/hosts/h1/replace", "{}");
            assertThat(answer.get("joinLine").asString()).startsWith("coffer join h2:1,h3:1 ");
            assertThat(answer.at("/host/task").asString()).isEqualTo("AWAITING_SUCCESSOR");
        }
        group.execute(
                new NodeCommand.RegisterNode(node('m', Node.Role.METASERVER, 9).renamed("m1", "s/r/h1")));
        refused(run("POST", "/v1/hosts/h1/replace", "{}"), 409, "AlreadyReplaced");
        refused(run("POST", "/v1/hosts/h1/remove", ""), 409, "AlreadyReplaced");
        assertThat(ok("GET", "/v1/hosts/h1~old", "").at("/host/task").asString())
                .isEqualTo("LEAVING");
    }
}
