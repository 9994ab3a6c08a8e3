package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** Keeps views of quiet moments, and compares them with the model. */
final class Views {
    static final String PREFIX = "view-";

    /** Windows end by the monotonic clock. This one lets the history expire during a run, as soon as no view needs it. */
    static final Duration SHORT_WINDOW = Duration.ofSeconds(2);

    /** This one outlasts a run, but is shorter than a step of the thief's clock. */
    static final Duration LONG_WINDOW = Duration.ofDays(1);

    private final Scene scene;
    private int count;

    Views(Scene scene) {
        this.scene = scene;
    }

    void setWindows(Duration length) {
        scene.model
                .recoverable()
                .forEach(bucket ->
                        bucket.site.admin("PUT", bucket.route("window"), Map.of("length", length.toSeconds() + "s")));
    }

    /** Gives every bucket with a window a view of the present. On a slow machine, a moment may leave the short window first. */
    void markPresent() {
        for (Bucket bucket : scene.model.recoverable()) {
            Waits.untilNone("the present of " + bucket + " has a view", () -> {
                Moment now = new Moment(
                        bucket,
                        Instant.parse(bucket.site
                                .get(bucket.route("window"))
                                .path("latest")
                                .asString()),
                        PREFIX + ++count);
                RawResponse answer = create(now);
                if (answer.status() >= 300) {
                    return Site.describe(answer);
                }
                bucket.moments.add(now);
                return "";
            });
        }
    }

    RawResponse create(Moment moment) {
        RawResponse answer = moment.bucket.site.insistAdmin(
                "POST",
                moment.bucket.route("views"),
                Map.of("name", moment.view, "at", moment.time.toString(), "lifetime", "1d"));
        scene.journal.note("operator: makes " + moment.view + " of " + moment + ": " + Site.describe(answer));
        return answer;
    }

    /** Lets the oldest history expire beside the rest. A view that the backup has always stays. */
    void deleteOldest() {
        for (Bucket bucket : scene.model.recoverable()) {
            if (scene.model
                    .backup()
                    .filter(backup -> before(bucket, backup.time()).size() > 1)
                    .isPresent()) {
                delete(bucket.site, bucket.moments.removeFirst().view);
            }
        }
    }

    /** Also deletes the views that a restore has brought back. */
    void deleteAll(Site site) {
        site.list("views").forEach(view -> delete(site, view.path("name").asString()));
    }

    private void delete(Site site, String view) {
        scene.journal.note(view + " is deleted");
        site.admin("DELETE", "views/" + view, Map.of());
    }

    private static List<Moment> before(Bucket bucket, Instant time) {
        return bucket.moments.stream()
                .filter(moment -> moment.time.isBefore(time))
                .toList();
    }

    void checkAll() {
        check(
                scene.model.recoverable().stream()
                        .flatMap(bucket -> bucket.moments.stream())
                        .toList(),
                true);
    }

    /** No version of these views may be lost. Their tags are those of some time during the backup. */
    void checkRestored(Model.Backup backup) {
        check(
                scene.model.bucketsAt(scene.store).stream()
                        .flatMap(bucket -> before(bucket, backup.time()).stream())
                        .toList(),
                false);
    }

    /** The views are read side by side, because each may wait for the archive. */
    void check(List<Moment> moments, boolean withAttributes) {
        try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            moments.stream()
                    .map(moment -> CompletableFuture.runAsync(
                            () -> {
                                compareVersions(moment, withAttributes && moment.isCertain);
                                compareObjects(moment);
                            },
                            readers))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        scene.journal.note("check: read " + moments.size() + " views");
    }

    private void compareVersions(Moment moment, boolean withAttributes) {
        Map<String, List<Seen>> listed = Seen.readAll(moment.bucket.site, moment.view, false);
        for (Key key : moment.bucket.keys) {
            List<Seen> seen = Objects.requireNonNullElse(listed.remove(key.name), List.of());
            List<Version> then = moment.of(key);
            boolean hasBytes = seen.size() == then.size()
                    && IntStream.range(0, seen.size())
                            .allMatch(
                                    i -> seen.get(i).isReadable() && seen.get(i).hasBytesOf(then.get(i)));
            if (!hasBytes || (withAttributes && !Seen.match(seen, then))) {
                scene.report(Finding.of(Promise.RECOVERY, key, moment.view + " has " + seen + " instead of " + then));
            }
            then.stream()
                    .filter(version -> version.in(moment.removed).isPresent())
                    .forEach(_ -> scene.journal.count("read of a kept version", true));
        }
        if (!listed.isEmpty()) {
            scene.report(Finding.of(Promise.RECOVERY, moment.view + " also lists " + listed));
        }
    }

    private void compareObjects(Moment moment) {
        List<String> expected = moment.bucket.keys.stream()
                .flatMap(key -> moment.of(key).stream()
                        .limit(1)
                        .filter(version -> !version.isMarker())
                        .map(version -> key.name + " " + version.body().length()))
                .toList();
        RawResponse page = moment.bucket.site.s3("GET", "/" + moment.view + "?list-type=2", "");
        List<String> keys = page.elements("Key");
        List<String> sizes = page.elements("Size");
        List<String> listed = IntStream.range(0, keys.size())
                .mapToObj(i -> keys.get(i) + " " + sizes.get(i))
                .toList();
        if (!listed.equals(expected)) {
            scene.report(Finding.of(
                    Promise.RECOVERY, moment.view + " lists the objects " + listed + " instead of " + expected));
        }
    }
}
