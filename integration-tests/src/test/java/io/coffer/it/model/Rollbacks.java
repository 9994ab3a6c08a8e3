package io.coffer.it.model;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Rolls prefixes back while the clients rest, and makes the same changes in the model. */
final class Rollbacks {
    private final Scene scene;

    /** For the serial of each copy that a rollback has written, that of the version which a client wrote. */
    private final Map<Long, Long> originals = new HashMap<>();

    /** The serials of the versions above which a rollback has removed delete markers. */
    private final Set<Long> uncovered = new HashSet<>();

    /** The contents that a rollback has restored after an append. The longer version in the window counts for them. */
    private final Set<Content> shortened = new HashSet<>();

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
    void play(Random random, Checks checks, Faults faults, boolean undoes) throws IOException {
        List<Order> orders = scene.model.recoverable().stream()
                .flatMap(bucket -> anyOrder(random, bucket).stream())
                .toList();
        List<Order> undoing = run("rollback", orders, checks, undoes ? null : faults);
        if (undoes) {
            run(
                    "undoing of a rollback",
                    undoing.stream().filter(this::isFollowedExactly).toList(),
                    checks,
                    null);
        }
    }

    private Optional<Order> anyOrder(Random random, Bucket bucket) {
        List<Order> orders = bucket.moments.stream()
                .limit(bucket.moments.size() - 1L)
                .filter(moment -> moment.isCertain)
                .flatMap(moment -> Stream.of("", "c0/", "c1/", "c2/")
                        .map(prefix -> new Order(moment, moment.time.toString(), prefix)))
                .filter(order -> order.keys().stream().allMatch(key -> agreesWithTwin(key, order.moment.of(key))))
                .filter(this::isFollowedExactly)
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

    /**
     * Whether the prefix matches a key, and the other site can remove the same markers. Otherwise that site gets a copy, to which later changes of tags
     * apply for an uncertain time.
     */
    private boolean isFollowedExactly(Order order) {
        return order.keys().stream()
                        .anyMatch(key ->
                                !key.versions.isEmpty() || !order.moment.of(key).isEmpty())
                && order.keys().stream()
                        .allMatch(key -> key.twin().stream()
                                .allMatch(twin -> hidden(key, order.moment.of(key)).stream()
                                        .allMatch(version -> twin.versions.stream()
                                                .filter(other -> other.serial() > version.serial())
                                                .allMatch(other ->
                                                        other.isMarker() && !twin.written.contains(other.serial())))));
    }

    /** The object of a moment, or its copy, if only delete markers hide it once it has returned. */
    private Optional<Version> hidden(Key key, List<Version> then) {
        return then.stream()
                .findFirst()
                .filter(wanted -> !wanted.isMarker())
                .flatMap(wanted -> Stream.concat(key.versions.stream(), Stream.of(wanted))
                        .filter(version -> !version.isMarker())
                        .max(Comparator.comparingLong(Version::serial))
                        .filter(version -> original(version) == original(wanted)
                                && key.versions.stream().anyMatch(marker -> marker.serial() > version.serial())));
    }

    /**
     * Returns the orders that undo these.
     *
     * @param faults null unless the store's rollbacks are to run on full disks
     */
    private List<Order> run(String action, List<Order> orders, Checks checks, @Nullable Faults faults)
            throws IOException {
        Map<Order, JsonNode> results = new HashMap<>();
        for (Site site : List.of(scene.store, scene.remote)) {
            List<Order> here = orders.stream()
                    .filter(order -> order.moment.bucket.site == site)
                    .toList();
            Runnable rollbacks = () -> {
                for (Order order : here) {
                    scene.journal.note("operator: " + action + " " + order);
                    start(order.moment.bucket, order.time, order.prefix);
                }
                here.forEach(order -> results.put(order, awaitEnd(order.moment.bucket)));
            };
            if (faults != null && site == scene.store) {
                faults.withFullDisks(rollbacks);
            } else {
                rollbacks.run();
            }
        }
        List<Order> undoing = new ArrayList<>();
        for (Order order : orders) {
            JsonNode status = Objects.requireNonNull(results.get(order));
            scene.journal.count(action, status.path("changes").asLong() > 0);
            order.keys().forEach(key -> expect(key, order.moment.of(key)));
            undoing.add(new Order(
                    order.moment.bucket.moments.getLast(), status.path("undoTo").asString(), order.prefix));
        }
        checks.afterRollback();
        orders.forEach(order -> compareWithView(order.moment, order.keys()));
        scene.journal.requireNoFailure();
        return undoing;
    }

    /** The model has checked the bytes, the tags and the locks. An earlier copy that is still current may have got others since. */
    void compareWithView(Moment moment, List<Key> keys) {
        CurrentObjects.differences(
                        moment.bucket.site,
                        moment.bucket.name,
                        moment.view,
                        keys.stream().map(key -> key.name).toList())
                .forEach(difference -> scene.report(Finding.of(Promise.RECOVERY, difference)));
    }

    /** The most bytes of a bucket's versions that count for another version. */
    long sharedBytes(Bucket bucket) {
        return Version.bytesOf(bucket.keys.stream()
                .flatMap(key -> key.versions.stream().filter(version -> mayShare(key, version))));
    }

    private boolean mayShare(Key key, Version version) {
        return (key.bucket.is(Bucket.Trait.VERSIONED) && originals.containsValue(original(version)))
                || (shortened.contains(version.content()) && key.extended.contains(version.content()));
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

    /** Deleted versions return to their places. If the object still differs, it is uncovered, overwritten or deleted. The steps have the order of their events. */
    private void expect(Key key, List<Version> then) {
        boolean wasUncovered = key.current()
                .filter(version -> uncovered.contains(version.serial()))
                .isPresent();
        Optional<Version> hidden = hidden(key, then);
        then.stream().limit(1).forEach(version -> bringBack(key, version));
        Optional<Version> wanted = then.stream().findFirst().filter(version -> !version.isMarker());
        wanted.map(Version::body).filter(key.extended::contains).ifPresent(shortened::add);
        if (hidden.isPresent()) {
            uncover(key, hidden.get());
        } else if (!wanted.map(this::original).equals(key.current().map(this::original))
                || (wasUncovered && !then.isEmpty() && wanted.isEmpty())) {
            enter(wanted.isPresent() ? new Change().add(key, copyOf(wanted.get())) : new Change().delete(key));
        }
        then.forEach(version -> bringBack(key, version));
    }

    /** The version becomes this site's own, so the other site gets it even if it has deleted it. */
    private void uncover(Key key, Version version) {
        for (Key atSite : Stream.concat(Stream.of(key), key.twin().stream()).toList()) {
            atSite.versions.stream()
                    .filter(marker -> marker.serial() > version.serial())
                    .forEach(marker -> enter(new Change().remove(atSite, marker)));
        }
        key.events.add("created " + version.body().length());
        key.written.add(version.serial());
        noteResent(key, version);
        enter(new Change().bringBack(key, version));
        uncovered.add(version.serial());
        scene.journal.count("removal of delete markers", true);
    }

    private static void noteResent(Key key, Version version) {
        key.twin()
                .filter(twin -> key.written.contains(version.serial())
                        && version.in(twin.versions).isEmpty())
                .ifPresent(twin -> twin.resent.add(version.serial()));
    }

    private void bringBack(Key key, Version version) {
        if (key.bucket.is(Bucket.Trait.VERSIONED) && version.in(key.versions).isEmpty()) {
            noteResent(key, version);
            uncovered.remove(version.serial());
            enter(new Change().bringBack(key, version));
            scene.journal.count("return of a deleted version", true);
        }
    }

    private Version copyOf(Version version) {
        Version copy = Version.of(version.body(), version.encryption(), version.tag(), version.lock());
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
