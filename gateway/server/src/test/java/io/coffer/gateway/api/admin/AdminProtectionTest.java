package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.gateway.core.http.FakeExchange;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Protection policies in the admin interface, in a cluster of six hosts in one rack. */
final class AdminProtectionTest extends AdminFixture {
    private static final String POLICIES = "/v1/protection/policies";
    private static final String DEFAULT = "/v1/protection/default";

    @BeforeEach
    void makeCluster() {
        List<Node> nodes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int i = 1; i <= 6; i++) {
            NodeId node = new NodeId(new UUID(0, i));
            nodes.add(new Node(node, "s/r/" + i, "x:" + i));
            disks.add(new Disk(new DiskId(new UUID(1, i)), node, "/d", Disk.State.HEALTHY, 1L << 40, 1L << 40));
        }
        group.given().map(ClusterMap.of(1, nodes, disks, List.of()));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private void assertRefused(FakeExchange exchange, int status, String code, String message) {
        refused(exchange, status, code);
        assertThat(exchange.text()).contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'large':'EC-4+2'                                                     | ec-4+2 replica-3 256 KiB
            'large':'ec-3+3','small':'replica-2','smallBelow':'1mib','across':'Host' | ec-3+3 replica-2 1 MiB host
            'large':'replica-2','small':'replica-3'                              | replica-2 replica-3 128 KiB
            'across':'disk'                                                      | replica-3 replica-3 0 B disk
            """)
    void whatIsLeftOutIsFilledIn(String fields, String definition) {
        JsonNode made = ok("POST", POLICIES, json("{'name':'Cold'," + fields + "}"));
        assertThat(Stream.of("large", "small", "smallBelow", "across")
                        .map(name -> made.get(name).asString())
                        .collect(Collectors.joining(" "))
                        .strip())
                .isEqualTo(definition);
        assertThat(ok("GET", POLICIES + "/COLD", "")).isEqualTo(made);
        assertThat(ok("POST", POLICIES, json("{'name':'cold'," + fields + "}")))
                .as("again")
                .isEqualTo(made);
        refused(run("POST", POLICIES, json("{'name':'cold','large':'replica-1'}")), 409, "PolicyExists");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'name':'ec-4+2'                             | 400 | InvalidArgument | could be taken for a scheme
            'name':'a','large':'ec-4+7'                 | 400 | InvalidArgument | 'large': ec-4+7 is not possible
            'name':'a','larg':'ec-4+2'                  | 400 | InvalidArgument | there is no field 'larg'
            'name':'a','smallBelow':'big'               | 400 | InvalidArgument | 'smallBelow': 'big' is not a size
            'name':'a','smallBelow':'1GiB'              | 400 | InvalidArgument | at most 64 MiB
            'name':'a','smallClass':'ssd'               | 400 | InvalidArgument | no disk is in class 'ssd'; the classes are 'default'
            'name':'a','largeClass':'a~b'               | 400 | InvalidArgument | 'largeClass': 'a~b' is not the name of a disk class
            'name':'a','smallClass':'b','smallBelow':'0B' | 400 | InvalidArgument | class b would stay empty
            'name':'a','across':'room'                  | 400 | InvalidArgument | site, rack, host, node or disk
            'name':'a','large':'ec-8+3'                 | 409 | ClusterTooSmall | ec-8+3 needs 11 disks; there are 6
            'name':'a','large':'ec-4+2','across':'rack' | 409 | ClusterTooSmall | needs 3 racks
            'name':'a','sites':'s,S'                    | 400 | InvalidArgument | no dataserver is in site 'S'; the sites are 's'
            'name':'a','large':'s:3,t:ec-4+2'           | 400 | InvalidArgument | 'large': all sites must have copies
            'name':'a','large':'S3T2','across':'site'   | 400 | InvalidArgument | applies within each site of s:3,t:2
            'name':'a','large':'s:3,t:2','sites':'s'    | 400 | InvalidArgument | outside the policy's site s
            'name':'a','sites':'s/r'                    | 400 | InvalidArgument | 'sites': 's/r' is not the name of a site
            'name':'a','sites':'s,'                     | 400 | InvalidArgument | 'sites': '' is not the name of a site
            'name':'a','large':'ec-8+3','sites':'s'     | 409 | ClusterTooSmall | in site s, ec-8+3 needs 11 disks
            """)
    void aPolicyThatCannotBeKeptIsRefused(String fields, int status, String code, String message) {
        assertRefused(run("POST", POLICIES, json("{" + fields + "}")), status, code, message);
        assertThat(ok("GET", POLICIES, "").findValuesAsString("name")).containsExactly("replica-3");
    }

    @Test
    void aPolicyForSomeSitesKeepsThem() {
        String definition = json("{'name':'home','sites':' s '}");
        assertThat(ok("POST", POLICIES, definition).get("sites").asString()).isEqualTo("s");
        assertThat(ok("GET", POLICIES + "/home/plan", "").get("rule").asString())
                .endsWith("all in site s");
        refused(run("POST", POLICIES, json("{'name':'home'}")), 409, "PolicyExists");
    }

    @Test
    void classesAreShownOnlyWhereTheyAreUsed() {
        String definition = json("{'name':'mixed','smallClass':' Flash'}");
        assertThat(ok("GET", POLICIES, "").toString()).doesNotContain("Class");
        for (int i = 1; i <= 3; i++) {
            group.execute(new NodeCommand.SetDiskClass(new DiskId(new UUID(1, i)), new DiskClass("flash")));
        }
        assertThat(ok("POST", POLICIES, definition).toString())
                .contains(json("'smallBelow':'128 KiB','largeClass':'default','smallClass':'flash'"));
        assertThat(ok("POST", "/v1/protection/plan", json("{'largeClass':'flash'}"))
                        .toString())
                .contains(json("'smallBelow':'0 B','largeClass':'flash','smallClass':'flash'"));
        refused(run("POST", POLICIES, json("{'name':'mixed','smallBelow':'128KiB'}")), 409, "PolicyExists");
        assertRefused(
                run("POST", POLICIES, json("{'name':'a','large':'ec-4+2','largeClass':'flash'}")),
                409,
                "ClusterTooSmall",
                "in class flash, ec-4+2 needs 6 disks; there are 3");
    }

    @Test
    void defaultsAreSetShownAndTakenBack() {
        group.given().bucket("before", ROOT);
        ok("POST", POLICIES, json("{'name':'cold','large':'ec-4+2'}"));
        done(run("PUT", DEFAULT, json("{'policy':'Replica-2'}")));
        done(run("PUT", DEFAULT, json("{'policy':'cold','account':'root'}")));
        refused(run("PUT", DEFAULT, json("{'policy':'warm'}")), 404, "NoSuchPolicy");
        refused(run("PUT", DEFAULT, json("{'policy':'ec-8+3'}")), 409, "ClusterTooSmall");
        refused(run("PUT", DEFAULT, json("{'policy':'cold','account':'nobody'}")), 404, "NoSuchAccount");
        assertThat(ok("GET", DEFAULT, ""))
                .hasToString(
                        json(
                                "{'policy':'replica-2','configured':'replica-3','accounts':[{'accountId':'000000000001','name':'root','policy':'cold'}]}"));
        assertThat(ok("GET", POLICIES, "").findValues("defaultFor"))
                .map(JsonNode::toString)
                .containsExactly(json("['account root']"), json("['cluster']"), "[]");

        group.given().bucket("cold", ROOT);
        for (String listing : List.of("/v1/buckets", "/v1/usage")) {
            assertThat(ok("GET", listing, "").findValuesAsString("protection")).containsExactly("replica-3", "cold");
        }
        done(run("DELETE", DEFAULT + "?account=root", ""));
        done(run("DELETE", DEFAULT, ""));
        assertRefused(run("DELETE", POLICIES + "/cold", ""), 409, "PolicyInUse", "bucket cold has it");
        assertRefused(run("DELETE", POLICIES + "/replica-3", ""), 409, "PolicyInUse", "configured");
        done(run("DELETE", POLICIES + "/replica-2", ""));
        assertThat(ok("GET", POLICIES, "").findValuesAsString("name")).containsExactly("cold", "replica-3");
    }

    @Test
    void aPlanIsGivenForANameOrADefinition() {
        JsonNode plan = ok("POST", "/v1/protection/plan", json("{'large':'ec-4+2'}"));
        assertThat(plan.get("usableBytes").asLong()).isCloseTo(4L << 40, withinPercentage(4));
        assertThat(plan.get("losses").get(1).get("writesAsCopies").asInt()).isEqualTo(2);
        ObjectNode named = (ObjectNode) ok("GET", POLICIES + "/EC-4%2B2/plan", "");
        assertThat(named.remove("tolerance"))
                .isEqualTo(ok("GET", "/v1/health", "").get("tolerance"));
        assertThat(named).isEqualTo(plan);
        JsonNode tooWide = ok("POST", "/v1/protection/plan", json("{'large':'ec-8+3'}"));
        assertThat(tooWide.get("satisfied").asBoolean()).isFalse();
        assertThat(tooWide.get("lacks").get(0).asString()).isEqualTo("ec-8+3 needs 11 disks; there are 6");
        assertThat(run("GET", POLICIES + "/none/plan", "").text()).contains("NoSuch");
    }

    @Test
    void aSchemeForEachSiteNeedsItsSites() {
        String definition = json("{'name':'both','large':'s:3,t:2:async'}");
        assertRefused(run("POST", POLICIES, definition), 400, "InvalidArgument", "no dataserver is in site 't'");
        assertRefused(
                run("GET", POLICIES + "/S3T2/plan", ""),
                400,
                "InvalidArgument",
                "s:3,t:2: no dataserver is in site 't'");
        assertRefused(
                run("PUT", DEFAULT, json("{'policy':'s:3,t:2'}")), 400, "InvalidArgument", "not a policy by itself");
    }

    @Test
    void thePlanUsesTheBandwidthThatADataserverReports() {
        String plan = POLICIES + "/ec-4%2B2/plan";
        assertThat(ok("GET", plan, "").get("rebuildSeconds").asLong()).isEqualTo(Math.ceilDiv(4L << 40, 100 << 20));

        RepairReport report = RepairReport.fromMessage(new RepairReport(0, 0, List.of(), false, 8 << 20).toMessage());
        diskStatuses.add(TestValues.diskStatus(
                        new DiskId(new UUID(1, 1)), "/d", Disk.State.HEALTHY, 1L << 40, 1L << 40, 0, 1, "")
                .withRepair(report));
        assertThat(ok("GET", plan, "").get("rebuildSeconds").asLong()).isEqualTo((4L << 40) / (8 << 20));
    }
}
