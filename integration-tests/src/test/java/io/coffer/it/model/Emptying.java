package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Deletes every object, and checks that the disks and the tiers give all their space back. */
final class Emptying {
    private Emptying() {}

    static void emptyEverything(Scene scene, Checks checks) throws IOException {
        scene.journal.note("everything is deleted");
        scene.moves.abandonAll();
        Site store = scene.store;
        // Replicas that are under way arrive after a deletion.
        Waits.until("all buckets are empty", () -> {
            boolean wasEmpty = deleteAll(store, store.s3("GET", "/", "").elements("Name"));
            checks.awaitReplication();
            return deleteAll(
                            scene.remote,
                            scene.model.bucketsAt(scene.remote).stream()
                                    .map(bucket -> bucket.name)
                                    .toList())
                    && wasEmpty;
        });
        checks.awaitEvents();
        scene.webhook.forget();
        scene.model.clear();

        // This is longer than a backup keeps deleted data, and than orphans stay.
        scene.advanceClock(Duration.ofDays(8));
        boolean[] isScanned = {false};
        Waits.untilNone(Promise.EMPTY.words, () -> {
            scene.clock.advance(Duration.ofMinutes(5));
            String inTiers = leftInTiers(scene);
            List<JsonNode> pages = store.pages("verify", Map.of("quick", true));
            long chunks = pages.stream()
                    .mapToLong(page -> page.at("/counts/listedChunks").asLong())
                    .sum();
            List<JsonNode> findings = pages.stream()
                    .flatMap(page -> page.path("disks").valueStream())
                    .toList();
            if (chunks > 0
                    && !isScanned[0]
                    && findings.stream()
                                    .mapToLong(disk -> disk.path("chunks").asLong())
                                    .sum()
                            == chunks) {
                isScanned[0] = true;
                scanForOrphans(scene);
            }
            for (JsonNode held : store.list("orphans")) {
                store.insistAdmin("DELETE", "orphans/" + held.path("diskId").asString(), Map.of());
            }
            return (chunks == 0
                            ? ""
                            : "the disks have " + chunks + " chunks, of which these are unreferenced: " + findings)
                    + inTiers;
        });
        scene.journal.note("check: the disks and the tiers are empty");
    }

    /** Returns whether there was nothing to delete. */
    private static boolean deleteAll(Site site, List<String> buckets) {
        boolean wasEmpty = true;
        for (String bucket : buckets) {
            Stored.abortUploads(site, bucket);
            for (Stored version : Stored.list(site, bucket)) {
                assertThat(version.tryToDelete())
                        .as("the deletion of %s", version)
                        .isTrue();
                wasEmpty = false;
            }
        }
        return wasEmpty;
    }

    private static String leftInTiers(Scene scene) {
        List<String> left = Stream.of(Operator.TIER_BUCKET, Operator.LOCKED_TIER_BUCKET)
                .flatMap(bucket -> Stored.list(scene.remote, bucket).stream())
                .map(Stored::key)
                .filter(key -> !key.endsWith("coffer-tier.json"))
                .toList();
        List<JsonNode> tiers = scene.store.list("tiers");
        boolean hasLosses = false;
        for (JsonNode tier : tiers) {
            boolean hasAlarm = tier.path("unreadableObjects").asLong() > 0;
            hasLosses |= hasAlarm;
            if (tier.path("heldObjects").asLong() > 0 || hasAlarm) {
                scene.store.admin(
                        "POST", "tiers/" + tier.path("name").asString() + "/sweep", Map.of("deleteHeld", true));
            }
        }
        return left.isEmpty() && !hasLosses ? "" : " the tiers " + tiers + " have " + left;
    }

    /** The next scan is twelve hours away by the monotonic clock, but a restart of the system group's leader begins one. */
    private static void scanForOrphans(Scene scene) throws IOException {
        scene.journal.note("only orphans are left, so the store is restarted");
        scene.store.hosts.forEach(Host::kill);
        for (Host host : scene.store.hosts) {
            host.launch();
        }
        scene.store.hosts.forEach(Host::awaitReady);
    }
}
