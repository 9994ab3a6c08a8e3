package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Writes the kinds of stored data that cluster version 6 has added. */
final class DataOfVersion6 extends WrittenData {
    private static final int LARGE = 300_000;
    private static final int SMALL = 20_000;
    private static final int PACKED_OBJECTS = 24;
    private static final String SSH_KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIP2z7Xetty+CSSwqojVxqXcA2LVyhStM8rmObDE4AtQ1";

    /** Writes the kinds that any store can have. */
    DataOfVersion6(Store writer) throws Exception {
        super(writer);
        settings();
        quota();
        searchIndex();
        inventory();
    }

    private void settings() throws Exception {
        bucket("limited");
        setting("rate-limit set --bucket limited --reads 54321", "rate-limit list", "54321");
        setting("price set --currency EUR --storage 0.25", "price list", "EUR");
        setting("branding set --name Strongbox", "branding show", "Strongbox");
        setting("job pause bucket-purge", "job show bucket-purge", "PAUSED");
        admin(writer, "user create ann");
        send("POST", "accounts/-/users/ann/ssh-keys", Map.of("publicKey", SSH_KEY));
        checks.add(store -> assertThat(admin(store, "ssh-key list ann")).hasSize(1));
    }

    private void quota() throws Exception {
        bucket("full");
        put("full", "only", SMALL, "STANDARD");
        admin(writer, "quota set --bucket full --objects 1");
        Check refuses = store -> await().untilAsserted(() -> {
            RawResponse answer = store.request("PUT", "/full/more").body("more").send();
            store.request("DELETE", "/full/more").send();
            assertThat(answer.text()).contains("QuotaExceeded");
        });
        refuses.run(writer);
        checks.add(refuses);
    }

    private void searchIndex() throws Exception {
        bucket("indexed");
        admin(writer, "search enable indexed");
        for (String colour : List.of("red", "blue")) {
            writer.s3()
                    .putObject(
                            put -> put.bucket("indexed").key(colour).tagging("colour=" + colour), RequestBody.empty());
        }
        Check finds = store -> await().untilAsserted(() -> {
            RawResponse found = store.request("GET", "/indexed?coffer-search=&tag=colour%3Dred")
                    .send();
            assertThat(found.header("x-coffer-search-indexed")).isEqualTo("true");
            assertThat(found.text()).contains("<Key>red</Key>").doesNotContain("<Key>blue</Key>");
        });
        finds.run(writer);
        checks.add(finds);
    }

    private void inventory() throws Exception {
        bucket("reports");
        writer.s3()
                .putBucketInventoryConfiguration(put -> put.bucket("indexed")
                        .id("daily")
                        .inventoryConfiguration(inventory -> inventory
                                .id("daily")
                                .isEnabled(true)
                                .includedObjectVersions("Current")
                                .schedule(schedule -> schedule.frequency("Daily"))
                                .destination(to -> to.s3BucketDestination(bucket ->
                                        bucket.bucket("arn:aws:s3:::reports").format("CSV")))));
        checks.add(store ->
                assertThat(admin(store, "inventory list indexed").toString()).contains("daily", "reports"));
    }

    /** Leaves the event of an upload to {@code notifying/announced} in the change log, if the webhook refuses it. */
    void addEvent(String webhook) throws Exception {
        bucket("notifying");
        String target =
                admin(writer, "event set-target hook " + webhook).path("arn").asString();
        writer.s3()
                .putBucketNotificationConfiguration(put -> put.bucket("notifying")
                        .skipDestinationValidation(true)
                        .notificationConfiguration(rules -> rules.queueConfigurations(
                                rule -> rule.queueArn(target).eventsWithStrings("s3:ObjectCreated:*"))));
        put("notifying", "announced", 1, "STANDARD");
    }

    /** Moves an object to a tier at another store, replicates a bucket to that store, and adopts one from it. */
    void addRemote(Store remote) throws Exception {
        send(
                "PUT",
                "remotes/far",
                Map.of(
                        "endpoint",
                        remote.endpoint().toString(),
                        "accessKey",
                        remote.accessKey(),
                        "secretKey",
                        remote.secretKey()));

        remote.s3().createBucket(create -> create.bucket("tier"));
        admin(writer, "tier add WARM --at far/tier");
        bucket("tiered");
        put("tiered", "warm", LARGE, "WARM");
        await().until(() -> remote.s3().listObjectsV2(list -> list.bucket("tier")).contents().stream()
                        .anyMatch(object -> object.size() >= LARGE)
                && admin(writer, "tier backlog").path("queuedKeys").asInt() == 0);

        for (Store store : List.of(writer, remote)) {
            store.s3().createBucket(create -> create.bucket("replicated").objectLockEnabledForBucket(true));
            store.s3().createBucket(create -> create.bucket("adopted"));
        }
        admin(writer, "replication start replicated far/replicated");
        put("replicated", "sent", LARGE, "STANDARD");
        Check replicates = store -> {
            String key = store.freshName();
            store.s3().putObject(put -> put.bucket("replicated").key(key), RequestBody.empty());
            await().ignoreExceptions().until(() -> admin(store, "replication verify replicated --content") != null);
            assertThat(remote.request("HEAD", "/replicated/" + key).send().status())
                    .isEqualTo(200);
        };
        checks.add(replicates);

        remote.s3().putObject(put -> put.bucket("adopted").key("old"), RequestBody.fromBytes(bytes("old", LARGE)));
        admin(writer, "adopt start far/adopted");
        expect("adopted", "old", LARGE);
        checks.add(store ->
                assertThat(admin(store, "adopt status adopted").toString()).contains("far"));
    }

    /** Converts a bucket to an erasure code, and waits until its small objects are packed. The store needs three disks and a short {@code pack-after}. */
    void addPacks() throws Exception {
        admin(writer, "protection create copies --large replica-2 --small replica-2");
        admin(writer, "protection create coded --large ec-2+1 --small replica-2");
        writer.s3()
                .createBucket(create -> create.bucket("packed")
                        .overrideConfiguration(more -> more.putHeader("x-coffer-protection", "copies")));
        await().ignoreExceptions().untilAsserted(() -> put("packed", "large", 4 * LARGE, "STANDARD"));
        for (int i = 0; i < PACKED_OBJECTS; i++) {
            put("packed", "small-" + i, SMALL, "STANDARD");
        }
        admin(writer, "protection convert packed coded");
        Check isConverted = store ->
                assertThat(admin(store, "protection conversions").toString()).contains("DONE");
        await().untilAsserted(() -> isConverted.run(writer));
        await().untilAsserted(() ->
                assertThat(metrics()).containsPattern("(?m)^coffer_packing_rewritten_bytes_total\\S* [1-9]"));
        checks.add(isConverted);
    }

    /** Cuts a bucket into two metadata groups, which only a cluster does. */
    void addSplit() throws Exception {
        bucket("split");
        put("split", "left", LARGE, "STANDARD");
        put("split", "right", LARGE, "STANDARD");
        admin(writer, "bucket split split middle");
        checks.add(store -> {
            assertThat(admin(store, "bucket partitions split").findValuesAsString("startKey"))
                    .contains("middle");
            assertThat(store.s3().listObjectsV2(list -> list.bucket("split")).contents())
                    .extracting(S3Object::key)
                    .containsExactly("left", "right");
        });
    }

    private String metrics() throws IOException {
        try (InputStream metrics =
                writer.adminEndpoint().resolve("/metrics").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
