package io.coffer.it.model;

import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.store.RawResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Orders bytes back from a tier while the disks have only the room that is kept for clients. It needs an empty store, so that no other work waits. */
final class Reserve {
    private static final String TIER = "RETURNING";
    private static final String BUCKET = "/returning";
    private static final String TIERED = BUCKET + "/tiered";
    private static final String WRITTEN = BUCKET + "/written";
    private static final String HOLD = "<LegalHold><Status>%s</Status></LegalHold>";

    /** Beside the reserve of the metadata, this is less than a tenth of a disk, and enough for a client. */
    private static final int LEFT_PERCENT = 13;

    private final Scene scene;
    private final Site store;
    private final byte[] bytes = Content.of(new Random(1), 1 << 20).bytes();
    private boolean hasSeenRoom;

    Reserve(Scene scene) {
        this.scene = scene;
        this.store = scene.store;
    }

    void play(Faults faults) throws IOException {
        scene.remote.s3("PUT", BUCKET, "");
        store.admin("PUT", "tiers/" + TIER, Map.of("place", Scene.OTHER + BUCKET));
        store.s3("PUT", BUCKET, "", "x-amz-bucket-object-lock-enabled", "true");
        String tiered = put(TIERED, "x-amz-storage-class", TIER);
        Waits.until(
                "the version is in its tier",
                () -> store.get("tier-backlog").path("queuedKeys").asLong() == 0);

        faults.withShortage(store.hosts, LEFT_PERCENT, this::orderBytesBack);

        store.admin("POST", "tiers/" + TIER + "/resume", Map.of());
        if (!Arrays.equals(store.s3("GET", tiered, "").body(), bytes)) {
            scene.report(Finding.of(Promise.BYTES, TIERED + " has changed while it waited for room"));
        }
        scene.journal.requireNoFailure();
        store.s3("PUT", TIERED + "?legal-hold", HOLD.formatted("OFF"));
        store.s3("DELETE", tiered, "");
        store.s3("DELETE", BUCKET, "");
        scene.journal.count("returning bytes on short disks", !hasSeenRoom);
    }

    private void orderBytesBack() {
        Waits.until(
                "the store knows of the shortage",
                () -> hasFreedSpace()
                        || store.list("disks").stream()
                                .allMatch(disk -> disk.path("freeBytes").asLong()
                                        < disk.path("totalBytes").asLong() / 10));
        Waits.pause(BackgroundRoom.REPORT_DELAY.toMillis());

        RawResponse hold = store.send("PUT", TIERED + "?legal-hold", HOLD.formatted("ON"));
        if (hold.status() != 507 && !hasFreedSpace()) {
            scene.report(Finding.of(Promise.RESERVE, "a legal hold in a tier gets " + Site.describe(hold)));
        }
        store.admin("POST", "tiers/" + TIER + "/recall", Map.of());
        Waits.until(
                Promise.RESERVE.words,
                () -> hasFreedSpace() || store.get("health").toString().contains(BackgroundRoom.WAITS));
        store.s3("DELETE", put(WRITTEN), "");
    }

    /** A late compaction can end the shortage, and then the bytes may return. */
    private boolean hasFreedSpace() {
        try {
            for (LoopFileSystem disk : store.hosts.getFirst().disks) {
                hasSeenRoom |=
                        disk.freeBytes() >= Files.getFileStore(disk.root()).getTotalSpace() / 100 * (LEFT_PERCENT + 1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return hasSeenRoom;
    }

    /** Returns the target of the new version. */
    private String put(String target, String... headers) {
        RawResponse answer = store.send("PUT", target, bytes, List.of(headers));
        if (answer.status() != 200) {
            scene.report(Finding.of(Promise.RESERVE, "PUT " + target + " gets " + Site.describe(answer)));
        }
        scene.journal.requireNoFailure();
        return target + "?versionId=" + answer.header("x-amz-version-id");
    }
}
