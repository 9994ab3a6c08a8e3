package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Deletes every object, and checks that the disks and the tiers give all their space back. */
final class Emptying {
    /** A member that catches up after the first restart may copy an orphan from a disk that has yet to delete it. The next scan finds that copy. */
    private static final int ORPHAN_SCANS = 2;

    private static final Duration BETWEEN_SCANS = Duration.ofSeconds(45);

    private Emptying() {}

    static void emptyEverything(Scene scene, Checks checks) throws IOException {
        scene.journal.note("everything is deleted");
        scene.moves.abandonAll();
        Site store = scene.store;
        // Replicas that are under way arrive after a deletion.
        Waits.until("all buckets are empty", () -> {
            boolean wasEmpty = deleteAll(
                    store,
                    store.s3("GET", "/", "").elements("Name").stream()
                            .filter(name -> !name.startsWith(Views.PREFIX))
                            .toList());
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
        scene.model
                .clear(); // The deletion of the views is a command, by which the lock clock learns that the window has
        // passed.
        Waits.pause(Views.SHORT_WINDOW.toMillis() * 11 / 10);
        scene.views.deleteAll(store);
        scene.views.deleteAll(scene.remote);
        hastenRelease(scene);
        Waits.untilNone(Promise.EMPTY.words, () -> leftInWindows(scene));
        scene.journal.note("check: the windows are empty");

        // This is longer than a backup keeps deleted data, and than orphans stay.
        scene.advanceClock(Duration.ofDays(8));
        hastenRelease(scene);
        int[] scans = {0};
        long[] nextScanNanos = {System.nanoTime()};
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
                    && scans[0] < ORPHAN_SCANS
                    && System.nanoTime() - nextScanNanos[0] >= 0
                    && findings.stream()
                                    .mapToLong(disk -> disk.path("chunks").asLong())
                                    .sum()
                            == chunks) {
                scans[0]++;
                scanForOrphans(scene);
                nextScanNanos[0] = System.nanoTime() + BETWEEN_SCANS.toNanos();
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

    private static String leftInWindows(Scene scene) {
        return scene.model.recoverable().stream()
                .filter(bucket -> bucket.site == scene.store)
                .map(bucket -> scene.store.get(bucket.route("window")))
                .filter(window -> window.path("keptVersions").asLong() != 0
                        || window.path("keptBytes").asLong() != 0)
                .map(window -> " a window is " + window)
                .collect(Collectors.joining());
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
        restart(scene);
    }

    /** The job that releases history and parts runs once a minute, and at a start. A short run on a single node does not wait for it. */
    private static void hastenRelease(Scene scene) throws IOException {
        if (!Suite.isThorough() && !scene.store.isCluster()) {
            restart(scene);
        }
    }

    private static void restart(Scene scene) throws IOException {
        scene.store.hosts.forEach(Host::kill);
        for (Host host : scene.store.hosts) {
            host.launch();
        }
        scene.store.hosts.forEach(Host::awaitReady);
    }
}
