package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Moves one bucket after the other from the remote to the store, by the steps of docs/start/moving-in.md. Clients rest during each step. */
final class Moves {
    private final Scene scene;
    private @Nullable Bucket moving;
    private int count;

    Moves(Scene scene) {
        this.scene = scene;
    }

    /** Gives the clients a new bucket at the remote, unless one is still on its way. */
    void beginNext(Random random) {
        if (moving == null) {
            moving = scene.model.add(new Bucket(scene.remote, "moving-" + ++count, Bucket.Trait.MOVING), 4);
            moving.createAt(scene.remote, Scene.REMOTE_POLICY);
            moving.createAt(scene.store, Operator.anyPolicy(scene.store, random));
        }
    }

    /** Ends the adoption that is under way, and may start one. The check gets the bucket after each of these steps. */
    void proceed(Random random, Consumer<Bucket> check) {
        Bucket bucket = Objects.requireNonNull(moving);
        boolean goesBack = random.nextInt(3) > 0;
        boolean starts = random.nextInt(4) > 0;
        if (isAdopting(bucket)) {
            if (goesBack) {
                goBack(bucket);
            } else {
                finish(bucket);
            }
            check.accept(bucket);
        }
        if (starts && bucket.site == scene.remote) {
            start(bucket);
            check.accept(bucket);
        }
    }

    private void start(Bucket bucket) {
        scene.journal.note("operator: adopts " + bucket);
        Stored.list(scene.store, bucket.name).forEach(Stored::tryToDelete);
        scene.store.admin("PUT", bucket.route("adoption"), Map.of("source", Scene.OTHER + "/" + bucket.name));
        bucket.site = scene.store;
        scene.journal.count("start of an adoption", true);
    }

    private void goBack(Bucket bucket) {
        scene.journal.note("operator: gives up the adoption of " + bucket);
        awaitWriteBack(bucket);
        scene.store.admin("POST", bucket.route("adoption/abort"), Map.of("force", false));
        awaitEnd(bucket.name);
        bucket.site = scene.remote;
        scene.journal.count("abort of an adoption", true);
    }

    /** The old store loses the bucket afterwards. */
    private void finish(Bucket bucket) {
        scene.journal.note("operator: finishes the adoption of " + bucket);
        awaitWriteBack(bucket);
        scene.store.admin("POST", bucket.route("adoption/prove"), Map.of());
        Waits.untilNone("the adoption is proved", () -> {
            JsonNode status = scene.store.get(bucket.route("adoption"));
            return status.path("state").asString().equals("proved")
                            && !status.path("busy").asBoolean()
                    ? ""
                    : status.toString();
        });
        scene.store.admin("POST", bucket.route("adoption/finish"), Map.of());
        awaitEnd(bucket.name);
        Stored.list(scene.remote, bucket.name).forEach(Stored::tryToDelete);
        moving = null;
        scene.journal.count("end of an adoption", true);
    }

    private void awaitWriteBack(Bucket bucket) {
        Waits.untilNone(
                "the old store has all writes",
                () -> scene.store
                                .get(bucket.route("adoption"))
                                .path("writeBack")
                                .asString()
                                .equals("current")
                        ? ""
                        : scene.store.list(bucket.route("replication")).toString());
    }

    private void awaitEnd(String bucket) {
        Waits.untilNone("the adoption has ended", () -> {
            RawResponse status = scene.store.insistAdmin("GET", "buckets/" + bucket + "/adoption", Map.of());
            return status.status() == 404 ? "" : status.text();
        });
    }

    /** Gives up every adoption, also those that a restore has brought back, and takes the moving buckets out of the model. */
    void abandonAll() {
        for (JsonNode adoption : scene.store.list("adoptions")) {
            String bucket = adoption.path("bucket").asString();
            scene.store.insistAdmin("POST", "buckets/" + bucket + "/adoption/abort", Map.of("force", true));
            awaitEnd(bucket);
        }
        scene.model.buckets.removeIf(bucket -> bucket.is(Bucket.Trait.MOVING));
        moving = null;
    }

    /** Whether the bucket's objects may still be at the old store. */
    boolean isAdopting(Bucket bucket) {
        return bucket == moving && bucket.site == scene.store;
    }
}
