package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MemberBytes;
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
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.value.KeyCustody;
import io.coffer.common.metadata.value.KeyCustody.Holding;
import io.coffer.gateway.core.http.FakeExchange;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Drains and maintenance in the admin interface. Node and disk n are on host n. */
final class DrainRoutesTest extends AdminFixture {
    private static final long GIB = 1L << 30;

    private static NodeId nodeId(int number) {
        return new NodeId(new UUID(0, number));
    }

    private static DiskId disk(int number) {
        return new DiskId(new UUID(1, number));
    }

    private void node(int number, Node.Role role) {
        group.given()
                .node(new Node(nodeId(number), role, "n" + number, "s/r/h" + number, "h:1", "", Node.State.UP, false));
    }

    private void disk(int number, int node, long freeGiB) {
        group.given()
                .disk(new Disk(
                        disk(number), nodeId(node), "/mnt/" + number, Disk.State.HEALTHY, 100 * GIB, freeGiB * GIB));
    }

    private void dataservers(int count) {
        for (int number = 1; number <= count; number++) {
            node(number, Node.Role.DATASERVER);
            disk(number, number, 60);
        }
    }

    /** Has a disk report the sizes of its members of the volumes 1, 2 and so on. */
    private void report(int disk, long... bytes) {
        Map<VolumeId, MemberBytes> members = new HashMap<>();
        for (int i = 0; i < bytes.length; i++) {
            members.put(new VolumeId(i + 1), new MemberBytes(bytes[i], bytes[i]));
        }
        diskStatuses.add(TestValues.diskStatus(
                        disk(disk),
                        "/mnt/" + disk,
                        Disk.State.HEALTHY,
                        100 * GIB,
                        60 * GIB,
                        Arrays.stream(bytes).sum(),
                        1,
                        "")
                .withMembers(members));
    }

    private Member member(int disk) {
        return new Member(group.map().disks().get(disk(disk)).node(), disk(disk));
    }

    private void volume(int id, String kind, int... disks) {
        volume(id, kind, Arrays.stream(disks).mapToObj(this::member).toList());
    }

    private void volume(int id, String kind, List<Member> members) {
        group.given()
                .volume(new Volume(
                        new VolumeId(id), 1, kind, VolumeKind.parse(kind).scheme(), Volume.State.OPEN, members));
    }

    private void stop(int node, Node.State state) {
        group.execute(new NodeCommand.SetNodeState(nodeId(node), state));
    }

    private FakeExchange post(String path) {
        return run("POST", "/v1/" + path, "");
    }

    private FakeExchange maintain(int node, String more) {
        return run("POST", "/v1/nodes/n" + node + "/maintain", "{\"duration\":\"2h\"" + more + "}");
    }

    private void conflict(FakeExchange exchange, String code, String... message) {
        refused(exchange, 409, code);
        assertThat(exchange.text()).contains(message);
    }

    private JsonNode drain() {
        return ok("GET", "/v1/drains", "").at("/items/0");
    }

    private List<String> alarms() {
        return ok("GET", "/v1/status", "").get("alarms").findValuesAsString("kind");
    }

    @Test
    void aDiskIsEmptyOnlyWhenNoMoveNeedsItAndTheMetadataAreCopied() {
        dataservers(4);
        volume(1, "replica-3", 1, 2, 3);
        report(1, 40 * GIB);
        String remove = "/v1/disks/" + disk(1);
        done(post("disks/" + disk(1) + "/drain"));
        assertThat(drain().get("state").asString()).isEqualTo("MOVING");
        assertThat(drain().get("leftBytes").asLong()).isEqualTo(40 * GIB);
        assertThat(ok("GET", "/v1/status", "").get("drainingDisks").asInt()).isOne();

        Member moving = new Member(
                nodeId(4), disk(4), Member.BEHIND_FROM_THE_START, member(1).location(), true);
        volume(1, "replica-3", List.of(moving, member(2), member(3)));
        assertThat(drain().get("volumes").asInt()).isOne();
        conflict(run("DELETE", remove, ""), "InUse", "volumes left: 1");
        stop(4, Node.State.DOWN);
        assertThat(drain().get("obstacle").asString()).contains("are away");

        volume(1, "replica-3", 4, 2, 3);
        copied = false;
        assertThat(drain().get("state").asString()).isEqualTo("BLOCKED");
        conflict(run("DELETE", remove, ""), "InUse", "copy of the metadata");
        copied = true;
        assertThat(drain().get("state").asString()).isEqualTo("EMPTY");
        done(run("DELETE", remove, ""));
        assertThat(drain().isMissingNode()).isTrue();
    }

    @Test
    void aDiskOfASingleNodeIsEmptyOnlyWhenItsKeysAndMetadataAreDestroyed() throws Exception {
        dataservers(4);
        String remove = "/v1/disks/" + disk(1);
        KeyCustody.in(metadata).update(_ -> new KeyCustody(1, "", "", Map.of(disk(1), new Holding(1, false, false))));
        done(post("disks/" + disk(1) + "/drain"));
        assertThat(drain().get("state").asString()).isEqualTo("MOVING");
        conflict(run("DELETE", remove, ""), "InUse", "are being destroyed");

        KeyCustody.in(metadata).update(_ -> new KeyCustody(2, "", "", Map.of(disk(1), new Holding(0, false, true))));
        copied = false;
        assertThat(drain().get("state").asString()).isEqualTo("EMPTY");
        done(run("DELETE", remove, ""));
    }

    @Test
    void aSingleNodeIsDrainedOnlyWhenItsKeysAndMetadataAreDestroyed() throws Exception {
        dataservers(1);
        KeyCustody.in(metadata).update(_ -> new KeyCustody(1, "", "", Map.of(disk(1), new Holding(1, false, false))));
        done(post("nodes/n1/drain"));
        assertThat(hostTask()).isEqualTo("DRAINING");

        KeyCustody.in(metadata).update(_ -> new KeyCustody(2, "", "", Map.of(disk(1), new Holding(0, false, true))));
        assertThat(hostTask()).isEqualTo("DRAINED");
    }

    private String hostTask() {
        return ok("GET", "/v1/hosts", "").at("/items/0/task").asString();
    }

    @Test
    void aDrainWithoutEnoughDomainsIsRefusedUnlessItIsForced() {
        dataservers(3);
        disk(4, 3, 100);
        volume(1, "replica-3", 1, 2, 3);
        ClusterMap before = group.map();
        for (String target : List.of("nodes/n1", "disks/" + disk(1))) {
            conflict(
                    post(target + "/drain"),
                    "DrainCannotFinish",
                    "1 of 1 volume members",
                    "needs 3 hosts; there are 2");
            refused(post(target + "/drain?force=yes"), 400, "InvalidArgument");
            assertThat(group.map()).isEqualTo(before);
        }
        for (String target : List.of("nodes/n1", "disks/" + disk(1))) {
            done(post(target + "/drain?force=true"));
            done(post(target + "/drain"));
            assertThat(drain().get("state").asString()).isEqualTo("BLOCKED");
            assertThat(alarms()).containsExactly("DRAIN_BLOCKED");
            done(post(target + "/undrain"));
            assertThat(alarms()).isEmpty();
        }
        done(post("disks/" + disk(3) + "/drain"));
    }

    @Test
    void aDrainWithoutEnoughSpaceIsRefused() {
        dataservers(4);
        volume(1, "replica-3", 1, 2, 3);
        volume(2, "replica-3", 1, 2, 3);
        report(1, 10 * GIB, 30 * GIB);
        disk(4, 4, 41);
        conflict(
                post("nodes/n1/drain"),
                "DrainCannotFinish",
                "no space for 1 of 2 volume members (10.0 GiB of 40.0 GiB)",
                "room for 39.0 GiB");
        disk(4, 4, 42);
        done(post("nodes/n1/drain"));
        conflict(post("disks/" + disk(1) + "/undrain"), "NodeIsDraining", "n1");
    }

    @Test
    void otherFilesOnTheFileSystemAreNotTakenForMembers() {
        dataservers(4);
        volume(1, "replica-3", 1, 2, 3);
        disk(4, 4, 10);
        report(1, GIB);
        done(post("nodes/n1/drain"));
    }

    @Test
    void aSpareDiskServesOnlyOneDrainOrRepair() {
        dataservers(4);
        volume(1, "replica-3", 1, 2, 3);
        done(post("nodes/n1/drain"));
        conflict(post("nodes/n2/drain"), "DrainCannotFinish", "needs 3 disks; there are 2");
        done(post("nodes/n1/undrain"));
        stop(3, Node.State.LOST);
        conflict(post("nodes/n1/drain"), "DrainCannotFinish", "needs 3 disks; there are 2");
    }

    @Test
    void aDeadNodeMayAlwaysBeDrained() {
        dataservers(3);
        volume(1, "replica-3", 1, 2, 3);
        stop(1, Node.State.DOWN);
        done(post("nodes/n1/drain"));
        stop(2, Node.State.LOST);
        done(post("nodes/n2/drain"));
    }

    @Test
    void aDataserverWhoseDisksAreNotKnownYetCountsInFavour() {
        dataservers(3);
        volume(1, "replica-3", 1, 2, 3);
        node(4, Node.Role.DATASERVER);
        done(post("nodes/n1/drain"));
        done(post("nodes/n1/undrain"));
        group.given().disk(new Disk(disk(4), nodeId(4), "/mnt/4", Disk.State.HEALTHY, 0, 0));
        done(post("nodes/n1/drain"));
    }

    @Test
    void maintenanceIsShownInPlaceOfAFailure() {
        dataservers(3);
        volume(1, "replica-3", 1, 2, 3);
        assertThat(ok("POST", "/v1/nodes/n1/maintain", "{\"duration\":\"2h\"}")
                        .get("maintenanceUntil")
                        .asString())
                .isEqualTo(Instant.ofEpochMilli(now).plus(Duration.ofHours(2)).toString());
        stop(1, Node.State.DOWN);
        assertThat(ok("GET", "/v1/status", "").get("nodesInMaintenance").asInt())
                .isOne();
        assertThat(alarms()).contains("NODE_IN_MAINTENANCE").doesNotContain("NODE_DOWN");
        assertThat(ok("GET", "/v1/repair", "").toString())
                .contains("maintenance of n1")
                .doesNotContain("lost-after");
        assertThat(maintain(1, "").status()).isEqualTo(200);

        done(post("nodes/n1/resume"));
        done(post("nodes/n1/resume"));
        assertThat(alarms()).contains("NODE_DOWN").doesNotContain("NODE_IN_MAINTENANCE");
        stop(1, Node.State.LOST);
        conflict(maintain(1, ",\"force\":true"), "NodeIsLost", "n1");
    }

    @Test
    void maintenanceThatWouldStopReadsOrWritesIsRefused() {
        dataservers(4);
        volume(1, "replica-3", 1, 2, 3);
        volume(2, "replica-1", 4);
        conflict(
                maintain(4, ""),
                "MaintenanceUnsafe",
                "1 of 2 volumes would be unreadable",
                "needs 1 complete members and would have 0");
        assertThat(maintain(1, "").status()).isEqualTo(200);
        conflict(
                maintain(2, ""),
                "MaintenanceUnsafe",
                "no volume of replica-3 would take writes",
                "need 2 of 3 members, and at most 1");
        assertThat(group.map().nodes().get(nodeId(2)).isInMaintenance()).isFalse();
        assertThat(maintain(2, ",\"force\":true").status()).isEqualTo(200);
    }

    @Test
    void aCodeMayLoseItsWriteQuorumWhileCopiesStandIn() {
        dataservers(4);
        group.execute(new ProtectionCommand.CreatePolicy(new ProtectionPolicy(
                "coded", ProtectionScheme.parse("ec-2+1"), ProtectionScheme.parse("replica-2"), 1000, null)));
        volume(1, "ec-2+1", 1, 2, 3);
        conflict(maintain(1, ""), "MaintenanceUnsafe", "no volume of ec-2+1 would take writes");
        volume(2, "replica-2", 3, 4);
        assertThat(maintain(1, "").status()).isEqualTo(200);
    }

    @Test
    void maintenanceKeepsTheMajorityOfTheMetadata() {
        IntStream.rangeClosed(1, 3).forEach(number -> node(number, Node.Role.METASERVER));
        MetadataGroup system = new MetadataGroup(GroupId.SYSTEM, List.of(nodeId(1), nodeId(2), nodeId(3)));
        group.given().group(system.withBehind(List.of(nodeId(3))));
        conflict(maintain(1, ""), "MaintenanceUnsafe", "needs 2 of 3 members and would have 1");
        group.given().group(system);
        assertThat(maintain(1, "").status()).isEqualTo(200);
        conflict(maintain(2, ""), "MaintenanceUnsafe", "1 of 1 metadata groups would lose their majority");
    }

    @Test
    void badRequestsForMaintenanceChangeNothing() {
        dataservers(1);
        conflict(maintain(1, ""), "OneProcess", "single-node");
        dataservers(2);
        ClusterMap before = group.map();
        for (String duration : List.of("", "0s", "-1h", "8d", "soon", "2", "99999999999d")) {
            refused(
                    run("POST", "/v1/nodes/n1/maintain", "{\"duration\":\"" + duration + "\"}"),
                    400,
                    "InvalidArgument");
        }
        refused(maintain(9, ""), 404, "NoSuchNode");
        refused(post("disks/none/drain"), 404, "NoSuchDisk");
        assertThat(group.map()).isEqualTo(before);
    }

    /** Nodes 1 to 4 are in site uk, and 5 and 6 in site us. */
    private void twoSites(String scheme) {
        for (int number = 1; number <= 6; number++) {
            String location = (number <= 4 ? "uk" : "us") + "/r/h" + number;
            group.given()
                    .node(new Node(
                            nodeId(number),
                            Node.Role.DATASERVER,
                            "n" + number,
                            location,
                            "h:1",
                            "",
                            Node.State.UP,
                            false));
            disk(number, number, 60);
        }
        ProtectionPolicy standard = ProtectionPolicy.of(ProtectionScheme.parseWithSites(scheme));
        group.execute(new ProtectionCommand.CreatePolicy(
                new ProtectionPolicy("both", standard.large(), standard.small(), 0, null, standard.sites())));
        volume(1, standard.kindFor(0).toString(), 1, 2, 3, 5, 6);
    }

    @Test
    void aDrainNeedsADiskInItsOwnSiteAndOneForEachLostMemberElsewhere() {
        twoSites("uk:3,us:2");
        conflict(post("nodes/n5/drain"), "DrainCannotFinish", "in site us");
        done(post("nodes/n1/drain"));
        done(post("nodes/n1/undrain"));

        stop(6, Node.State.LOST);
        conflict(post("nodes/n1/drain"), "DrainCannotFinish", "in site us");
    }

    @Test
    void aMaintenanceIsRefusedWithTheNumbersOfItsSite() {
        twoSites("uk:3,us:2");
        assertThat(maintain(5, "").text()).contains("they need 2 of 2 members in site us, and at most 1 would be left");
    }

    @Test
    void aWholeAsynchronousSiteMayBeInMaintenance() {
        twoSites("uk:3,us:2:async");
        for (int node : new int[] {5, 6, 1}) {
            maintain(node, "");
            assertThat(group.map().nodes().get(nodeId(node)).isInMaintenance()).isTrue();
        }
        assertThat(maintain(2, "").text()).contains("they need 2 of 3 members in site uk, and at most 1 would be left");
    }

    private FakeExchange setClass(int disk, String name, String query) {
        return run("PUT", "/v1/disks/" + disk(disk) + "/class" + query, "{\"diskClass\":\"" + name + "\"}");
    }

    private List<String> classes() {
        return ok("GET", "/v1/disks", "").findValuesAsString("diskClass");
    }

    @Test
    void aChangeOfClassHasAPlanAndIsListedLikeADrain() {
        dataservers(4);
        volume(1, "replica-3", 1, 2, 3);
        report(1, 4000);
        assertThat(setClass(1, "flash", "?dryRun=true").text()).contains("\"members\":1", "\"movingBytes\":4000");
        refused(setClass(1, "no class", ""), 400, "InvalidArgument");
        refused(setClass(1, "flash", "?with=none"), 404, "NoSuchDisk");
        assertThat(classes()).containsOnly("default");

        assertThat(setClass(1, "Flash", "").text()).contains("\"obstacle\":\"\"");
        assertThat(classes()).containsExactly("flash", "default", "default", "default");
        assertThat(ok("GET", "/v1/hosts", "").at("/items/0/diskClasses/0").asString())
                .isEqualTo("flash");
        assertThat(drain().get("leftBytes").asLong()).isEqualTo(4000);
        volume(1, "replica-3", 4, 2, 3);
        assertThat(drain().isMissingNode()).isTrue();
        assertThat(ok("GET", "/v1/rebalance", "").findValuesAsString("diskClass"))
                .contains("flash");
    }

    @Test
    void disksChangeTheirClassTogetherAndNarrowNoSpreadUnlessForced() {
        dataservers(3);
        disk(4, 1, 60);
        disk(5, 2, 60);
        ok("POST", "/v1/protection/policies", "{\"name\":\"gold\",\"large\":\"replica-3\"}");
        assertThat(setClass(1, "flash", "?dryRun=true").text()).contains("\"obstacle\":\"\"");
        conflict(setClass(1, "flash", "?with=" + disk(4)), "DiskClassNeeded", "policy gold", "needs 3 hosts");
        assertThat(classes()).containsOnly("default");
        assertThat(setClass(1, "flash", "?force=true&with=" + disk(4)).text()).contains("needs 3 hosts");
        assertThat(classes()).containsExactly("flash", "flash", "default", "default", "default");
    }

    @Test
    void aDrainEndsOnlyWhenTheBackupOnTheDiskIsDestroyed() throws Exception {
        dataservers(4);
        volume(1, "replica-3", 2, 3, 4);
        noteBackup("", List.of());
        done(post("disks/" + disk(1) + "/drain"));
        assertThat(drain().get("state").asString()).isEqualTo("MOVING");
        conflict(run("DELETE", "/v1/disks/" + disk(1), ""), "InUse", "is not destroyed yet");
        noteBackup("a disk is full", List.of());
        assertThat(drain().get("obstacle").asString()).endsWith("has to leave first, but a disk is full");
        stop(1, Node.State.DOWN);
        assertThat(drain().get("obstacle").asString()).contains("cannot be written");

        noteBackup("", List.of(disk(1)));
        assertThat(drain().get("state").asString()).isEqualTo("EMPTY");
        stop(1, Node.State.UP);
        done(run("DELETE", "/v1/disks/" + disk(1), ""));
    }

    @Test
    void theRemovedNodesAreListedWithTheStateOfTheirKeys() {
        dataservers(3);
        group.execute(new NodeCommand.RemoveNode(nodeId(1)));
        group.execute(new NodeCommand.RemoveNode(nodeId(2), true));
        group.execute(new NodeCommand.RemoveNode(nodeId(3), true));
        group.execute(new NodeCommand.AcknowledgeRemoval(nodeId(3), true));

        assertThat(ok("GET", "/v1/removed-nodes", "").path("items"))
                .map(node ->
                        node.path("nodeId").asString() + " " + node.path("keys").asString())
                .containsExactlyInAnyOrder(nodeId(1) + " KEPT", nodeId(2) + " PENDING", nodeId(3) + " DESTROYED");
    }

    private void noteBackup(String problem, List<DiskId> cleared) throws Exception {
        gateway.diskBackups()
                .changeState(_ -> new DiskBackupState(
                        Optional.of(nodeId(9)), 1, List.of(disk(2)), Map.of(), 1, 1, 0, problem, cleared));
    }
}
