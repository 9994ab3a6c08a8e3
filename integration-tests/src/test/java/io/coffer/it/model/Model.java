package io.coffer.it.model;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The buckets and versions that clients were told of, and their possible states in the newest backup. Thread-safe. */
final class Model {
    static final int CLIENTS = 3;

    final List<Bucket> buckets = new CopyOnWriteArrayList<>();
    private @Nullable Map<Key, Set<List<Version>>> recording;
    private @Nullable Backup backup;
    private String reasonToRelease = "";
    private boolean wasShortOfSpace;

    /**
     * A complete backup.
     *
     * @param states for each key, the states that it may have had while the backup ran
     */
    record Backup(String id, Path location, Instant time, Map<Key, Set<List<Version>>> states) {}

    /** Adds a bucket, in which each client has a folder with some keys. */
    Bucket add(Bucket bucket, int keysOfClient) {
        for (int client = 0; client < CLIENTS; client++) {
            for (int i = 0; i < keysOfClient; i++) {
                bucket.keys.add(new Key(bucket, "c" + client + "/k" + i, client));
            }
        }
        buckets.add(bucket);
        return bucket;
    }

    List<Bucket> bucketsAt(Site site) {
        return buckets.stream().filter(bucket -> bucket.site == site).toList();
    }

    List<Bucket> recoverable() {
        return buckets.stream()
                .filter(bucket -> bucket.is(Bucket.Trait.RECOVERABLE))
                .toList();
    }

    /** All keys but the abandoned ones. */
    Stream<Key> keys() {
        return buckets.stream().flatMap(bucket -> bucket.keys.stream());
    }

    /** The bytes of a bucket's versions, and of those that its views need. */
    synchronized long bytesOf(Bucket bucket) {
        return Version.bytesOf(Stream.concat(
                bucket.keys.stream().flatMap(key -> key.versions.stream()),
                bucket.moments.stream().limit(1).flatMap(moment -> moment.removed.stream())));
    }

    /** Notes a change before its request is sent. */
    synchronized void begin(Change change) {
        change.keys().forEach(key -> key.pending = change);
        record(change);
    }

    synchronized void succeeded(Change change) {
        decide(change, change.stages().getLast(), true);
    }

    synchronized void refused(Change change) {
        decide(change, change.stages().getFirst(), true);
    }

    /** @param isCertain false if other stages look the same from outside, as after a copy of an object onto itself */
    synchronized void decide(Change change, Map<Key, List<Version>> stage, boolean isCertain) {
        for (Key key : change.keys()) {
            List<Version> decided = Objects.requireNonNull(stage.get(key));
            event(
                            key.versions,
                            isCertain
                                    ? decided
                                    : Objects.requireNonNull(
                                            change.stages().getLast().get(key)))
                    .ifPresent(event -> key.events.add(isCertain ? event : event + "?"));
            for (Moment moment : key.bucket.moments) {
                moment.follow(key, decided);
                moment.isCertain &= isCertain;
            }
            key.versions = decided;
            key.pending = null;
        }
    }

    private static Optional<String> event(List<Version> before, List<Version> after) {
        Map<Long, Version> old = before.stream().collect(Collectors.toMap(Version::serial, version -> version));
        for (Version version : after) {
            if (!old.containsKey(version.serial())) {
                return Optional.of(
                        version.isMarker()
                                ? "marker"
                                : "created " + version.body().length());
            }
        }
        if (after.size() < before.size()) {
            return Optional.of("removed");
        }
        boolean isTagged = after.stream()
                .anyMatch(version -> !version.tag()
                        .equals(Objects.requireNonNull(old.get(version.serial()))
                                .tag()));
        boolean isRetained = after.stream()
                .anyMatch(version -> !version.lock()
                        .withLegalHold(false)
                        .equals(Objects.requireNonNull(old.get(version.serial()))
                                .lock()
                                .withLegalHold(false)));
        return isTagged ? Optional.of("tagged") : isRetained ? Optional.of("retained") : Optional.empty();
    }

    /** Completes a version, counted from the newest, with details that an answer has shown. */
    synchronized void learn(Key key, int index, UnaryOperator<Version> completion) {
        List<Version> known = new ArrayList<>(key.versions);
        known.set(index, completion.apply(known.get(index)));
        key.versions = List.copyOf(known);
    }

    /** Forgets everything after all objects were deleted. */
    synchronized void clear() {
        for (Bucket bucket : buckets) {
            bucket.keys.replaceAll(key -> new Key(bucket, key.name, key.client));
            bucket.moments.clear();
        }
        backup = null;
    }

    /** Call it before a backup is ordered. */
    synchronized void beginBackup() {
        Map<Key, Set<List<Version>>> states = new HashMap<>();
        recording = states;
        keys().forEach(key -> states.put(key, new HashSet<>(Set.of(key.versions))));
        keys().map(key -> key.pending).filter(Objects::nonNull).forEach(this::record);
    }

    private void record(Change change) {
        Map<Key, Set<List<Version>>> states = recording;
        if (states != null) {
            change.stages()
                    .forEach(stage -> stage.forEach((key, versions) ->
                            states.computeIfAbsent(key, _ -> new HashSet<>()).add(versions)));
        }
    }

    /** @param id null if the backup has failed, or its outcome is unknown */
    synchronized void endBackup(@Nullable String id, Path location, Instant now) {
        if (id != null) {
            backup = new Backup(id, location, now, Objects.requireNonNull(recording));
            reasonToRelease = "";
            wasShortOfSpace = false;
            keys().forEach(key -> key.resent.clear());
        } else {
            allowRelease("a later backup may be complete");
        }
        recording = null;
    }

    /** Notes an event after which the store need no longer keep deleted data for the backup. */
    synchronized void allowRelease(String reason) {
        reasonToRelease = reasonToRelease.isEmpty() ? reason : reasonToRelease;
    }

    /** Notes a shortage, which costs deleted data on the disks, but none in remote tiers. */
    synchronized void noteShortage() {
        wasShortOfSpace = true;
    }

    /** Empty if the backup must still have the versions that were deleted after it, in a remote tier or on the disks. */
    synchronized String reasonToRelease(boolean isInTier) {
        return reasonToRelease.isEmpty() && wasShortOfSpace && !isInTier ? "space was short" : reasonToRelease;
    }

    synchronized Optional<Backup> backup() {
        return Optional.ofNullable(backup);
    }
}
