package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.store.bucket.BucketService;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests the admin routes that show and finish an upgrade. */
final class AdminUpgradeTest extends AdminFixture {
    private static final int PREVIOUS = KnownVersions.OWN.newest() - 1;
    private static final String IGNORE_AWAY = "{\"ignoreAway\":true}";

    @Override
    int firstVersion() {
        return PREVIOUS;
    }

    private static NodeId id(int number) {
        return new NodeId(new UUID(0, number));
    }

    private static Node node(int number, Node.Role role, Node.State state) {
        return new Node(id(number), role, "n" + number, "s/r/" + number, "x:1", "x:2", state, false);
    }

    /** Three metaservers, which know every version, and another node. */
    private void cluster(Node fourth, KnownVersions known) {
        List<Node> nodes = new ArrayList<>(List.of(fourth));
        for (int i = 1; i <= 3; i++) {
            nodes.add(node(i, Node.Role.METASERVER, Node.State.UP));
            group.heard(id(i), KnownVersions.OWN);
        }
        group.heard(fourth.id(), known);
        group.given()
                .map(ClusterMap.of(
                        1,
                        nodes,
                        List.of(),
                        List.of(),
                        List.of(new MetadataGroup(GroupId.SYSTEM, List.of(id(1), id(2), id(3))))));
    }

    private void withSilent(Node fourth) {
        cluster(fourth, KnownVersions.OWN);
        group.forgetHeartbeats();
        for (int i = 1; i <= 3; i++) {
            group.heard(id(i), KnownVersions.OWN);
        }
    }

    private static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(text -> texts.add(text.asString()));
        return texts;
    }

    @Test
    void anUpgradeIsFinishedWhenEveryNodeKnowsTheVersion() {
        cluster(node(4, Node.Role.DATASERVER, Node.State.UP), new KnownVersions(PREVIOUS, PREVIOUS));
        JsonNode status = ok("GET", "/v1/upgrade", "");
        assertThat(status.get("version").asInt()).isEqualTo(PREVIOUS);
        assertThat(status.get("newest").asInt()).isEqualTo(KnownVersions.OWN.newest());
        assertThat(status.get("finished").asBoolean()).isFalse();
        assertThat(texts(status.get("waitsFor"))).containsExactly("dataserver n4 knows version " + PREVIOUS + " alone");
        assertThat(status.get("nodes")).hasSize(4);
        assertThat(run("POST", "/v1/upgrade/finish", "").text())
                .contains("\"UpgradeUnfinished\"")
                .contains("the cluster stays at version " + PREVIOUS + ": dataserver n4 knows version " + PREVIOUS
                        + " alone");
        assertThat(group.version(GroupId.SYSTEM)).isEqualTo(PREVIOUS);
        assertThat(ok("GET", "/v1/status", "").get("unfinishedUpgrade").asString())
                .contains(
                        "version is " + PREVIOUS + " of " + KnownVersions.OWN.newest(),
                        "'coffer admin upgrade finish'");

        cluster(node(4, Node.Role.DATASERVER, Node.State.UP), KnownVersions.OWN);
        status = ok("POST", "/v1/upgrade/finish", "");
        assertThat(status.get("version").asInt()).isEqualTo(KnownVersions.OWN.newest());
        assertThat(status.get("finished").asBoolean()).isTrue();
        assertThat(ok("POST", "/v1/upgrade/finish", "")).as("again").isEqualTo(status);
        assertThat(ok("GET", "/v1/status", "").get("unfinishedUpgrade").asString())
                .isEmpty();
    }

    @Test
    void anUpgradeWaitsForANewGroupThatWouldOtherwiseKeepItsPlaintext() {
        GroupId fresh = new GroupId(7);
        cluster(node(4, Node.Role.DATASERVER, Node.State.UP), KnownVersions.OWN);
        List<MetadataGroup> groups = new ArrayList<>(group.map().groups().values());
        groups.add(new MetadataGroup(fresh, List.of(id(1), id(2), id(3))));
        group.given().map(ClusterMap.of(2, List.copyOf(group.map().nodes().values()), List.of(), List.of(), groups));

        assertThat(run("POST", "/v1/upgrade/finish", "").text())
                .contains("\"UpgradeUnfinished\"", "metadata group 7 is still starting");
        assertThat(group.version(GroupId.SYSTEM)).isEqualTo(PREVIOUS);

        group.execute(fresh, new RaiseGroupVersion(PREVIOUS));
        assertThat(ok("POST", "/v1/upgrade/finish", "").get("finished").asBoolean())
                .isTrue();
    }

    @Test
    void theCheckNamesTheBucketsWhosePoliciesNameADeletedUser() throws Exception {
        ok("POST", "/v1/accounts/root/users", "{\"name\":\"ann\"}");
        String policy =
                "{'Statement':{'Effect':'Allow','Action':'s3:ListBucket','Resource':'arn:aws:s3:::for-%s','Principal':{'AWS':'arn:aws:iam::000000000001:user/%1$s'}}}";
        for (String user : List.of("ann", "gone")) {
            Bucket bucket = group.given().bucket("for-" + user, new AccountId("000000000001"));
            Wiring.find(gateway, BucketService.class)
                    .put(
                            bucket,
                            DocumentKind.POLICY,
                            StandardCharsets.UTF_8.encode(policy.formatted(user).replace('\'', '"')));
        }
        cluster(node(4, Node.Role.DATASERVER, Node.State.UP), KnownVersions.OWN);

        assertThat(ok("GET", "/v1/upgrade/check", "").get("warnings").toString())
                .contains("the buckets for-gone name a user");

        ok("POST", "/v1/upgrade/finish", "");
        assertThat(ok("GET", "/v1/upgrade/check", "").toString()).doesNotContain("for-gone");
    }

    @Test
    void finishingEndsTheGrantsToNamesThatNobodyHas() {
        String arn = "arn:aws:iam::000000000001:";
        String trust =
                "{'Statement':{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':['%suser/ann','%1$suser/root','%1$suser/staff/gone','%1$srole/gone']}}}"
                        .formatted(arn);
        ok("POST", "/v1/accounts/root/users", "{\"name\":\"ann\"}");
        ok("POST", "/v1/accounts/root/roles", ("{'name':'robot','trustPolicy':" + trust + "}").replace('\'', '"'));
        cluster(node(4, Node.Role.DATASERVER, Node.State.UP), KnownVersions.OWN);

        ok("POST", "/v1/upgrade/finish", "");

        String nobody = "0".repeat(32);
        assertThat(texts(ok("GET", "/v1/accounts/root/roles/robot", "").at("/trustPolicy/Statement/Principal/AWS")))
                .containsExactly(
                        arn + "user/ann",
                        arn + "user/root",
                        arn + "user/gone#AIDA" + nobody,
                        arn + "role/gone#AROA" + nobody);
    }

    @Test
    void disksOfADataserverThatNeverReturnsAreAdoptedAfterFinishingWithoutIt() {
        withSilent(node(4, Node.Role.DATASERVER, Node.State.DOWN));
        DiskId disk = new DiskId(new UUID(1, 1));
        group.given().disk(new Disk(disk, id(4), "/a", Disk.State.HEALTHY, 100, 50));
        String adopt = "/v1/disks/" + disk + "/adopt";
        String way = "'coffer admin upgrade finish --ignore-away'";
        assertThat(run("POST", "/v1/upgrade/finish", "").text()).contains("dataserver n4 is away", way);
        assertThat(group.version(GroupId.SYSTEM)).isEqualTo(PREVIOUS);

        assertThat(ok("POST", "/v1/upgrade/finish", IGNORE_AWAY).get("finished").asBoolean())
                .isTrue();
        group.given().node(node(5, Node.Role.DATASERVER, Node.State.UP));
        assertThat(run("POST", adopt, "{\"node\":\"n5\"}").status()).isEqualTo(204);
        assertThat(group.map().disks().get(disk).node()).isEqualTo(id(5));
    }

    @Test
    void anUnfinishedUpgradeRaisesAnAlarm() {
        cluster(node(4, Node.Role.DATASERVER, Node.State.UP), KnownVersions.OWN);

        assertThat(ok("GET", "/v1/health", "").get("alarms").findValuesAsString("kind"))
                .contains("UPGRADE_UNFINISHED");
    }

    @Test
    void onlySilentDataserversAreIgnored() {
        withSilent(node(4, Node.Role.METASERVER, Node.State.DOWN));
        assertThat(run("POST", "/v1/upgrade/finish", IGNORE_AWAY).text())
                .contains("metaserver n4 is away")
                .doesNotContain("--ignore-away");
        for (Node.State state : List.of(Node.State.UP, Node.State.DOWN)) {
            cluster(node(4, Node.Role.DATASERVER, state), new KnownVersions(PREVIOUS, PREVIOUS));
            refused(run("POST", "/v1/upgrade/finish", IGNORE_AWAY), 409, "UpgradeUnfinished");
        }
        assertThat(group.version(GroupId.SYSTEM)).isEqualTo(PREVIOUS);
    }

    @Test
    void theCheckTellsWhatStandsInTheWay() {
        cluster(node(4, Node.Role.DATASERVER, Node.State.UP), KnownVersions.OWN);
        assertThat(ok("GET", "/v1/upgrade/check", "").get("ready").asBoolean()).isTrue();

        cluster(node(4, Node.Role.DATASERVER, Node.State.DOWN), KnownVersions.OWN);
        group.given().group(new MetadataGroup(GroupId.SYSTEM, List.of(id(1), id(2))));
        group.given().group(new MetadataGroup(new GroupId(1), List.of(id(1), id(2), id(3))).withBehind(List.of(id(3))));
        JsonNode check = ok("GET", "/v1/upgrade/check", "");
        assertThat(check.get("ready").asBoolean()).isFalse();
        assertThat(texts(check.get("obstacles")))
                .containsExactly(
                        "dataserver n4 is away: bring it back, or remove it from the cluster",
                        "metadata group 0 has 2 members: it doesn't answer while one restarts",
                        "metadata group 1: n3 lacks entries, wait until it has them");
    }
}
