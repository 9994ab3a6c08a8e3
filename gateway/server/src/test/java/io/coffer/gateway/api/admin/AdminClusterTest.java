package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.GroupLoad;
import io.coffer.common.cluster.GroupMoves;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.metaserver.memory.Interceptor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests the admin routes that show and change nodes, disks, volumes and metadata groups. */
final class AdminClusterTest extends AdminFixture {
    @Test
    void theClusterIsShown() {
        NodeId node = new NodeId(new UUID(0, 1));
        DiskId one = new DiskId(new UUID(0, 2));
        DiskId two = new DiskId(new UUID(0, 3));
        group.given()
                .map(ClusterMap.of(
                        1,
                        List.of(new Node(node, "site/rack/node", "")),
                        List.of(
                                new Disk(one, node, "/b", Disk.State.HEALTHY, 100, 40),
                                new Disk(two, node, "/a", Disk.State.FAILED, 100, 30)),
                        List.of(new Volume(
                                new VolumeId(7),
                                3,
                                "replica-2",
                                new ProtectionScheme.Replicated(2),
                                Volume.State.OPEN,
                                List.of(new Member(node, one), new Member(node, two))))));

        JsonNode disks = ok("GET", "/v1/disks", "").get("items");
        assertThat(disks.get(0).get("path").asString()).isEqualTo("/a");
        assertThat(disks.get(0).get("state").asString()).isEqualTo("FAILED");
        JsonNode volume = ok("GET", "/v1/volumes", "").get("items").get(0);
        assertThat(volume.get("scheme").asString()).isEqualTo("replica-2");
        assertThat(volume.get("members")).hasSize(2);
        assertThat(ok("GET", "/v1/nodes", "").get("items")).hasSize(1);
        now += 5000;
        JsonNode status = ok("GET", "/v1/status", "");
        assertThat(status.get("version").asString()).isEqualTo("1.2.3");
        assertThat(status.get("ready").asBoolean()).isTrue();
        assertThat(status.get("uptimeSeconds").asLong()).isEqualTo(5);
        assertThat(status.get("healthyDisks").asInt()).isEqualTo(1);
        assertThat(status.get("failedDisks").asInt()).isEqualTo(1);
        assertThat(status.get("totalBytes").asLong()).isEqualTo(100);
        assertThat(status.get("freeBytes").asLong()).isEqualTo(40);
        assertThat(status.get("redundancy").asString()).isEqualTo("AT_RISK");
    }

    @Test
    void aDiskCountsItsVolumesAndThoseThatCannotBeRead() {
        Member healthy = new Member(node(1), disk(1));
        Member failed = new Member(node(1), disk(2));
        group.given()
                .map(ClusterMap.of(
                        1,
                        List.of(new Node(node(1), "site/rack/node", "")),
                        List.of(
                                new Disk(disk(1), node(1), "/a", Disk.State.HEALTHY, 100, 40),
                                new Disk(disk(2), node(1), "/b", Disk.State.FAILED, 100, 30),
                                Disk.placeholder(node(1), "/c")),
                        List.of(copies(1, healthy, failed), copies(2, failed))));

        assertThat(ok("GET", "/v1/disks", "").get("items"))
                .map(disk -> disk.get("volumes") + " " + disk.get("unreadableVolumes") + " " + disk.get("placeholder"))
                .containsExactly("1 0 false", "2 1 false", "0 0 true");
    }

    private static Volume copies(long id, Member... members) {
        ProtectionScheme scheme = new ProtectionScheme.Replicated(members.length);
        return new Volume(new VolumeId(id), 1, scheme.toString(), scheme, Volume.State.OPEN, List.of(members));
    }

    @Test
    void aFullDiskIsNamedThoughTheMetadataOnItHaveNoRoomForTheNews() {
        group.given()
                .map(ClusterMap.of(
                        1,
                        List.of(new Node(node(1), "site/rack/node", "")),
                        List.of(new Disk(disk(1), node(1), "/a", Disk.State.HEALTHY, 100, 50)),
                        List.of()));
        diskStatuses.add(
                TestValues.diskStatus(disk(1), "/a", Disk.State.READ_ONLY, 100, 2, 90, 1, "full: 2 bytes are free"));

        JsonNode status = ok("GET", "/v1/status", "");
        assertThat(status.get("readOnlyDisks").asInt()).isEqualTo(1);
        assertThat(status.get("healthyDisks").asInt()).isZero();
        assertThat(status.get("freeBytes").asLong()).isEqualTo(2);
        assertThat(status.get("troubledDisks").get(0).get("reason").asString()).isEqualTo("full: 2 bytes are free");
        assertThat(ok("GET", "/v1/disks", "").get("items").get(0).get("state").asString())
                .isEqualTo("READ_ONLY");
    }

    @Test
    void onlyADataserverThatIsDownCanBeCalledLost() {
        group.given().map(ClusterMap.of(1, List.of(new Node(node(1), "site/rack/node", "")), List.of(), List.of()));
        String lost = "/v1/nodes/" + node(1) + "/lost";
        refused(run("POST", lost, ""), 409, "NodeIsUp");
        refused(run("POST", "/v1/nodes/nobody/lost", ""), 404, "NoSuchNode");
        assertThat(group.map().nodes().get(node(1)).state()).isEqualTo(Node.State.UP);

        group.execute(new NodeCommand.SetNodeState(node(1), Node.State.DOWN));
        assertThat(run("POST", lost, "").status()).isEqualTo(204);
        assertThat(group.map().nodes().get(node(1)).state()).isEqualTo(Node.State.LOST);
    }

    @Test
    void aDiskThatIsNotHealthyIsShownWithTheReason() {
        DiskId full = disk(1);
        DiskId missing = disk(2);
        DiskId replaced = disk(3);
        group.given()
                .map(ClusterMap.of(
                        1,
                        List.of(new Node(node(1), "site/rack/node", "")),
                        List.of(
                                new Disk(full, node(1), "/a", Disk.State.READ_ONLY, 100, 0),
                                new Disk(missing, node(1), "/b", Disk.State.FAILED, 100, 0),
                                new Disk(replaced, node(1), "/c", Disk.State.FAILED, 100, 0),
                                new Disk(disk(4), node(1), "/c", Disk.State.HEALTHY, 100, 50)),
                        List.of()));
        diskStatuses.add(
                TestValues.diskStatus(full, "/a", Disk.State.READ_ONLY, 100, 0, 90, 1, "full: 0 bytes are free"));
        diskStatuses.add(TestValues.diskStatus(disk(4), "/c", Disk.State.HEALTHY, 100, 50, 0, 1, ""));

        JsonNode troubled = ok("GET", "/v1/status", "").get("troubledDisks");
        assertThat(troubled).hasSize(3);
        assertThat(troubled.get(0).get("reason").asString()).isEqualTo("full: 0 bytes are free");
        assertThat(troubled.get(1).get("reason").asString()).contains("not mounted");
        assertThat(troubled.get(2).get("reason").asString()).isEqualTo("replaced by disk " + disk(4));
        assertThat(ok("GET", "/v1/disks", "").get("items")).hasSize(4);

        refused(run("POST", "/v1/disks/" + full + "/replace", ""), 409, "DiskInUse");
        assertThat(run("POST", "/v1/disks/" + missing + "/replace", "").status())
                .isEqualTo(204);
        assertThat(group.map().disks().get(missing).path()).isEmpty();

        group.execute(new NodeCommand.SetNodeState(node(1), Node.State.DOWN));
        assertThat(run("POST", "/v1/disks/" + full + "/replace", "").status())
                .as("its node doesn't run without it")
                .isEqualTo(204);
        assertThat(group.map().disks().get(full).state()).isEqualTo(Disk.State.FAILED);
    }

    @Test
    void aDiskIsGivenToAnotherNodeUnlessItsOwnIsUsingIt() {
        group.given().node(new Node(node(1), "site/rack/one", ""));
        group.given().node(new Node(node(2), "site/rack/two", ""));
        group.given().disk(new Disk(disk(1), node(1), "/a", Disk.State.HEALTHY, 100, 50));
        String adopt = "/v1/disks/" + disk(1) + "/adopt";
        String second = "{\"node\":\"" + node(2) + "\"}";
        refused(run("POST", adopt, second), 409, "InUse");
        refused(run("POST", adopt, "{\"node\":\"nobody\"}"), 404, "NoSuchNode");
        refused(run("POST", "/v1/disks/" + disk(2) + "/adopt", second), 404, "NoSuchDisk");

        group.execute(new NodeCommand.SetNodeState(node(1), Node.State.DOWN));
        assertThat(run("POST", adopt, second).status()).isEqualTo(204);
        assertThat(group.map().disks().get(disk(1)).node()).isEqualTo(node(2));
    }

    @Test
    void callingADiskLostSparesTheHealthyOneThatHasTakenItsPath() {
        Disk healthy = new Disk(disk(2), node(1), "/a", Disk.State.HEALTHY, 100, 50);
        group.given().node(new Node(node(1), "site/rack/one", "").withState(Node.State.DOWN));
        group.given().disk(new Disk(disk(1), node(1), "/a", Disk.State.FAILED, 100, 50));
        group.given().disk(healthy);
        assertThat(run("POST", "/v1/disks/" + disk(1) + "/replace", "").status())
                .isEqualTo(204);
        assertThat(group.map().disks().get(disk(2))).isEqualTo(healthy);
    }

    @Test
    void orphansThatAreHeldAreShownAndDeletedOnAnOperatorsWord() {
        DiskId many = disk(1);
        DiskId older = disk(2);
        group.given()
                .map(ClusterMap.of(
                        1,
                        List.of(new Node(node(1), "site/rack/node", "")),
                        List.of(new Disk(many, node(1), "/many", Disk.State.HEALTHY, 100, 40)),
                        List.of()));
        assertThat(ok("GET", "/v1/status", "").get("heldOrphanBytes").asLong()).isZero();
        HeldOrphans held = new HeldOrphans(
                5,
                List.of(
                        new HeldOrphans.Item(many, HeldOrphans.Reason.MANY, 3, 3000, false),
                        new HeldOrphans.Item(older, HeldOrphans.Reason.OLDER, 1, 100, false)));
        group.given().document(ValueNames.HELD_ORPHANS, held.encode());

        assertThat(ok("GET", "/v1/status", "").get("heldOrphanBytes").asLong()).isEqualTo(3100);
        JsonNode item = ok("GET", "/v1/orphans", "").get("items").get(1);
        assertThat(item.get("path").asString()).isEqualTo("/many");
        assertThat(item.get("reason").asString()).isEqualTo("MANY");
        assertThat(item.get("state").asString()).isEqualTo("HELD");

        assertThat(run("DELETE", "/v1/orphans/" + many, "").status()).isEqualTo(204);
        assertThat(HeldOrphans.decode(
                        group.document(ValueNames.HELD_ORPHANS).orElseThrow().value()))
                .isEqualTo(held.allow(many));
        refused(run("DELETE", "/v1/orphans/" + older, ""), 409, "OlderThanMetadata");
        refused(run("DELETE", "/v1/orphans/" + disk(3), ""), 404, "NoSuchOrphans");
    }

    private static NodeId node(int number) {
        return new NodeId(new UUID(0, number));
    }

    private static DiskId disk(int number) {
        return new DiskId(new UUID(1, number));
    }

    private static Volume volume(long id, Member... members) {
        return new Volume(
                new VolumeId(id),
                1,
                "replica-3",
                new ProtectionScheme.Replicated(members.length),
                Volume.State.OPEN,
                List.of(members));
    }

    /** Four dataservers and three metaservers; the numbered one is in another state. */
    private void cluster(int other, Node.State state, Volume... volumes) {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int i = 1; i <= 7; i++) {
            Node.Role role = i <= 4 ? Node.Role.DATASERVER : Node.Role.METASERVER;
            nodes.add(new Node(
                    node(i), role, "n" + i, "s/r/h" + i, "h:1", "", i == other ? state : Node.State.UP, false));
            disks.add(new Disk(disk(i), node(i), "/d" + i, Disk.State.HEALTHY, 100, 40));
        }
        group.given()
                .map(ClusterMap.of(
                        1,
                        nodes,
                        disks,
                        List.of(volumes),
                        List.of(
                                new MetadataGroup(GroupId.SYSTEM, List.of(node(5), node(6), node(7))),
                                new MetadataGroup(new GroupId(1), List.of(node(6), node(7), node(5))))));
    }

    private String redundancy() {
        return ok("GET", "/v1/status", "").get("redundancy").asString();
    }

    @Test
    void aMetadataGroupThatDoesNotAnswerIsToldWhateverTheMapSays() {
        cluster(0, Node.State.UP);
        assertThat(redundancy()).isEqualTo("WHOLE");
        group.intercept(Interceptor.silent().when(call -> call.group().equals(new GroupId(1))));
        assertThat(redundancy()).isEqualTo("UNAVAILABLE");
    }

    @Test
    void aStoreWhoseMetadataLackACopyIsNotWhole() {
        cluster(0, Node.State.UP);
        copied = false;
        assertThat(redundancy()).isEqualTo("DEGRADED");
    }

    @Test
    void aMetadataGroupWithMembersBehindIsNotWhole() {
        cluster(0, Node.State.UP);
        behind(node(6));
        assertThat(redundancy()).isEqualTo("DEGRADED");
        behind(node(6), node(7));
        assertThat(redundancy()).as("nobody is away").isEqualTo("DEGRADED");
        behind();
        assertThat(redundancy()).isEqualTo("WHOLE");
    }

    @Test
    void aMetaserverThatWouldBeTakenInAgainCanNotBeRemoved() {
        cluster(0, Node.State.UP);
        FakeExchange answer = run("DELETE", "/v1/metaservers/n5", "");
        refused(answer, 409, "InUse");
        assertThat(answer.text()).contains("only 3 members").contains("add another metaserver first");
    }

    private void metaservers(int last) {
        for (int i = 5; i <= last; i++) {
            group.execute(new NodeCommand.RegisterNode(
                    new Node(node(i), Node.Role.METASERVER, "n" + i, "s/r/h" + i, "h:1", "h:2", Node.State.UP, false)));
        }
    }

    private void assertGroupsHave(int... members) {
        assertThat(group.map().groups().values())
                .allSatisfy(each -> assertThat(each.members())
                        .containsExactlyInAnyOrderElementsOf(Arrays.stream(members)
                                .mapToObj(number -> node(number))
                                .toList()));
    }

    @Test
    void fiveMetaserversHaveEveryGroupAndASixthReplacesOneByMoves() {
        cluster(0, Node.State.UP);
        metaservers(9);
        run("POST", "/v1/metaservers/n9", "");
        assertGroupsHave(5, 6, 7, 8, 9);
        behind();
        metaservers(10);
        run("POST", "/v1/metaservers/n10", "");
        run("DELETE", "/v1/metaservers/n5", "");
        assertGroupsHave(5, 6, 7, 8, 9);

        group.execute(new NodeCommand.SetGroupLoad(GroupId.SYSTEM, new GroupLoad(700, 8)));
        group.execute(new NodeCommand.SetGroup(
                new GroupMoves(group.map(), _ -> Long.MAX_VALUE).next().getFirst()));
        assertThat(ok("GET", "/v1/metaservers", "").toString()).contains("""
    "sizeBytes":700,"requestsPerSecond":8,"movingFrom":"n5","movingTo":"n10","draining":["n5"]""");
        assertThat(redundancy()).isEqualTo("WHOLE");
        refused(run("DELETE", "/v1/nodes/n10", ""), 409, "InUse");
    }

    @Test
    void aMetaserverThatIsDownIsReplacedAtOnceWhenItIsRemoved() {
        cluster(0, Node.State.UP);
        metaservers(8);
        group.execute(new NodeCommand.SetNodeState(node(5), Node.State.DOWN));
        run("DELETE", "/v1/metaservers/n5", "");
        assertGroupsHave(6, 7, 8);
    }

    @Test
    void theMembersOfARemovedMetaserverGoToDifferentOnes() {
        cluster(0, Node.State.UP);
        metaservers(12);
        group.execute(new NodeCommand.SetNodeState(node(5), Node.State.DOWN));
        run("DELETE", "/v1/metaservers/n5", "");
        assertThat(group.map().groups().values())
                .hasSizeGreaterThan(1)
                .extracting(each -> each.members().getLast())
                .doesNotHaveDuplicates();
    }

    private void behind(NodeId... nodes) {
        group.map().groups().keySet().forEach(id -> group.execute(new NodeCommand.SetGroupBehind(id, List.of(nodes))));
    }

    @Test
    void whatIsBeingRepairedIsToldMostExposedFirst() {
        now = 60_000;
        Member one = new Member(node(1), disk(1));
        Member two = new Member(node(2), disk(2));
        Member three = new Member(node(3), disk(3));
        Member late = three.behindSince(20_000);
        Member moved = new Member(node(2), disk(2), 1, new Member.Location(node(4), disk(4)), false);
        cluster(4, Node.State.LOST, volume(1, one, two, three), volume(2, one, two, late), volume(3, one, moved, late));

        JsonNode repair = ok("GET", "/v1/repair", "");
        assertThat(repair.get("redundancy").asString()).isEqualTo("AT_RISK");
        assertThat(repair.get("volumes").asInt()).isEqualTo(3);
        assertThat(repair.get("whole").asInt()).isEqualTo(1);
        assertThat(repair.get("degraded").asInt()).isEqualTo(1);
        assertThat(repair.get("atRisk").asInt()).isEqualTo(1);
        assertThat(repair.get("unavailable").asInt()).isZero();
        assertThat(repair.get("exposure").toString())
                .isEqualTo("[{\"spare\":0,\"missing\":2,\"volumes\":1},"
                        + "{\"spare\":1,\"missing\":1,\"volumes\":1},{\"spare\":2,\"missing\":0,\"volumes\":1}]");
        assertThat(repair.get("membersBehind").asInt()).isEqualTo(3);
        assertThat(repair.get("repair").asString()).isEqualTo("RUNNING");
        assertThat(repair.get("uncountedMembers").asInt()).isEqualTo(3);
        assertThat(repair.get("expectedEnd").asString()).isEqualTo("unknown");
        assertThat(repair.get("members")).hasSize(3);
        JsonNode first = repair.get("members").get(0);
        assertThat(first.get("volumeId").asString()).isEqualTo("3");
        assertThat(first.get("state").asString()).isEqualTo("REBUILDING");
        assertThat(first.get("node").asString()).isEqualTo("n2");
        assertThat(first.get("path").asString()).isEqualTo("/d2");
        assertThat(first.get("from").asString()).isEqualTo("n4");
        assertThat(first.get("behindSeconds").asLong()).isEqualTo(-1);
        JsonNode last = repair.get("members").get(2);
        assertThat(last.get("volumeId").asString()).isEqualTo("2");
        assertThat(last.get("state").asString()).isEqualTo("CATCHING_UP");
        assertThat(last.get("behindSince").asString()).isEqualTo("1970-01-01T00:00:20Z");
        assertThat(last.get("behindSeconds").asLong()).isEqualTo(40);
        assertThat(repair.get("moreMembers").asInt()).isZero();
    }

    @Test
    void theStatusSaysWhetherRedundancyIsWhole() {
        Volume whole =
                volume(1, new Member(node(1), disk(1)), new Member(node(2), disk(2)), new Member(node(3), disk(3)));
        cluster(4, Node.State.DOWN, whole);
        assertThat(redundancy()).as("nothing is on node 4").isEqualTo("WHOLE");
        cluster(3, Node.State.DOWN, whole);
        assertThat(redundancy()).isEqualTo("DEGRADED");
        cluster(6, Node.State.DOWN, whole);
        assertThat(redundancy()).as("a metadata group lacks a member").isEqualTo("DEGRADED");
        cluster(3, Node.State.LOST, volume(1, new Member(node(3), disk(3))));
        assertThat(redundancy()).isEqualTo("UNAVAILABLE");
    }
}
