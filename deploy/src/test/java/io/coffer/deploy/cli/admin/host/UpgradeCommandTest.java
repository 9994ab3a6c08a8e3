package io.coffer.deploy.cli.admin.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.deploy.cli.admin.AdminCommandFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class UpgradeCommandTest extends AdminCommandFixture {
    private static final String POLICIES = """
            {"items":[{"name":"replica-3","sites":""},{"name":"europe","sites":"bonn,oslo"}]}""";
    private static final String TARGETS = "{\"items\":[{\"name\":\"bus\"}]}";

    @BeforeEach
    void haveNoPolicies() {
        for (String list : List.of(
                "keys?users=true",
                "accounts?limit=1000",
                "buckets",
                "buckets?limit=1000",
                "quotas",
                "disks",
                "config")) {
            answers.put("GET /v1/" + list, "{\"items\":[]}");
        }
        answers.put("GET /v1/whoami", "{}");
    }

    private String checkFourthRelease() {
        answers.put("GET /v1/upgrade", "{\"version\":7}");
        answers.put("GET /v1/upgrade/check", "{\"ready\":true,\"obstacles\":[]}");
        answers.put("GET /v1/status", "{\"nodes\":4}");
        assertThat(run("upgrade", "check")).isZero();
        return out.toString();
    }

    @Test
    void aStoreThatNoChangeAffectsGetsNoNote() {
        answers.put("GET /v1/config", """
                {"items":[{"key":"s3.forwarded.from","value":""},{"key":"s3.address","value":"0.0.0.0:9000"}]}""");

        assertThat(checkFourthRelease()).isEqualTo("nothing stands in the way of an upgrade\n");
    }

    @Test
    void theCheckNamesTheBucketsWithWindowsAndThoseThatItCouldNotRead() {
        answers.put("GET /v1/buckets?limit=1000", """
                {"items":[{"name":"kept"},{"name":"plain"},{"name":"gone"},{"name":"busy"}],"next":"busy"}""");
        answers.put("GET /v1/buckets/kept/window", "{\"lengthSeconds\":86400}");
        answers.put("GET /v1/buckets/plain/window", "{\"lengthSeconds\":0}");
        answers.put("GET /v1/buckets/gone/window", "!{\"error\":{\"code\":\"NoSuchBucket\",\"message\":\"no\"}}");
        answers.put("GET /v1/buckets/busy/window", "!{\"error\":{\"code\":\"x\",\"message\":\"no\"}}");

        assertThat(checkFourthRelease())
                .contains("--new-dates", "have a recovery window: kept\n")
                .contains("not checked for a recovery window: those after the first 1000, busy\n");
    }

    @Test
    void theCheckNamesTheBucketsOfEnabledBackupKeys() {
        answers.put("GET /v1/keys?users=true", """
                {"items":[{"enabled":true,"reach":"restic","buckets":["laptop"]},
                {"enabled":true,"reach":"veeam","buckets":["laptop","machines"]},
                {"enabled":false,"reach":"restic","buckets":["retired"]},
                {"enabled":true,"reach":"write","buckets":["photos"]}]}""");

        assertThat(checkFourthRelease()).contains("the buckets laptop, machines have backup keys");
    }

    @Test
    void theCheckNamesTheProxies() {
        answers.put("GET /v1/config", "{\"items\":[{\"key\":\"s3.forwarded.from\",\"value\":\"10.0.0.5\"}]}");

        assertThat(checkFourthRelease()).contains("proxies at 10.0.0.5. If they run nginx");
    }

    @Test
    void theCheckNamesTheDisksOfOneDrive() {
        answers.put("GET /v1/disks", """
                {"items":[{"node":"a","serial":"S1","path":"/disks/1"},{"node":"a","serial":"S1","path":"/disks/2"},
                {"node":"b","serial":"S1","path":"/disks/3"},
                {"node":"b","serial":"S1","path":"/disks/4","state":"FAILED"},
                {"node":"b","serial":"","path":"/disks/5"},{"node":"b","serial":"","path":"/disks/6"}]}""");

        assertThat(checkFourthRelease()).contains("one drive: S1 on a (/disks/1, /disks/2). If");
    }

    @Test
    void theCheckExaminesTheUnitsOfThisHost() throws IOException {
        Path wanted = Files.createDirectories(working.resolve("etc/systemd/system/multi-user.target.wants"));
        Files.createFile(wanted.resolve("coffer-node.service"));
        Files.createFile(wanted.resolveSibling("coffer-node.service"));

        assertThat(checkFourthRelease())
                .contains("changed in 0.5.0: this host's /etc/systemd/system/coffer-node.service does not mount");
    }

    @Test
    void aFinishedUpgradeNamesTheNextStep() {
        answers.put("POST /v1/upgrade/finish", "{\"finished\":false}");
        assertThat(run("upgrade", "finish")).isZero();
        assertThat(err.toString()).isEmpty();

        answers.put("POST /v1/upgrade/finish", "{\"finished\":true}");
        assertThat(run("upgrade", "finish")).isZero();
        assertThat(err.toString()).contains("Now run 'coffer admin harden'");
    }

    @Test
    void theCheckNamesTheQuotasThatGetMoreEntries() {
        answers.put("GET /v1/quotas", """
                {"items":[{"name":"small","automaticEntries":true,"objects":null,"entries":1100},
                {"name":"large","automaticEntries":true,"objects":null,"entries":2000000},
                {"name":"counted","automaticEntries":true,"objects":5,"entries":1010},
                {"name":"given","automaticEntries":false,"objects":null,"entries":5}]}""");

        assertThat(checkFourthRelease())
                .contains("changed in 0.5.0: ", "the quotas of small allow")
                .doesNotContain("0.4.0");
    }

    @Test
    void theCheckNamesThePartsThatChangedBehaviourAffects() {
        answers.put("GET /v1/accounts", """
                {"items":[{"name":"a1","enabled":true},{"name":"a2","enabled":false}]}""");
        answers.put("GET /v1/tenants", "{\"items\":[{\"name\":\"t1\",\"enabled\":false}]}");
        answers.put("GET /v1/upgrade", "{\"version\":5}");
        answers.put("GET /v1/upgrade/check", "{\"ready\":true,\"obstacles\":[]}");
        answers.put("GET /v1/status", "{\"nodes\":1,\"lastBackup\":\"2030-01-01T00:00:00Z\"}");
        answers.put("GET /v1/disks", """
                {"items":[{"diskId":"d1","state":"HEALTHY","totalBytes":1000,"freeBytes":19},
                {"diskId":"d2","state":"HEALTHY","totalBytes":1000,"freeBytes":20},
                {"diskId":"d3","state":"FAILED","totalBytes":1000,"freeBytes":0}]}""");
        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString())
                .contains("changed in 0.3.0: ", "backup.keep-deleted", "disks d1 are full", "disks d3 have failed")
                .contains("accounts are disabled: a2.", "tenants are disabled: t1")
                .endsWith("the upgrade is possible, but act on the notes above first\n")
                .doesNotContain("0.2.0", "metaservers");
    }

    @Test
    void theCheckTellsAClusterThatItsBucketsNeedConsentToBeCut() {
        answers.put("GET /v1/remotes", "{\"items\":[]}");
        answers.put("GET /v1/replication", "{\"items\":[]}");
        answers.put("GET /v1/upgrade", "{\"version\":6}");
        answers.put("GET /v1/protection/policies", POLICIES);
        answers.put("GET /v1/pair", "{\"state\":\"CURRENT\"}");
        answers.put("GET /v1/event-targets", TARGETS);
        answers.put("GET /v1/upgrade/check", "{\"ready\":true,\"obstacles\":[],\"stoppingRules\":[]}");
        answers.put("GET /v1/status", "{\"nodes\":3}");

        assertThat(run("upgrade", "check")).isZero();

        assertThat(out.toString())
                .contains("changed in 0.4.0: ", "keep-whole NAME --off", "checked: no stored policy that applies now")
                .contains("the settings of the hosts could not be read");
    }

    @Test
    void theCheckNamesEveryTenantWhoseGuardsMustBeSetAgain() {
        answers.put("GET /v1/upgrade", "{\"version\":5}");
        answers.put("GET /v1/upgrade/check", "{\"ready\":true,\"obstacles\":[]}");
        answers.put("GET /v1/status", "{\"nodes\":1}");
        answers.put("GET /v1/disks", "{\"items\":[]}");
        answers.put("GET /v1/accounts", "{\"items\":[]}");
        answers.put("GET /v1/tenants", "{\"items\":[]}");
        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString()).contains("changed in 0.3.0: ").doesNotContain("guards");

        answers.put("GET /v1/tenants", """
                {"items":[{"name":"t1","enabled":true},{"name":"t2","enabled":false}]}""");
        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString())
                .contains("changed in 0.3.0: the administrators of the tenants t1, t2 can undo guards")
                .contains("Set these once more after the upgrade");
    }

    @Test
    void theCheckNamesTheRulesThatStopOrElseTheirTiers() {
        answers.put("GET /v1/remotes", "{\"items\":[]}");
        answers.put("GET /v1/upgrade", "{\"version\":6}");
        answers.put("GET /v1/protection/policies", POLICIES);
        answers.put("GET /v1/pair", "{\"state\":\"CURRENT\"}");
        answers.put("GET /v1/event-targets", TARGETS);
        answers.put("GET /v1/status", "{\"nodes\":1}");
        answers.put("GET /v1/upgrade/check", "{\"ready\":true,\"obstacles\":[]}");
        answers.put("GET /v1/tiers", """
                {"items":[{"name":"COLD","place":"r/b/"},{"name":"CODED","place":""}]}""");
        answers.put("GET /v1/replication", """
        {"items":[{"bucket":"photos","destination":"west/photos"},{"bucket":"other","destination":"pair/other"}]}""");
        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString())
                .contains(
                        "no longer move to the tiers COLD.",
                        "the replication of the buckets photos waits",
                        "protection policies europe need",
                        "have no copy at the other site of the pair",
                        "residency allow pair --sites bonn,oslo",
                        "event targets bus holds");

        answers.put("GET /v1/upgrade/check", "{\"ready\":true,\"stoppingRules\":[\"'old' of vault\"]}");
        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString()).contains("the lifecycle rules 'old' of vault no longer move locked versions");
    }

    @Test
    void theCheckWarnsOfOpenMetricsAndSharedRemotes() {
        answers.put("GET /v1/upgrade", "{\"version\":6}");
        answers.put("GET /v1/protection/policies", POLICIES);
        answers.put("GET /v1/pair", "{\"state\":\"CURRENT\"}");
        answers.put("GET /v1/event-targets", TARGETS);
        answers.put("GET /v1/status", "{\"nodes\":1}");
        answers.put("GET /v1/upgrade/check", "{\"ready\":true,\"obstacles\":[]}");
        answers.put("GET /v1/tiers", "{\"items\":[]}");
        answers.put("GET /v1/replication", "{\"items\":[]}");
        answers.put("GET /v1/remotes", """
                {"items":[{"name":"west","accounts":["*"]},{"name":"own","accounts":["root"]}]}""");

        assertThat(run("upgrade", "check")).isZero();

        assertThat(out.toString()).contains("admin.console.metrics-from", "shared remotes west needs");
    }

    @Test
    void aServerOfTheFirstReleaseIsCheckedByItsStatus() {
        answers.put("GET /v1/upgrade", "!{\"error\":{\"code\":\"NoSuchPath\",\"message\":\"nothing\"}}");
        answers.put("GET /v1/status", "{\"redundancy\":\"DEGRADED\",\"nodes\":7,\"nodesDown\":1}");
        answers.put("GET /v1/disks", "{\"items\":[]}");
        answers.put("GET /v1/accounts", "{\"items\":[]}");
        answers.put("GET /v1/kms/keys", """
                {"items":[{"keyId":"k1","alias":"alias/aws/s3"},{"keyId":"k2","alias":"alias/own"}]}""");
        assertThat(run("upgrade", "check")).isEqualTo(1);
        assertThat(out.toString())
                .contains("redundancy is DEGRADED", "nodes are away", "systemd units", "the keys k2.")
                .doesNotContain("metaservers first", "backup", "disks");
    }

    @Test
    void theStatusMentionsAnUpgradeOnlyWhileItIsUnfinished() {
        answers.put("GET /v1/status", "{\"ready\":true,\"unfinishedUpgrade\":\"\"}");
        assertThat(run("status")).isZero();
        assertThat(out.toString()).isEqualTo("ready  true\n");
        answers.put("GET /v1/status", "{\"ready\":true,\"unfinishedUpgrade\":\"finish it\"}");
        assertThat(run("status")).isZero();
        assertThat(out.toString()).endsWith("unfinishedUpgrade  finish it\n");
    }

    private void restart(String query, String verdict) {
        answers.put("GET /v1/upgrade/restarts" + query, """
                {"items":[{"host":"s/r/h1","nodes":["a","b"],"restart":"%s","reasons":["c is down"]}]}""".formatted(verdict));
    }

    @Test
    void theExitCodeTellsWhetherAHostMayBeRestarted() {
        restart("", "WAIT");
        assertThat(run("upgrade", "next")).isEqualTo(3);
        assertThat(out.toString()).isEqualTo("HOST    RESTART  NODES\ns/r/h1  WAIT     a,b\ns/r/h1: c is down\n");
        restart("?node=a", "NOW");
        assertThat(run("upgrade", "next", "--node", "a")).isZero();
        restart("?host=h1", "NEVER");
        out.getBuffer().setLength(0);
        assertThat(run("upgrade", "next", "h1", "--wait", "1h", "--json")).isEqualTo(4);
        assertThat(out.toString()).startsWith("[{\"host\"").hasLineCount(1);
        assertThat(run("upgrade", "next", "--wait", "soon")).isEqualTo(2);
    }

    @Test
    void theWaitOutlastsPassingFailuresButNotAWrongName() {
        String request = "GET /v1/upgrade/restarts?host=h1";
        restart("?host=h1", "WAIT");
        assertThat(run("upgrade", "next", "h1", "--wait", "1s")).isEqualTo(3);

        answers.put(request, "!{\"error\":{\"code\":\"ServiceUnavailable\",\"message\":\"no leader\"}}");
        requests.clear();
        CompletableFuture<Integer> waiting =
                CompletableFuture.supplyAsync(() -> run("upgrade", "next", "h1", "--wait", "1h"));
        await().atMost(Duration.ofMinutes(1)).until(() -> requests.size() > 1);
        restart("?host=h1", "NOW");
        assertThat(waiting.join()).isZero();

        answers.put(request, "!{\"error\":{\"code\":\"NoSuchHost\",\"message\":\"no h1\"}}");
        assertThat(run("upgrade", "next", "h1", "--wait", "1h")).isEqualTo(1);
        assertThat(err.toString()).isEqualTo("no h1");
    }

    @Test
    void anUpgradeIsCheckedAndFinished() {
        answers.put("GET /v1/upgrade", "{\"version\":" + KnownVersions.OWN.newest() + "}");
        answers.put("GET /v1/upgrade/check", "{\"ready\":false,\"obstacles\":[\"data-2 is away\"]}");
        assertThat(run("upgrade", "check")).isEqualTo(1);
        assertThat(out.toString()).isEqualTo("data-2 is away\n");
        answers.put("GET /v1/upgrade/check", "{\"ready\":true,\"obstacles\":[]}");
        assertThat(run("upgrade", "check")).isZero();

        String status = "{\"version\":1,\"newest\":2,\"finished\":false,\"waitsFor\":[\"data-2 is away\"],"
                + "\"nodes\":[{\"node\":\"meta-1\",\"role\":\"metaserver\",\"state\":\"UP\",\"knows\":\"1 to 2\"}]}";
        answers.put("GET /v1/upgrade", status);
        out.getBuffer().setLength(0);
        assertThat(run("upgrade", "status")).isZero();
        assertThat(out.toString())
                .contains("waitsFor  data-2 is away\n")
                .contains("meta-1  metaserver  UP     1 to 2\n");

        answers.put("POST /v1/upgrade/finish", "!{\"error\":{\"code\":\"x\",\"message\":\"data-2 is away\"}}");
        assertThat(run("upgrade", "finish")).isEqualTo(1);
        assertThat(err.toString()).isEqualTo("data-2 is away");
        answers.put("POST /v1/upgrade/finish", status);
        assertThat(run("upgrade", "finish")).isZero();
        assertThat(run("upgrade", "finish", "--ignore-away")).isZero();
        assertThat(requests).endsWith("POST /v1/upgrade/finish {}", "POST /v1/upgrade/finish {\"ignoreAway\":true}");
    }
}
