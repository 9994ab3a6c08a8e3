package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.LoopFileSystem;
import io.coffer.it.StoredChunk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import tools.jackson.databind.JsonNode;

/** Destroys every chunk of two old versions, changes the tag of a third, and rolls their bucket back. It is no bucket of the model, whose faults lose nothing. */
final class LostChunks {
    private static final String BUCKET = "damaged";
    private static final List<String> LOST = List.of("deleted-lost", "replaced-lost");
    private static final List<String> WHOLE = List.of("deleted-whole", "replaced-whole");
    private static final String RETAGGED = "retagged";

    /** No client writes a chunk of about this length. */
    private static final int LOST_BYTES = 3_456_789;

    private final Scene scene;
    private final Site store;

    LostChunks(Scene scene) {
        this.scene = scene;
        this.store = scene.store;
    }

    void play(Random random) throws IOException {
        store.s3("PUT", "/" + BUCKET, "", "x-coffer-protection", "replica-3");
        store.admin("PUT", route("window"), Map.of("length", "1d"));
        LOST.forEach(key -> put(key, random, LOST_BYTES));
        WHOLE.forEach(key -> put(key, random, 100_000));
        store.s3("PUT", "/" + BUCKET + "/" + RETAGGED, "unchanged", "x-amz-tagging", Version.TAG + "=red");
        String moment = store.get(route("window")).path("latest").asString();
        store.admin("POST", route("views"), Map.of("name", "undamaged", "at", moment));
        for (List<String> keys : List.of(LOST, WHOLE)) {
            store.s3("DELETE", "/" + BUCKET + "/" + keys.getFirst(), "");
            store.s3("PUT", "/" + BUCKET + "/" + keys.getLast(), "later");
        }
        store.s3("DELETE", "/" + BUCKET + "/" + RETAGGED + "?tagging", "");
        assertThat(destroyChunks()).as("the destroyed chunks").isGreaterThanOrEqualTo(2 * LOST.size());
        store.pages("verify", Map.of("bucket", BUCKET));

        rollBack(Map.of("to", moment, "into", "rescued"), "rescued");
        rollBack(Map.of("to", moment), BUCKET);
        assertThat(store.s3("GET", "/" + BUCKET + "/" + LOST.getLast(), "").text())
                .isEqualTo("later");
        scene.journal.requireNoFailure();
    }

    private void put(String key, Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        assertThat(Site.insist(key, () -> store.send("PUT", "/" + BUCKET + "/" + key, bytes, List.of()))
                        .status())
                .isEqualTo(200);
    }

    private void rollBack(Map<String, String> order, String result) {
        store.admin("POST", route("rollback"), order);
        Waits.until(
                "the rollback ends",
                () -> !store.get(route("rollback")).path("state").asString().equals("running"));
        JsonNode status = store.get(route("rollback"));
        if (!status.path("state").asString().equals("done")
                || !keys(status, "failedKeys").equals(LOST)) {
            scene.report(Finding.of(Promise.RECOVERY, LOST + " are lost, but the rollback is " + status));
        }
        if (!keys(status, "alteredKeys").equals(List.of(RETAGGED))) {
            scene.report(Finding.of(Promise.RECOVERY, RETAGGED + " has lost its tag, but the rollback is " + status));
        }
        CurrentObjects.differences(store, result, "undamaged", WHOLE)
                .forEach(difference -> scene.report(Finding.of(Promise.RECOVERY, difference)));
        for (String key : WHOLE) {
            assertThat(store.s3("GET", "/" + result + "/" + key, "").body())
                    .isEqualTo(store.s3("GET", "/undamaged/" + key, "").body());
        }
        scene.journal.count("rollback over lost chunks", true);
    }

    private static List<String> keys(JsonNode status, String field) {
        return status.path(field).valueStream().map(JsonNode::asString).toList();
    }

    /** Compaction moves chunks meanwhile, so the search is repeated until it finds no whole one in unchanged segments. */
    private int destroyChunks() throws IOException {
        int count = 0;
        while (true) {
            int before = count;
            List<Path> segments = segments();
            for (Path segment : segments) {
                for (StoredChunk chunk : StoredChunk.in(segment)) {
                    if (chunk.holds(LOST_BYTES) && chunk.destroy(0)) {
                        count++;
                    }
                }
            }
            if (count == before && segments.stream().allMatch(Files::exists)) {
                return count;
            }
        }
    }

    private List<Path> segments() throws IOException {
        List<Path> segments = new ArrayList<>();
        for (Host host : store.hosts) {
            for (LoopFileSystem disk : host.disks) {
                segments.addAll(StoredChunk.segmentsBelow(disk.root()));
            }
        }
        return segments;
    }

    private static String route(String part) {
        return "buckets/" + BUCKET + "/" + part;
    }
}
