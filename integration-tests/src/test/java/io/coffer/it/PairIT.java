package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The start and the end of a pairing between two real stores, with their refusals. */
@OwnStore
@Tag(Suite.FEATURES)
class PairIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void theObjectsOfABucketInSomeSitesWaitForAnAllowance(@TempDir Path directory) throws Exception {
        try (StoreProcess first = StoreProcess.start(List.of(directory.resolve("east")));
                StoreProcess second = StoreProcess.start(List.of(directory.resolve("west")));
                Store east = root(first);
                Store west = root(second)) {
            admin(east, "protection", "create", "home", "--large", "replica-1", "--sites", "site");
            assertThat(east.request("PUT", "/resident")
                            .header("x-coffer-protection", "home")
                            .send()
                            .status())
                    .isEqualTo(200);
            east.s3().putObject(put -> put.bucket("resident").key("key"), RequestBody.fromString("content"));
            assertThat(start(east, west, east, false).status()).isEqualTo(204);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    east.admin("GET", "/v1/pair").send().text())
                            .contains("keeps its objects in site site"));
            assertThat(west.request("HEAD", "/resident/key").send().status()).isEqualTo(404);
            assertThat(west.admin("GET", "/v1/pair").send().text()).contains("FAILING", "resident");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    east.admin("GET", "/v1/health").send().text())
                            .contains("WORK_STOPPED", "resident", "residency allow pair --sites site"));

            admin(east, "residency", "allow", "pair", "--sites", "site");
            await().atMost(PATIENCE)
                    .until(() -> west.request("HEAD", "/resident/key").send().status() == 200);
            await().atMost(PATIENCE)
                    .until(() -> !east.admin("GET", "/v1/health").send().text().contains("WORK_STOPPED"));
            admin(east, "residency", "revoke", "pair", "--sites", "site");
            assertThat(admin(east, "residency", "list").findValuesAsString("destination"))
                    .containsExactly("pair/resident");
        }
    }

    @Test
    void aPairingStartsOnlyWithoutClashesAndLeavesNothingBehind(@TempDir Path directory) throws Exception {
        try (StoreProcess first = StoreProcess.start(List.of(directory.resolve("east")));
                StoreProcess second = StoreProcess.start(List.of(directory.resolve("west")));
                Store east = root(first);
                Store west = root(second);
                Store customer = west.newAccount()) {
            for (Store site : List.of(east, west)) {
                site.s3().createBucket(create -> create.bucket("both"));
                admin(site, "account", "create", "twin");
            }
            assertThat(start(east, customer, east, false).text()).contains("FULL operator");
            try (Store onlyS3 = new Store(west.endpoint(), west.endpoint(), west.accessKey(), west.secretKey());
                    Store mixed =
                            new Store(west.endpoint(), east.adminEndpoint(), west.accessKey(), west.secretKey())) {
                assertThat(start(east, onlyS3, east, true).text()).contains("is started at the admin address");
                assertThat(start(east, mixed, east, true).text()).contains("different clusters");
            }
            assertThat(start(east, east, east, false).text()).contains("with itself");
            assertThat(start(east, west, east, false).text())
                    .contains("nothing was changed", "the bucket both", "the account twin");
            assertThat(start(east, west, east, true).text())
                    .contains("the account twin")
                    .doesNotContain("the bucket");
            admin(east, "account", "delete", "twin");
            assertThat(start(east, west, west, true).text()).contains("cannot reach this cluster", "another store");
            assertUnpaired(east, west);
            assertThat(east.s3().getBucketVersioning(get -> get.bucket("both")).status())
                    .isNull();

            assertThat(start(east, west, east, true).status()).isEqualTo(204);
            String bucket = customer.newBucket();
            awaitCurrent(east);
            assertThat(start(west, east, west, false).status()).as("a renewal").isEqualTo(204);
            assertThat(admin(east, "key", "list").findValuesAsString("description"))
                    .containsOnlyOnce("the other site of the pair");
            String version = customer.s3()
                    .putObject(put -> put.bucket(bucket).key("key"), RequestBody.fromString("content"))
                    .versionId();
            awaitCurrent(east);
            try (Store moved =
                    new Store(east.endpoint(), east.adminEndpoint(), customer.accessKey(), customer.secretKey())) {
                assertThat(moved.s3()
                                .getObjectAsBytes(
                                        get -> get.bucket(bucket).key("key").versionId(version))
                                .asUtf8String())
                        .isEqualTo("content");
            }
            admin(east, "pair", "verify");

            assertThat(customer.request("GET", "/" + bucket + "?replication")
                            .send()
                            .status())
                    .isEqualTo(404);
            customer.s3().deleteBucketReplication(delete -> delete.bucket(bucket));
            assertThat(admin(west, "replication", "status", bucket)).hasSize(1);
            assertThat(west.admin("DELETE", "/v1/remotes/pair").send().status()).isEqualTo(400);
            String target = Base64.getUrlEncoder().encodeToString((bucket + "/key").getBytes(StandardCharsets.UTF_8));
            assertThat(west.request("POST", "/v1/pair?protocol-1")
                            .header("x-amz-coffer-pair", "describe " + customer.accountId() + " " + target)
                            .send()
                            .text())
                    .contains("only the key of the pairing");

            long began = System.nanoTime();
            admin(east, "key", "disable", customer.accessKey());
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> customer.request("GET", "/").send().status() == 403);
            System.out.println("A disabled key was refused at the other site after "
                    + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");

            assertThat(admin(east, "pair", "stop").path("error").asString()).isEmpty();
            assertUnpaired(east, west);
        }
    }

    @Test
    void twoHardenedSitesArePairedWithACodeAndAnApprovalAtEach(@TempDir Path directory) throws Exception {
        try (StoreProcess first = StoreProcess.start(List.of(directory.resolve("east")));
                StoreProcess second = StoreProcess.start(List.of(directory.resolve("west")));
                Store east = root(first);
                Store west = root(second)) {
            String bucket = east.newBucket();
            east.s3().putObject(put -> put.bucket(bucket).key("key"), RequestBody.fromString("content"));
            EnrolledDevice here = EnrolledDevice.of(east);
            EnrolledDevice there = EnrolledDevice.of(west);
            Map<String, Object> rule = Map.of("secondFactor", true, "approvals", true, "waitingTime", "1s");
            Map<String, String> terms = new HashMap<>(Map.of(
                    "endpoint",
                    west.endpoint().toString(),
                    "admin",
                    west.adminEndpoint().toString(),
                    "accessKey",
                    west.accessKey(),
                    "secretKey",
                    west.secretKey(),
                    "address",
                    east.endpoint().toString()));
            assertThat(here.admin("PATCH", "/v1/safeguards", rule).status()).isEqualTo(200);
            awaitApproval(east, here.admin("PUT", "/v1/pair", terms));
            assertThat(here.admin("PUT", "/v1/pair", terms).text()).contains("has weaker safeguards");

            assertThat(there.admin("PATCH", "/v1/safeguards", rule).status()).isEqualTo(200);
            assertThat(here.admin("PUT", "/v1/pair", terms).text()).contains("--remote-code");
            terms.put("remoteCode", there.code());
            awaitApproval(west, here.admin("PUT", "/v1/pair", terms));
            assertThat(here.admin("PUT", "/v1/pair", terms).text()).contains("InvalidAuthenticationCode");
            assertUnpaired(east, west);
            terms.put("remoteCode", there.code());
            assertThat(here.admin("PUT", "/v1/pair", terms).text()).isEmpty();
            awaitCurrent(east);
            assertThat(west.request("GET", "/" + bucket + "/key").send().text()).isEqualTo("content");
            admin(east, "pair", "verify");

            awaitApproval(east, here.admin("DELETE", "/v1/pair", Map.of()));
            assertThat(here.admin("DELETE", "/v1/pair", Map.of()).status()).isEqualTo(200);
            assertUnpaired(east, west);
        }
    }

    private static void awaitApproval(Store site, RawResponse refusal) {
        assertThat(refusal.text()).contains("ApprovalRequired", "coffer admin approval approve");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                site.admin("GET", "/v1/approvals").send().text())
                        .containsIgnoringCase("\"approved\""));
    }

    private static Store root(StoreProcess site) {
        return new Store(site.s3(), site.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private static JsonNode admin(Store site, String... command) throws Exception {
        return CofferCommand.admin(site.adminEndpoint().toString(), command);
    }

    private static RawResponse start(Store site, Store other, Store address, boolean merge) {
        return site.admin("PUT", "/v1/pair")
                .header("Content-Type", "application/json")
                .body(JsonMapper.shared()
                        .writeValueAsString(Map.of(
                                "endpoint",
                                other.endpoint().toString(),
                                "admin",
                                other.adminEndpoint().toString(),
                                "accessKey",
                                other.accessKey(),
                                "secretKey",
                                other.secretKey(),
                                "address",
                                address.endpoint().toString(),
                                "merge",
                                merge)))
                .send();
    }

    private static void awaitCurrent(Store site) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            JsonNode status = admin(site, "pair", "status");
            assertThat(status.path("state").asString()).as(status.toString()).isEqualTo("CURRENT");
        });
    }

    private static void assertUnpaired(Store... sites) throws Exception {
        for (Store site : sites) {
            assertThat(admin(site, "pair", "status").path("state").asString()).isEqualTo("UNPAIRED");
            assertThat(admin(site, "remote", "list")).isEmpty();
            assertThat(admin(site, "key", "list").toString()).doesNotContain("the pair");
            assertThat(admin(site, "replication", "status")).isEmpty();
        }
    }
}
