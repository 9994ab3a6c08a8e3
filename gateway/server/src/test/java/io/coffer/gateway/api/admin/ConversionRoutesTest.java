package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.gateway.core.http.FakeExchange;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The refusals of conversions, in two sites of six hosts each. The store is configured with three copies. */
final class ConversionRoutesTest extends TenantsFixture {
    @BeforeEach
    void makeCluster() {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int i = 1; i <= 12; i++) {
            NodeId node = new NodeId(new UUID(0, i));
            nodes.add(new Node(node, (i % 2 == 0 ? "bonn" : "oslo") + "/r/" + i, "x:" + i));
            disks.add(new Disk(new DiskId(new UUID(1, i)), node, "/d", Disk.State.HEALTHY, 1L << 40, 1L << 40));
        }
        group.given().map(ClusterMap.of(1, nodes, disks, List.of()));
        group.given().bucket("data", idOf("lab"));
    }

    private FakeExchange convert(String policy) {
        return send("POST buckets/data/convert {'policy':'%s'}".formatted(policy));
    }

    private void assertNothingIsConverted() {
        assertThat(call("GET protection/conversions").get("items")).isEmpty();
        assertThat(group.bucket("data").policy()).isEmpty();
    }

    @Test
    void aPolicyMustExistAndFitTheCluster() {
        refused(convert("cold"), 404, "NoSuchPolicy");
        refused(convert("ec-12+4"), 409, "ClusterTooSmall");
        assertNothingIsConverted();
    }

    @Test
    void aBucketStaysInTheSitesOfItsRegion() {
        call("POST protection/policies {'name':'home','sites':'bonn'}");
        call("POST protection/policies {'name':'coded','large':'ec-4+2','sites':'bonn'}");
        call("POST protection/policies {'name':'abroad','sites':'oslo'}");
        call("POST protection/policies {'name':'both','large':'bonn:2,oslo:2'}");
        call("PATCH profile {'switches':{'s3.region-policies':'us-east-1:home'}}");

        for (String policy : List.of("abroad", "ec-4+2", "both")) {
            refused(convert(policy), 409, "OutsideRegion");
        }
        assertNothingIsConverted();

        assertThat(convert("coded").status()).isEqualTo(200);
        assertThat(group.bucket("data").policy()).isEqualTo("coded");
    }

    @Test
    void onlyOperatorsOfTheClusterChooseAWeakerScheme() {
        Key operator = user("root", "olga", "operations");

        for (Key other : List.of(
                key("'account':'lab'"), user("lab", "tina", "tenant-admin"), user("root", "rita", "read-only"))) {
            use(other);
            refused(convert("replica-2"), 403, "AccessDenied");
        }
        use(operator);
        assertNothingIsConverted();

        assertThat(convert("replica-2").status()).isEqualTo(200);
        assertThat(group.bucket("data").policy()).isEqualTo("replica-2");
    }
}
