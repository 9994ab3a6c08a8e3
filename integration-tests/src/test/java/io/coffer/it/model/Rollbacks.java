package io.coffer.it.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Rolls prefixes back while the clients rest, and makes the same changes in the model. */
final class Rollbacks {
    private final Scene scene;

    /** For the serial of each copy that a rollback has written, that of the version which a client wrote. */
    private final Map<Long, Long> originals = new HashMap<>();

    private record Order(Moment moment, String time, String prefix) {
        List<Key> keys() {
            return moment.bucket.keys.stream()
                    .filter(key -> key.name.startsWith(prefix))
                    .toList();
        }
    }

    Rollbacks(Scene scene) {
        this.scene = scene;
    }

    /** Takes a part of each bucket to an earlier moment. The last moment must be the present. */
    void play(Random random, Checks checks, boolean undoes) {
        List<Order> orders = scene.model.recoverable().stream()
                .flatMap(bucket -> anyOrder(random, bucket).stream())
                .toList();
        List<Order> undoing = run("rollback", orders, checks);
        if (undoes) {
            run("undoing of a rollback", undoing, checks);
        }
    }

    private static Optional<Order> anyOrder(Random random, Bucket bucket) {
        List<Order> orders = bucket.moments.stream()
                .limit(bucket.moments.size() - 1L)
                .filter(moment -> moment.isCertain)
                .flatMap(moment -> Stream.of("", "c0/", "c1/", "c2/")
                        .map(prefix -> new Order(moment, moment.time.toString(), prefix)))
                .filter(order -> order.keys().stream().allMatch(key -> agreesWithTwin(key, order.moment.of(key))))
                .toList();
        return orders.isEmpty() ? Optional.empty() : Optional.of(Choice.any(random, orders));
    }

    /** A version returns without the tags and locks that the other site has given it meanwhile. */
    private static boolean agreesWithTwin(Key key, List<Version> then) {
        List<Version> there = key.twin().map(twin -> twin.versions).orElse(List.of());
        return then.stream()
                .allMatch(version -> version.in(there).stream()
                        .allMatch(other -> other.tag().equals(version.tag())
                                && other.lock().equals(version.lock())));
    }

    /** Returns the orders that undo these. */
    private List<Order> run(String action, List<Order> orders, Checks checks) {
        for (Order order : orders) {
            scene.journal.note("operator: " + action + " " + order);
            start(order.moment.bucket, order.time, order.prefix);
        }
        List<Order> undoing = new ArrayList<>();
        for (Order order : orders) {
            Bucket bucket = order.moment.bucket;
            JsonNode status = awaitEnd(bucket);
            scene.journal.count(action, status.path("changes").asLong() > 0);
            order.keys().forEach(key -> expect(key, order.moment.of(key)));
            undoing.add(
                    new Order(bucket.moments.getLast(), status.path("undoTo").asString(), order.prefix));
        }
        checks.afterRollback();
        return undoing;
    }

    void start(Bucket bucket, String time, String prefix) {
        bucket.site.admin(
                "POST",
                bucket.route("rollback"),
                prefix.isEmpty() ? Map.of("to", time) : Map.of("to", time, "prefix", prefix));
    }

    JsonNode awaitEnd(Bucket bucket) {
        Waits.untilNone("the rollback ends", () -> {
            JsonNode now = bucket.site.get(bucket.route("rollback"));
            return now.path("state").asString().equals("running") ? now.toString() : "";
        });
        JsonNode status = bucket.site.get(bucket.route("rollback"));
        if (!status.path("state").asString().equals("done")
                || status.path("failed").asLong() > 0
                || status.path("overtaken").asLong() > 0) {
            scene.report(Finding.of(Promise.RECOVERY, "no client has written, but the rollback is " + status));
        }
        return status;
    }

    /** Deleted versions return to their places. If the object still differs, it is overwritten or deleted. The steps have the order of their events. */
    private void expect(Key key, List<Version> then) {
        then.stream().limit(1).forEach(version -> bringBack(key, version));
        Optional<Version> wanted = then.stream().findFirst().filter(version -> !version.isMarker());
        if (!wanted.map(this::original).equals(key.current().map(this::original))) {
            enter(wanted.isPresent() ? new Change().add(key, copyOf(wanted.get())) : new Change().delete(key));
        }
        then.forEach(version -> bringBack(key, version));
    }

    private void bringBack(Key key, Version version) {
        if (key.bucket.is(Bucket.Trait.VERSIONED) && version.in(key.versions).isEmpty()) {
            key.twin()
                    .filter(twin -> key.written.contains(version.serial())
                            && version.in(twin.versions).isEmpty())
                    .ifPresent(twin -> twin.resent.add(version.serial()));
            enter(new Change().bringBack(key, version));
            scene.journal.count("return of a deleted version", true);
        }
    }

    private Version copyOf(Version version) {
        Version copy = Version.of(version.body(), version.encryption(), version.tag(), Lock.NONE);
        originals.put(copy.serial(), original(version));
        return copy;
    }

    private long original(Version version) {
        return originals.getOrDefault(version.serial(), version.serial());
    }

    private void enter(Change change) {
        scene.journal.note("the rollback gives " + change.stages().getLast());
        scene.model.succeeded(change);
    }
}
