package io.coffer.it.model;

import static io.coffer.it.model.Bucket.Trait.VERSIONED;
import static io.coffer.it.model.Bucket.Trait.WATCHED;

import io.coffer.it.store.RawResponse;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The checks of the promises that hold after every round, when the clients rest and the faults have ended. */
final class Checks {
    private final Scene scene;
    private final Site store;

    /** The quota and the use of each bucket at the last check. */
    private final Map<Bucket, JsonNode> quotas = new HashMap<>();

    /** A new capability adds its check here. The later ones rely on the first, which compares the listings with the model. */
    private final List<Consumer<Observation>> all = List.of(
            this::versions,
            this::views,
            this::replicas,
            this::events,
            this::search,
            this::usage,
            this::keptUsage,
            this::quotas,
            this::verification,
            this::tiers,
            this::causes);

    Checks(Scene scene) {
        this.scene = scene;
        this.store = scene.store;
    }

    void processes() {
        scene.hosts().forEach(host -> host.brokenBounds().forEach(scene::report));
        scene.journal.requireNoFailure();
    }

    void afterRound() {
        processes();
        scene.model.buckets.forEach(bucket -> Stored.abortUploads(bucket.site, bucket.name));
        awaitReplication();
        scene.journal.note("check: replication is current");
        Observation observed = Observation.of(scene.model.buckets, false);
        scene.journal.note("check: read "
                + observed.buckets().keySet().stream().flatMap(observed::in).count() + " versions");
        decideDoubts(observed);
        for (Consumer<Observation> check : all) {
            check.accept(observed);
            scene.journal.requireNoFailure();
        }
        store.hosts.forEach(host -> scene.journal.noteWork(
                host.root.admin("GET", "/metrics").anonymous().send().text()));
        scene.journal.note("check: done");
    }

    void awaitReplication() {
        for (Bucket bucket : scene.model.buckets) {
            if (bucket.twin != null) {
                Waits.untilNone(Promise.REPLICAS.words, () -> {
                    JsonNode status =
                            bucket.site.list(bucket.route("replication")).getFirst();
                    return status.path("state").asString().equals("current") ? "" : status.toString();
                });
            }
        }
    }

    /** A request without an answer has had one of its possible effects. If none fits, the comparison with the state before it fails. */
    private void decideDoubts(Observation observed) {
        for (Key key : observed.keys()) {
            Change change = key.pending;
            if (change != null) {
                // Each site has its own chance to fit, so that a fault of replication is reported for the key that it
                // has spoiled.
                List<Map<Key, List<Version>>> fitting = fitting(change, observed, _ -> true);
                fitting = fitting.isEmpty()
                        ? fitting(
                                change,
                                observed,
                                one -> one.bucket
                                        == change.keys().stream().toList().getLast().bucket)
                        : fitting;
                scene.model.decide(
                        change,
                        fitting.isEmpty() ? change.stages().getFirst() : fitting.getFirst(),
                        fitting.size() < 2);
            }
            key.isReplicating = false;
        }
    }

    private static List<Map<Key, List<Version>>> fitting(Change change, Observation observed, Predicate<Key> counts) {
        return change.stages().stream()
                .filter(stage -> stage.entrySet().stream()
                        .allMatch(entry -> !counts.test(entry.getKey())
                                || Seen.match(observed.of(entry.getKey()), entry.getValue())))
                .toList();
    }

    /** Clients see the same objects after a step of an adoption as before it. */
    void afterMove(Bucket bucket) {
        versions(Observation.of(List.of(bucket), false));
        scene.journal.requireNoFailure();
    }

    /** The events, the search and the counts of a rollback are checked with those of the next round. */
    void afterRollback() {
        awaitReplication();
        Observation observed = Observation.of(
                scene.model.buckets.stream()
                        .filter(bucket -> bucket.is(Bucket.Trait.RECOVERABLE) || bucket.twin != null)
                        .toList(),
                false);
        decideDoubts(observed);
        versions(observed);
        // No quota stops a rollback.
        quotas.replaceAll((bucket, _) -> store.get(bucket.route("quota")));
        scene.journal.requireNoFailure();
    }

    private void views(Observation observed) {
        scene.views.checkAll();
    }

    private void versions(Observation observed) {
        observed.buckets()
                .forEach((bucket, keys) -> keys.keySet().stream()
                        .filter(name -> bucket.keys.stream().noneMatch(key -> key.name.equals(name)))
                        .forEach(name -> scene.report(Finding.of(
                                Promise.DELETIONS, bucket + " lists " + name + ", which no client has written"))));
        for (Key key : observed.keys()) {
            List<Seen> seen = observed.of(key);
            if (Seen.match(seen, key.versions) && seen.stream().allMatch(Seen::isReadable)) {
                for (int i = 0; i < seen.size() && key.bucket.is(VERSIONED); i++) {
                    scene.model.learn(key, i, seen.get(i)::complete);
                }
            } else {
                reportDifferences(key, seen);
            }
        }
    }

    private void reportDifferences(Key key, List<Seen> seen) {
        String both = "; the model has " + key.versions + ", and the site " + seen;
        List<Seen> left = new ArrayList<>(seen);
        List<Finding> findings = new ArrayList<>();
        for (Version version : key.versions) {
            Seen found = left.stream()
                    .filter(one -> one.isListingOf(version))
                    .findFirst()
                    .orElse(null);
            left.remove(found);
            if (found == null || !found.isReadable() || !found.matches(version)) {
                findings.add(Finding.of(
                        Promise.BYTES,
                        key,
                        "#" + version.serial() + (found == null ? " is missing" : " differs") + both));
            }
        }
        left.forEach(extra ->
                findings.add(Finding.of(Promise.DELETIONS, key, extra.listed().id() + " should not exist" + both)));
        if (findings.isEmpty()) {
            findings.add(Finding.of(Promise.BYTES, key, "the versions are out of order" + both));
        }
        findings.forEach(scene::report);
    }

    /** The comparison of the product may name only the versions that a client has deleted at one site. */
    private void replicas(Observation observed) {
        for (Bucket bucket : scene.model.buckets) {
            Bucket twin = bucket.twin;
            if (twin == null) {
                continue;
            }
            Set<String> shared =
                    observed.in(bucket).map(seen -> seen.listed().id()).collect(Collectors.toSet());
            shared.retainAll(observed.in(twin).map(seen -> seen.listed().id()).collect(Collectors.toSet()));
            for (JsonNode page : bucket.site.pages(bucket.route("replication/verify"), Map.of())) {
                page.path("findings")
                        .valueStream()
                        .filter(finding ->
                                shared.contains(finding.path("versionId").asString()))
                        .forEach(finding -> scene.report(Finding.of(Promise.REPLICAS, bucket + " has " + finding)));
            }
        }
    }

    private void events(Observation observed) {
        awaitEvents();
        Map<String, Map<String, String>> received = new HashMap<>();
        for (JsonNode record : scene.webhook.records()) {
            String path = "/" + record.at("/s3/bucket/name").asString() + "/"
                    + URLDecoder.decode(record.at("/s3/object/key").asString(), StandardCharsets.UTF_8);
            received.computeIfAbsent(path, _ -> new LinkedHashMap<>())
                    .putIfAbsent(record.at("/s3/object/sequencer").asString(), kind(record));
        }
        for (Key key : observed.keys()) {
            if (key.bucket.is(WATCHED)) {
                String expected = key.events.stream()
                        .map(event -> event.endsWith("?") ? "(" + event.replace("?", "") + ",)?" : event + ",")
                        .collect(Collectors.joining());
                String got = received.getOrDefault(key.path(), Map.of()).values().stream()
                        .map(event -> event + ",")
                        .collect(Collectors.joining());
                if (!got.matches(expected)) {
                    scene.report(
                            Finding.of(Promise.EVENTS, key, "the webhook has got " + got + " instead of " + expected));
                }
            }
        }
        scene.webhook.refuseNextEvent();
    }

    /** The webhook refuses one event in each round. That event must be waiting or set aside, and so arrive now. */
    void awaitEvents() {
        scene.webhook.refuseNone();
        for (Bucket bucket : watched()) {
            Waits.untilNone(
                    Promise.EVENTS.words,
                    () -> store.list(bucket.route("events")).stream()
                            .filter(target -> target.path("waiting").asLong(-1) != 0)
                            .map(JsonNode::toString)
                            .collect(Collectors.joining()));
        }
        Waits.untilNone("the events that were set aside are resent", () -> {
            JsonNode answer = store.admin("POST", "event-targets/hook/resend", Map.of());
            if (answer.path("delivered").asInt() > 0) {
                scene.journal.count("resend an event", true);
            }
            return store.list("event-targets/hook/set-aside").isEmpty() ? "" : answer.toString();
        });
    }

    private static String kind(JsonNode record) {
        String name = record.path("eventName").asString();
        if (name.contains("ObjectCreated")) {
            return "created " + record.at("/s3/object/size").asLong();
        }
        if (name.contains("ObjectRetention")) {
            return "retained";
        }
        return name.contains("ObjectTagging") ? "tagged" : name.contains("DeleteMarkerCreated") ? "marker" : "removed";
    }

    private void search(Observation observed) {
        for (Bucket bucket : watched()) {
            Waits.until(
                    "the search index is ready",
                    () -> store.get(bucket.route("search-index"))
                            .path("state")
                            .asString()
                            .equals("ready"));
            for (String tag : Client.TAGS.subList(1, Client.TAGS.size())) {
                List<String> expected = observed.byKey(bucket).entrySet().stream()
                        .filter(key -> key.getValue().getFirst().tag().equals(tag))
                        .map(Map.Entry::getKey)
                        .toList();
                RawResponse found = store.s3(
                        "GET", "/" + bucket.name + "?coffer-search&tag=" + Stored.encoded(Version.TAG + "=" + tag), "");
                if (!found.elements("Key").equals(expected)) {
                    scene.report(Finding.of(
                            Promise.SEARCH,
                            "%s has %s with the tag %s, but a search finds %s"
                                    .formatted(bucket, expected, tag, found.elements("Key"))));
                }
            }
        }
    }

    /** The counters are too high for a while after a split. */
    private void usage(Observation observed) {
        for (Bucket bucket : counted()) {
            long markers =
                    observed.in(bucket).filter(seen -> seen.listed().isMarker()).count();
            List<Long> expected = List.of(observed.in(bucket).count() - markers, markers, 0L);
            Waits.untilNone(Promise.USAGE.words, () -> {
                JsonNode usage = store.list("usage?prefix=" + bucket.name).getFirst();
                List<Long> counted = Stream.of("versions", "deleteMarkers", "uploads")
                        .map(field -> usage.path(field).asLong())
                        .toList();
                return counted.equals(expected)
                                && fits(bucket, usage.path("bytes").asLong(), observed.bytesIn(bucket))
                        ? ""
                        : usage + " instead of " + expected + " and " + observed.bytesIn(bucket) + " bytes";
            });
        }
    }

    /** A rollback's copy and its original count once, until a transition parts them. */
    private boolean fits(Bucket bucket, long counted, long listed) {
        return counted <= listed && counted >= listed - scene.rollbacks.sharedBytes(bucket);
    }

    /** The count is exact until the view of the empty bucket is deleted. Renames, appends and rollbacks take bytes over, so these have only a bound. */
    private void keptUsage(Observation observed) {
        for (Bucket bucket : counted().stream()
                .filter(one -> one.is(Bucket.Trait.RECOVERABLE))
                .toList()) {
            Moment oldest = bucket.moments.getFirst();
            boolean isExact = oldest.isCertain
                    && bucket.keys.stream().allMatch(key -> oldest.of(key).isEmpty());
            long bytes = Version.bytesOf(oldest.removed.stream());
            Waits.untilNone(Promise.USAGE.words, () -> {
                JsonNode window = store.get(bucket.route("window"));
                long more = window.path("keptVersions").asLong() - oldest.removed.size();
                boolean fits = isExact ? more == 0 && window.path("keptBytes").asLong() <= bytes : more >= 0;
                return fits ? "" : window + " after the removal of " + oldest.removed;
            });
        }
    }

    /** The records are sampled every ten seconds, so they are checked only after the last round. */
    void usageRecords() {
        for (Bucket bucket : counted()) {
            long bytes = Stored.list(store, bucket.name).stream()
                    .mapToLong(Stored::size)
                    .sum();
            Waits.untilNone(Promise.USAGE.words, () -> {
                List<JsonNode> rows = store.list("usage/report?by=bucket&from=1h&bucket=" + bucket.name);
                long recorded = rows.stream()
                        .mapToLong(row -> row.path("storedBytes").asLong()
                                - row.path("keptBytes").asLong())
                        .sum();
                return fits(bucket, recorded, bytes) ? "" : rows + " instead of " + bytes + " bytes";
            });
        }
    }

    private void quotas(Observation observed) {
        for (Bucket bucket : watched()) {
            JsonNode window;
            JsonNode quota;
            // The history may expire between the requests.
            do {
                window = store.get(bucket.route("window"));
                quota = store.get(bucket.route("quota"));
            } while (!window.path("keptVersions")
                    .equals(store.get(bucket.route("window")).path("keptVersions")));
            JsonNode before = quotas.put(bucket, quota);
            long used = quota.path("usedBytes").asLong();
            if (quota.has("bytes")
                    && !fits(bucket, used - window.path("keptBytes").asLong(), observed.bytesIn(bucket))) {
                scene.report(Finding.of(
                        Promise.QUOTAS,
                        bucket + " has " + observed.bytesIn(bucket) + " bytes, the window " + window + " and the quota "
                                + quota));
            }
            // Versions and uploads count as both objects and entries, and no upload has parts now.
            long markers =
                    observed.in(bucket).filter(seen -> seen.listed().isMarker()).count();
            if (quota.has("bytes")
                    && quota.path("usedEntries").asLong()
                                    - quota.path("usedObjects").asLong()
                            != markers + window.path("keptVersions").asLong()) {
                scene.report(Finding.of(
                        Promise.QUOTAS,
                        bucket + " has " + markers + " delete markers, the window " + window + " and the quota "
                                + quota));
            }
            // A limit may be set below the use, so it binds only if it has been the same for a whole round.
            if (quota.has("bytes")
                    && before != null
                    && before.path("bytes").equals(quota.path("bytes"))
                    && used - scene.rollbacks.sharedBytes(bucket)
                            > Math.max(
                                    quota.path("bytes").asLong(),
                                    before.path("usedBytes").asLong())) {
                scene.report(Finding.of(Promise.QUOTAS, bucket + " has grown from " + before + " to " + quota));
            }
        }
        Waits.untilNone(Promise.QUOTAS.words, () -> {
            JsonNode quota = store.get("accounts/root/quota");
            long used = store.list("usage").stream()
                    .mapToLong(bucket -> bucket.path("bytes").asLong()
                            + bucket.path("keptBytes").asLong())
                    .sum();
            return !quota.has("bytes") || quota.path("usedBytes").asLong() == used
                    ? ""
                    : quota + " instead of " + used + " bytes";
        });
    }

    /** No fault of a round loses an object, so a sweep that has counted one was wrong. */
    private void tiers(Observation observed) {
        store.list("tiers").stream()
                .filter(tier -> tier.path("unreadableObjects").asLong() > 0)
                .forEach(tier -> scene.report(Finding.of(Promise.TIERS, "nothing is lost, but the tier is " + tier)));
    }

    private void causes(Observation observed) {
        Causes.contradictions(store.get("health")).forEach(scene::report);
        Causes.unexplainedTime(store.get("requests").path("items")).ifPresent(scene::report);
    }

    /** Returns the versions whose bytes a remote tier has lost. */
    Set<Stored> verification(Observation observed) {
        Set<Stored> lostInTiers = new HashSet<>();
        Map<String, JsonNode> reported = new HashMap<>();
        List<JsonNode> pages = store.pages("verify", Map.of("readTiers", true));
        // A full read leaves out the objects of a remote archive. The check of their lengths must leave out none.
        if (pages.stream().anyMatch(Checks::skipsTiered)) {
            withoutAdoptions(observed).stream()
                    .flatMap(scope -> store.pages("verify", scope).stream())
                    .filter(Checks::skipsTiered)
                    .forEach(page -> scene.report(Finding.of(
                            Promise.VERIFY, "the remote works, but is not checked: " + page.path("counts"))));
        }
        for (JsonNode page : pages) {
            for (JsonNode object : page.path("objects")) {
                if (object.path("verdict").asString().equals("DEGRADED")) {
                    continue;
                }
                // A backup can have an open upload, whose parts are no version of its key.
                if ((object.path("removed").asString() + object.path("uploadId").asString()).isEmpty()) {
                    reported.put(Seen.nameInVerification(object), object);
                } else if (!scene.isRestored) {
                    scene.report(
                            Finding.of(Promise.VERIFY, "nothing is lost, but a kept version or part is " + object));
                }
            }
        }
        for (Bucket bucket : observed.buckets().keySet()) {
            observed.in(bucket).filter(_ -> bucket.site == store).forEach(seen -> {
                JsonNode verdict = reported.get(String.join(
                        "/", bucket.name, seen.listed().key(), seen.listed().id()));
                if (verdict != null
                        && verdict.at("/worstExtent/problem").asString().contains("has lost the remote object")) {
                    lostInTiers.add(seen.listed());
                }
                if (seen.isReadable() != (verdict == null)) {
                    scene.report(Finding.of(
                            Promise.VERIFY,
                            "%s/%s is %s, and its verdict is %s"
                                    .formatted(
                                            bucket, seen.listed().key(), seen, Objects.toString(verdict, "not LOST"))));
                }
            });
        }
        return lostInTiers;
    }

    /** The scopes of a verification that leave out the adopting buckets, whose uncopied versions count as not checked too. */
    private List<Map<String, String>> withoutAdoptions(Observation observed) {
        List<String> adopting = store.list("adoptions").stream()
                .map(adoption -> adoption.path("bucket").asString())
                .toList();
        return adopting.isEmpty()
                ? List.of(Map.of())
                : observed.buckets().keySet().stream()
                        .filter(bucket -> bucket.site == store && !adopting.contains(bucket.name))
                        .map(bucket -> Map.of("bucket", bucket.name))
                        .toList();
    }

    private static boolean skipsTiered(JsonNode page) {
        return page.at("/counts/tiered").asLong() > 0;
    }

    /** Waits until moves, conversions, drains, rewraps and repair have ended, and no new lock is overdue. */
    void backgroundWork() {
        Waits.untilNone(
                Promise.JOBS.words,
                () -> Stream.of(
                                Stream.of(store.get("tier-backlog"))
                                        .filter(backlog ->
                                                backlog.path("queuedKeys").asLong() > 0),
                                store.get("health")
                                        .path("alarms")
                                        .valueStream()
                                        .filter(alarm ->
                                                alarm.path("subject").asString().equals("new locks")),
                                unfinished("protection/conversions", "DONE")
                                        .filter(conversion -> !isHeldByLocks(conversion)),
                                unfinished("kms/rewraps", "done"),
                                unfinished("drains", "EMPTY"),
                                Stream.of(store.get("status"))
                                        .filter(status -> !status.path("redundancy")
                                                .asString()
                                                .equals("WHOLE")))
                        .flatMap(obstacles -> obstacles.map(JsonNode::toString))
                        .collect(Collectors.joining()));
        Waits.untilNone(Promise.CLASSES.words, () -> Flash.strays(store));
        scene.journal.note("check: the background work is done");
    }

    private boolean isHeldByLocks(JsonNode conversion) {
        return conversion.path("state").asString().equals("PARTIAL")
                && scene.model.bucketsAt(store).stream()
                        .anyMatch(bucket -> (bucket.is(Bucket.Trait.LOCKABLE) || bucket.is(Bucket.Trait.RECOVERABLE))
                                && bucket.name.equals(conversion.path("bucket").asString()));
    }

    private Stream<JsonNode> unfinished(String route, String lastState) {
        return store.list(route).stream()
                .filter(item -> !item.path("state").asString().equals(lastState));
    }

    private List<Bucket> watched() {
        return scene.model.buckets.stream().filter(bucket -> bucket.is(WATCHED)).toList();
    }

    private List<Bucket> counted() {
        return scene.model.bucketsAt(store).stream()
                .filter(bucket -> !scene.moves.isAdopting(bucket))
                .toList();
    }
}
