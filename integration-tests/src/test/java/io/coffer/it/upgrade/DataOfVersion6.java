package io.coffer.it.upgrade;

import static io.coffer.it.upgrade.TestData.LARGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.store.RawResponse;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The kinds of stored data that cluster version 6 has added. */
final class DataOfVersion6 {
    /** The event that {@link #writeEvent} leaves. */
    static final String EVENT = "ObjectCreated:Put announced";

    private static final int SMALL = 20_000;
    private static final int PACKED_OBJECTS = 24;
    private static final String SSH_KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIP2z7Xetty+CSSwqojVxqXcA2LVyhStM8rmObDE4AtQ1";

    private DataOfVersion6() {}

    /** Writes the kinds that any store can have. */
    static void write(TestData data) throws Exception {
        data.bucket("limited");
        data.admin("rate-limit set --bucket limited --reads 54321");
        data.admin("price set --currency EUR --storage 0.25");
        data.admin("branding set --name Strongbox");
        data.admin("job pause bucket-purge");
        data.admin("user create ann");
        data.send("POST", "accounts/-/users/ann/ssh-keys", Map.of("publicKey", SSH_KEY));

        data.bucket("full");
        data.put("full", "only", SMALL);
        data.admin("quota set --bucket full --objects 1");

        data.bucket("indexed");
        data.admin("search enable indexed");
        for (String colour : List.of("red", "blue")) {
            data.s3()
                    .putObject(
                            put -> put.bucket("indexed").key(colour).tagging("colour=" + colour), RequestBody.empty());
        }

        data.bucket("reports");
        data.s3()
                .putBucketInventoryConfiguration(put -> put.bucket("indexed")
                        .id("daily")
                        .inventoryConfiguration(inventory -> inventory
                                .id("daily")
                                .isEnabled(true)
                                .includedObjectVersions("Current")
                                .schedule(schedule -> schedule.frequency("Daily"))
                                .destination(to -> to.s3BucketDestination(bucket ->
                                        bucket.bucket("arn:aws:s3:::reports").format("CSV")))));
        check(data);
    }

    static void check(TestData data) {
        assertThat(data.get("rate-limits").toString()).contains("54321");
        assertThat(data.get("prices").toString()).contains("EUR");
        assertThat(data.get("branding").toString()).contains("Strongbox");
        assertThat(data.get("jobs/bucket-purge").toString()).contains("PAUSED");
        assertThat(data.get("accounts/-/users/ann/ssh-keys").path("items")).hasSize(1);
        assertThat(data.get("buckets/indexed/inventories").toString()).contains("daily", "reports");

        data.expect("full", "only", SMALL);
        await().untilAsserted(() -> {
            RawResponse answer =
                    data.store().request("PUT", "/full/more").body("more").send();
            data.store().request("DELETE", "/full/more").send();
            assertThat(answer.text()).contains("QuotaExceeded");
        });
        await().untilAsserted(() -> {
            RawResponse found = data.store()
                    .request("GET", "/indexed?coffer-search=&tag=colour%3Dred")
                    .send();
            assertThat(found.header("x-coffer-search-indexed")).isEqualTo("true");
            assertThat(found.text()).contains("<Key>red</Key>").doesNotContain("<Key>blue</Key>");
        });
    }

    /** Leaves the {@link #EVENT} in the change log, if the webhook refuses it. */
    static void writeEvent(TestData data, String webhook) throws Exception {
        data.bucket("notifying");
        String target =
                data.admin("event set-target hook " + webhook).path("arn").asString();
        data.s3()
                .putBucketNotificationConfiguration(put -> put.bucket("notifying")
                        .skipDestinationValidation(true)
                        .notificationConfiguration(rules -> rules.queueConfigurations(
                                rule -> rule.queueArn(target).eventsWithStrings("s3:ObjectCreated:*"))));
        data.put("notifying", "announced", 1);
    }

    /** Moves an object to a tier, replicates a bucket, and adopts one. The remote is the store itself, so that an archive needs no second one. */
    static void writeRemotes(TestData data) throws Exception {
        data.send(
                "PUT",
                "remotes/far",
                Map.of(
                        "endpoint",
                        ArchivedStore.ENDPOINT,
                        "accessKey",
                        data.store().accessKey(),
                        "secretKey",
                        data.store().secretKey()));

        data.bucket("tier");
        data.admin("tier add WARM --at far/tier");
        data.bucket("tiered");
        data.s3()
                .putObject(
                        put -> put.bucket("tiered").key("warm").storageClass("WARM"), TestData.content("warm", LARGE));
        await().until(() -> data.s3().listObjectsV2(list -> list.bucket("tier")).contents().stream()
                        .anyMatch(object -> object.size() >= LARGE)
                && data.admin("tier backlog").path("queuedKeys").asInt() == 0);

        for (String bucket : List.of("replicated", "replica")) {
            data.s3().createBucket(create -> create.bucket(bucket).objectLockEnabledForBucket(true));
        }
        data.admin("replication start replicated far/replica");
        data.put("replicated", "sent", LARGE);

        data.bucket("origin");
        data.bucket("adopted");
        data.put("origin", "old", LARGE);
        data.send("PUT", "buckets/adopted/adoption", Map.of("source", "far/origin"));
        checkRemotes(data);
    }

    static void checkRemotes(TestData data) {
        data.expect("tiered", "warm", LARGE);
        data.expect("replicated", "sent", LARGE);
        String key = data.store().freshName();
        data.put("replicated", key, SMALL);
        await().ignoreExceptions().untilAsserted(() -> {
            data.expect("replica", "sent", LARGE);
            data.expect("replica", key, SMALL);
        });
        data.expect("adopted", "old", LARGE);
        assertThat(data.get("buckets/adopted/adoption").toString()).contains("far");
    }

    /** Converts a bucket to an erasure code, and waits until its small objects are packed. The store needs three disks and a short {@code pack-after}. */
    static void writePacks(TestData data) throws Exception {
        data.admin("protection create copies --large replica-2 --small replica-2");
        data.admin("protection create coded --large ec-2+1 --small replica-2");
        data.s3()
                .createBucket(create -> create.bucket("packed")
                        .overrideConfiguration(more -> more.putHeader("x-coffer-protection", "copies")));
        await().ignoreExceptions().untilAsserted(() -> data.put("packed", "large", 4 * LARGE));
        for (int i = 0; i < PACKED_OBJECTS; i++) {
            data.put("packed", "small-" + i, SMALL);
        }
        data.admin("protection convert packed coded");
        await().untilAsserted(() -> checkPacks(data));
        await().untilAsserted(() -> assertThat(
                        data.store().admin("GET", "/metrics").anonymous().send().text())
                .containsPattern("(?m)^coffer_packing_rewritten_bytes_total\\S* [1-9]"));
    }

    static void checkPacks(TestData data) {
        assertThat(data.get("protection/conversions").toString()).contains("DONE");
        data.expect("packed", "large", 4 * LARGE);
        for (int i = 0; i < PACKED_OBJECTS; i++) {
            data.expect("packed", "small-" + i, SMALL);
        }
    }

    /** Cuts a bucket into two metadata groups, which only a cluster does. */
    static void writeSplit(TestData data) throws Exception {
        data.bucket("split");
        data.put("split", "left", LARGE);
        data.put("split", "right", LARGE);
        data.admin("bucket split split middle");
        await().untilAsserted(() -> checkSplit(data));
    }

    static void checkSplit(TestData data) {
        assertThat(data.get("buckets/split/partitions").findValuesAsString("startKey"))
                .contains("middle");
        assertThat(data.s3().listObjectsV2(list -> list.bucket("split")).contents())
                .extracting(S3Object::key)
                .containsExactly("left", "right");
        data.expect("split", "left", LARGE);
        data.expect("split", "right", LARGE);
    }
}
