package io.coffer.deploy.cli.admin.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.deploy.cli.admin.AdminCommandFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UpgradeCommandTest extends AdminCommandFixture {
    @BeforeEach
    void haveTheServedVersion() {
        answers.put("GET /v1/upgrade", "{\"version\":" + KnownVersions.SERVED + "}");
        answers.put("GET /v1/buckets?limit=1000", items());
        answers.put("GET /v1/views", items());
        answers.put("GET /v1/replication", items());
        answers.put("GET /v1/accounts", items());
        answers.put("GET /v1/config", items());
        answers.put("GET /v1/residency", items());
        answers.put("GET /v1/nodes", items());
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade check", "upgrade check --json", "upgrade next", "upgrade next h1 --wait 10s"})
    void anOlderStoreGetsNoRollingUpgrade(String command) {
        answers.put("GET /v1/upgrade", "{\"version\":" + (KnownVersions.SERVED - 1) + "}");

        assertThat(run(command.split(" "))).isEqualTo(1);

        assertThat(err.toString())
                .contains(
                        "has cluster version 7",
                        "needs release 0.5.0 at cluster version 8",
                        "'coffer admin upgrade finish'",
                        "docs/operate/older-store.md");
        assertThat(requests).containsExactly("GET /v1/upgrade");
    }

    @Test
    void theCheckNamesLinksAndViewsUntilTheUpgradeIsFinished() {
        answers.put("GET /v1/upgrade/check", "{\"ready\":true}");
        answers.put("GET /v1/buckets?limit=1000", items("closed", "linked", "signing", "open", "broken", "gone"));
        Map.of("closed", "off", "linked", "signed", "signing", "signed", "open", "public")
                .forEach((bucket, policy) -> {
                    String route = "GET /v1/buckets/" + bucket + "/delivery";
                    answers.put(route, "{\"effectivePolicy\":\"" + policy + "\"}");
                    answers.put(route + "/links", items());
                    answers.put(route + "/keys", items());
                });
        answers.put("GET /v1/buckets/closed/delivery/links", items("a"));
        answers.put("GET /v1/buckets/linked/delivery/links", items("a"));
        answers.put("GET /v1/buckets/signing/delivery/keys", items("a"));
        answers.put("GET /v1/buckets/broken/delivery", "!{\"error\":{\"code\":\"InternalError\",\"message\":\"m\"}}");
        answers.put("GET /v1/buckets/gone/delivery", "!{\"error\":{\"code\":\"NoSuchBucket\",\"message\":\"m\"}}");
        answers.put("GET /v1/views", items("yesterday"));

        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString())
                .contains(
                        "changed in 0.6.0: links",
                        "The buckets linked, signing have some",
                        "policies of the buckets open\n",
                        "not checked for links: broken\n",
                        "the views yesterday are")
                .endsWith("act on the notes above first\n");

        answers.put("GET /v1/upgrade", "{\"version\":" + KnownVersions.RELEASE_0_6 + "}");
        out.getBuffer().setLength(0);
        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString()).isEqualTo("nothing stands in the way of an upgrade\n");
    }

    @Test
    void theCheckNamesTheRolesThatTrustAMissingUser() {
        answers.put("GET /v1/upgrade/check", "{\"ready\":true}");
        answers.put("GET /v1/accounts", items("lab"));
        answers.put("GET /v1/accounts/lab/roles", items("ann", "gone", "lab"));
        String trust =
                "{'trustPolicy':{'Statement':{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'arn:aws:iam::000000000002:user/%s'}}}}";
        for (String name : List.of("ann", "gone", "lab")) {
            answers.put(
                    "GET /v1/accounts/lab/roles/" + name, trust.formatted(name).replace('\'', '"'));
        }
        answers.put("GET /v1/accounts/000000000002", "{\"name\":\"lab\"}");
        answers.put("GET /v1/accounts/000000000002/users/ann", "{}");
        answers.put(
                "GET /v1/accounts/000000000002/users/gone",
                "!{\"error\":{\"code\":\"NoSuchEntity\",\"message\":\"m\"}}");

        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString()).contains("the roles gone@lab name a user or role that does not exist");
    }

    @Test
    void theCheckNamesTheRolesThatEveryCustomerOfAPublicServiceCanAssume() {
        answers.put("GET /v1/upgrade/check", "{\"ready\":true}");
        answers.put("GET /v1/accounts", items("lab"));
        answers.put("GET /v1/accounts/lab/roles", items("deploy"));
        answers.put("GET /v1/accounts/lab/roles/deploy", """
                {"trustPolicy":{"Statement":{"Effect":"Allow","Action":"sts:AssumeRoleWithWebIdentity",
                "Principal":{"Federated":"arn:aws:iam::000000000002:oidc-provider/gitlab.com"}}}}""");

        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString()).contains("can assume the roles deploy@lab");
    }

    @Test
    void theCheckNamesTheTrustedRangesThatWouldStopAStart() {
        answers.put("GET /v1/upgrade/check", "{\"ready\":true}");
        answers.put("GET /v1/config", """
                {"items":[{"key":"s3.proxies","value":"10.0.0.0/8, 10.1.0.0/2"},{"key":"outbound.forbidden","value":"0.0.0.0/1"},
                 {"key":"admin.console.metrics-from","value":"0.0.0.0/0, ::/0"},{"key":"node.trusted-networks","value":"0.0.0.0/0"}]}""");

        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString()).contains("in place of s3.proxies=10.1.0.0/2, node.trusted-networks=0.0.0.0/0\n");
    }

    @Test
    void theCheckNamesTheDestinationsAtOtherStores() {
        answers.put("GET /v1/upgrade/check", "{\"ready\":true}");
        answers.put("GET /v1/replication", """
                {"items":[{"destination":"west/a","kind":"coffer","warnings":[]},
                {"destination":"cloud/b","kind":"foreign","warnings":[]},
                {"destination":"garage/c","kind":"foreign","warnings":["The bucket there has no versioning, so"]}]}""");

        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString()).contains("fail at garage/c.", "check that cloud/b, garage/c can encrypt");
    }

    @Test
    void theCheckNamesTheReplicationThatLacksAnAllowance() {
        answers.put("GET /v1/upgrade/check", "{\"ready\":true}");
        answers.put("GET /v1/residency", """
                {"items":[{"bucket":"records","allowed":false},{"bucket":"photos","allowed":true}]}""");

        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString()).contains("as for the buckets records. ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0.0.0.0:8080"})
    void theCheckNamesLargeObjectsIfSwiftIsServed(String address) {
        answers.put("GET /v1/upgrade/check", "{\"ready\":true}");
        answers.put("GET /v1/config", "{\"items\":[{\"key\":\"swift.address\",\"value\":\"" + address + "\"}]}");

        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString())
                .contains(address.isEmpty() ? "nothing stands in the way" : "Swift at 0.0.0.0:8080. Its segmented");
    }

    @ParameterizedTest
    @CsvSource({
        "coffer-0.coffer-peers.store.svc.cluster.local:9200, coffer-0, policies wide need as many machines",
        "coffer-0.coffer-peers.store.svc.cluster.local:9200, machine-1, nothing stands in the way",
        "store-1.example.com:9200, store-1, nothing stands in the way"
    })
    void theCheckNamesThePoliciesAcrossHostsIfThoseArePods(String address, String host, String expected) {
        answers.put("GET /v1/upgrade/check", "{\"ready\":true}");
        answers.put(
                "GET /v1/nodes",
                "{\"items\":[{\"address\":\"%s\",\"location\":\"site/rack/%s\"}]}".formatted(address, host));
        answers.put("GET /v1/protection/policies", """
                {"items":[{"name":"wide","across":"host"},{"name":"narrow","across":"disk"}]}""");

        assertThat(run("upgrade", "check")).isZero();
        assertThat(out.toString()).contains(expected);
    }

    private static String items(String... names) {
        return Stream.of(names)
                .map(name -> "{\"name\":\"" + name + "\"}")
                .collect(Collectors.joining(",", "{\"items\":[", "]}"));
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
        await().atMost(Duration.ofMinutes(1)).until(() -> requests.size() > 2);
        restart("?host=h1", "NOW");
        assertThat(waiting.join()).isZero();

        answers.put(request, "!{\"error\":{\"code\":\"NoSuchHost\",\"message\":\"no h1\"}}");
        assertThat(run("upgrade", "next", "h1", "--wait", "1h")).isEqualTo(1);
        assertThat(err.toString()).isEqualTo("no h1");
    }

    @Test
    void anUpgradeIsCheckedAndFinished() {
        answers.put("GET /v1/upgrade/check", "{\"ready\":false,\"obstacles\":[\"data-2 is away\"]}");
        assertThat(run("upgrade", "check")).isEqualTo(1);
        assertThat(out.toString()).isEqualTo("data-2 is away\n" + ChangedBehaviour.ENCRYPTION + "\n");
        answers.put("GET /v1/upgrade/check", "{\"ready\":true,\"obstacles\":[]}");
        assertThat(run("upgrade", "check")).isZero();
        assertThat(run("upgrade", "check", "--json")).isZero();
        assertThat(out.toString())
                .endsWith("{\"ready\":true,\"obstacles\":[],\"changes\":[\"" + ChangedBehaviour.ENCRYPTION + "\"]}\n");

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
