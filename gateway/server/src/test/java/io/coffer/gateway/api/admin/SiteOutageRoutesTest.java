package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.SiteOutage;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.gateway.store.placement.UsableSpace;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Policies that continue without a site. The hosts 1 to 3 are in uk, and 4 and 5 in us. */
final class SiteOutageRoutesTest extends AdminFixture {
    private static final String POLICIES = "/v1/protection/policies";

    private static Member member(int host) {
        return new Member(new NodeId(new UUID(0, host)), new DiskId(new UUID(1, host)));
    }

    @BeforeEach
    void twoSites() {
        for (int host = 1; host <= 5; host++) {
            String location = (host <= 3 ? "uk" : "us") + "/r/h" + host;
            Member member = member(host);
            group.given()
                    .node(new Node(
                            member.node(),
                            Node.Role.DATASERVER,
                            "n" + host,
                            location,
                            "h:1",
                            "",
                            Node.State.UP,
                            false));
            group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 100L << 30, 60L << 30));
        }
        volume(1, "uk:3,us:2@uk,us", 1, 2, 3, 4, 5);
    }

    private void volume(int id, String kind, int... hosts) {
        List<Member> members =
                Arrays.stream(hosts).mapToObj(SiteOutageRoutesTest::member).toList();
        group.given()
                .volume(new Volume(
                        new VolumeId(id), 1, kind, VolumeKind.parse(kind).scheme(), Volume.State.OPEN, members));
    }

    private static String policy(String large, String onSiteLoss) {
        return "{\"name\":\"both\",\"large\":\"%s\",\"onSiteLoss\":\"%s\"}".formatted(large, onSiteLoss);
    }

    private void create(String onSiteLoss) {
        ok("POST", POLICIES, policy("uk:3,us:2", onSiteLoss));
    }

    private void set(Node.State state, int... hosts) {
        Arrays.stream(hosts)
                .forEach(host ->
                        group.execute(new NodeCommand.SetNodeState(member(host).node(), state)));
    }

    @Test
    void theChoiceNeedsSites() {
        assertThat(run("POST", POLICIES, policy("replica-3", "continue")).text())
                .contains("needs a scheme for each site");
        assertThat(run("POST", POLICIES, policy("uk:3,us:2", "yes")).text()).contains("write continue or stop");
        assertThat(group.map().policies()).doesNotContainKey("both");

        assertThat(ok("POST", POLICIES, policy("uk:3,us:2", " Continue"))
                        .path("onSiteLoss")
                        .asString())
                .isEqualTo("continue");
    }

    @Test
    void withoutTheChoiceNoSiteIsLeftOut() {
        create("");
        set(Node.State.DOWN, 4, 5);

        assertThat(ok("GET", POLICIES + "/both", "").path("onSiteLoss").asString())
                .isEqualTo("stop");
        assertThat(SiteOutage.of(group.map())).isEmpty();
    }

    @Test
    void aSiteIsLeftOutOnlyWhileItLacksItsQuorumAndAnotherRemains() {
        create("continue");
        set(Node.State.DOWN, 1);
        assertThat(SiteOutage.of(group.map())).isEmpty();

        set(Node.State.DOWN, 2);
        assertThat(SiteOutage.of(group.map()))
                .flatMap(SiteOutage::kinds)
                .map(Object::toString)
                .containsExactly("replica-2@us");

        set(Node.State.DOWN, 4);
        assertThat(SiteOutage.of(group.map())).isEmpty();
    }

    @Test
    void anAlarmNamesTheSiteAndTheRemainingOneHasSpace() {
        create("continue");
        set(Node.State.LOST, 4, 5);
        volume(2, "replica-3@uk", 1, 2, 3);

        assertThat(ok("GET", "/v1/health", "").toString())
                .contains("SITE_LEFT_OUT", "Under the policy both, writes continue without site us.");
        assertThat(UsableSpace.of(group.map(), "both").free()).isEqualTo(60L << 30);
    }

    @Test
    void aWholeSiteMayBeInMaintenance() {
        create("continue");
        for (int host : new int[] {4, 5}) {
            ok("POST", "/v1/nodes/n" + host + "/maintain", "{\"duration\":\"2h\"}");
        }
        assertThat(run("POST", "/v1/nodes/n1/maintain", "{\"duration\":\"2h\"}").text())
                .contains("would take writes");
    }
}
