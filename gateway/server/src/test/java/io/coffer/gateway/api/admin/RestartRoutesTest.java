package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The hosts that may be restarted. Host n has the metaserver mn, the dataserver dn with one disk, and the gateway gn. */
final class RestartRoutesTest extends AdminFixture {
    private final List<Node> nodes = new ArrayList<>();
    private final List<Disk> disks = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private MetadataGroup metadata = new MetadataGroup(GroupId.SYSTEM, List.of(id('m', 1), id('m', 2), id('m', 3)));
    private String scheme = "replica-3";

    private static NodeId id(char role, int host) {
        return new NodeId(new UUID(role, host));
    }

    private void hosts(int count) {
        for (int host = 1; host <= count; host++) {
            add('m', Node.Role.METASERVER, host);
            add('d', Node.Role.DATASERVER, host);
            add('g', Node.Role.GATEWAY, host);
            DiskId disk = new DiskId(new UUID(1, host));
            disks.add(new Disk(disk, id('d', host), "/d", Disk.State.HEALTHY, 1L << 40, 1L << 39));
            members.add(new Member(id('d', host), disk));
        }
    }

    private void add(char letter, Node.Role role, int host) {
        nodes.add(
                new Node(id(letter, host), role, "" + letter + host, "s/r/h" + host, "h:1", "", Node.State.UP, false));
    }

    private void change(UnaryOperator<Node> change, String... names) {
        nodes.replaceAll(node -> List.of(names).contains(node.name()) ? change.apply(node) : node);
    }

    private void stop(String... names) {
        change(node -> node.withState(Node.State.DOWN), names);
    }

    private void store() {
        VolumeKind kind = VolumeKind.parse(scheme);
        Volume volume = new Volume(
                new VolumeId(1),
                1,
                scheme,
                kind.scheme(),
                Volume.State.OPEN,
                members.subList(0, kind.scheme().width()));
        group.given().map(ClusterMap.of(1, nodes, disks, List.of(volume), List.of(metadata)));
    }

    /** The verdict, followed by its reasons. */
    private List<String> ask(String query) {
        store();
        JsonNode items = ok("GET", "/v1/upgrade/restarts?" + query, "").get("items");
        assertThat(items).hasSize(1);
        List<String> answer =
                new ArrayList<>(List.of(items.get(0).get("restart").asString()));
        items.get(0).get("reasons").forEach(reason -> answer.add(reason.asString()));
        return answer;
    }

    @Test
    void aHealthyClusterCanSpareEachHost() {
        hosts(3);
        store();
        assertThat(ok("GET", "/v1/upgrade/restarts", "").get("items"))
                .extracting(JsonNode::toString)
                .containsExactlyElementsOf(IntStream.rangeClosed(1, 3)
                        .mapToObj(n -> """
                                {"host":"s/r/h#","nodes":["d#","g#","m#"],"restart":"NOW","reasons":[]}""".replace("#", "" + n))
                        .toList());
    }

    @Test
    void onlyTheHostThatIsDownMayBeRestarted() {
        hosts(3);
        stop("m2", "d2", "g2");
        assertThat(ask("host=h1"))
                .containsExactly("WAIT", "the metadata need m2, which is down", "volumes need d2, which is down");
        assertThat(ask("host=h2")).containsExactly("NOW", "it is down already");
        assertThat(ask("node=g1")).containsExactly("NOW");
        stop("g3");
        assertThat(ask("node=g1"))
                .containsExactly("WAIT", "clients need g2, which is down", "clients need g3, which is down");
    }

    @Test
    void theNameOfOneRoleStandsForItsWholeHost() {
        hosts(3);
        metadata = metadata.withBehind(List.of(id('m', 3)));
        assertThat(ask("host=g1")).containsExactly("WAIT", "the metadata need m3, which is catching up");
        assertThat(ask("node=d1")).containsExactly("NOW");
        assertThat(ask("host=s/r/h3")).containsExactly("NOW");
    }

    @Test
    void aVolumeThatIsCatchingUpHoldsItsHostsBackEvenWithAQuorum() {
        hosts(6);
        scheme = "replica-5";
        members.set(1, members.get(1).behindSince(1000));
        assertThat(ask("host=h1")).containsExactly("WAIT", "1 of its 1 volumes are still catching up");
        assertThat(ask("host=h6")).containsExactly("NOW");
        stop("d2");
        assertThat(ask("host=h1")).containsExactly("NOW");
    }

    @Test
    void nodesInMaintenanceAndFailedDisksDoNotCount() {
        hosts(3);
        change(node -> node.withMaintenanceUntil(Long.MAX_VALUE), "d2");
        assertThat(ask("host=h1")).containsExactly("WAIT", "volumes need d2, which is in maintenance");
        assertThat(ask("host=h2")).containsExactly("NOW");
        disks.set(2, new Disk(disks.get(2).id(), id('d', 3), "/d", Disk.State.FAILED, 1, 1));
        assertThat(ask("host=h2")).containsExactly("WAIT", "volumes need a disk of d3, which has failed");
    }

    /** Returns the scheme of its temporary copies. */
    private ProtectionScheme useCodeThatNeedsEveryHost() {
        scheme = "ec-2+1";
        ProtectionScheme copies = ProtectionScheme.parse("replica-2");
        group.execute(new ProtectionCommand.CreatePolicy(
                new ProtectionPolicy("coded", ProtectionScheme.parse(scheme), copies, 1000, null)));
        return copies;
    }

    @Test
    void aSchemeThatNeedsEveryHostNeverSparesOneButWaitsForTheOthersFirst() {
        hosts(3);
        useCodeThatNeedsEveryHost();
        assertThat(ask("host=h1"))
                .startsWith("NEVER", "volumes of ec-2+1 have too few members elsewhere for their write quorum");
        stop("d3");
        assertThat(ask("host=h1")).containsExactly("WAIT", "volumes need d3, which is down");
    }

    @Test
    void aCodeThatNeedsEveryHostSparesOneOnlyIfCopiesTakeTheWrites() {
        hosts(3);
        ProtectionScheme copies = useCodeThatNeedsEveryHost();
        assertThat(ask("host=h1").getLast()).startsWith("no volume of ec-2+1 would take writes");
        group.given()
                .volume(new Volume(new VolumeId(2), 1, "replica-2", copies, Volume.State.OPEN, members.subList(1, 3)));
        assertThat(ask("host=h1"))
                .containsExactly("NOW", "new objects go to other volumes or to temporary copies meanwhile");
    }

    @Test
    void theOnlyGatewayCannotBeSpared() {
        hosts(3);
        nodes.removeIf(node -> List.of("g2", "g3").contains(node.name()));
        assertThat(ask("host=h1")).containsExactly("NEVER", "no gateway would be left for clients");
    }

    @Test
    void twoMetaserversCannotSpareOneUntilAThirdHasJoined() {
        hosts(3);
        metadata = new MetadataGroup(GroupId.SYSTEM, List.of(id('m', 1), id('m', 2)));
        assertThat(ask("host=h1")).containsExactly("WAIT", "the metadata groups are still taking in members");
        change(node -> node.withDraining(true), "m3");
        assertThat(ask("host=h1"))
                .startsWith("NEVER", "too few metaservers run elsewhere")
                .anyMatch(reason -> reason.contains("would lose their majority"));
    }

    @Test
    void aSingleNodeIsToldOfItsInterruption() {
        group.given().map(ClusterMap.of(1, List.of(new Node(id('d', 1), "s/r/h", "")), List.of(), List.of()));
        assertThat(ok("GET", "/v1/upgrade/restarts", "").toString())
                .contains("\"NEVER\"", "a single node is unavailable while it restarts");
        assertThat(ok("GET", "/v1/upgrade/restarts?host=server", "").get("items"))
                .hasSize(1);
    }

    @Test
    void aNameMustFitExactlyOneHost() {
        hosts(3);
        nodes.add(new Node(id('g', 4), Node.Role.GATEWAY, "g4", "s/other/h1", "h:1", "", Node.State.UP, false));
        assertThat(ask("host=r/h1")).containsExactly("NOW");
        assertThat(run("GET", "/v1/upgrade/restarts?host=h1", "").text()).contains("give one of s/other/h1, s/r/h1");
        refused(run("GET", "/v1/upgrade/restarts?host=1", ""), 404, "NoSuchHost");
        assertThat(run("GET", "/v1/upgrade/restarts?host=h2&node=g2", "").status())
                .isEqualTo(400);
    }
}
