package io.coffer.it.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The effect of one request on the keys of the model. A request that fails may have had all of it, none, or any stage between. */
final class Change {
    /** The first stage is the state before the request, and the last one that after its success. */
    private final List<Map<Key, List<Version>>> stages = new ArrayList<>();

    private final Map<Key, List<Version>> before = new LinkedHashMap<>();
    private Map<Key, List<Version>> after = new LinkedHashMap<>();

    Change() {
        stages.add(before);
        stages.add(after);
    }

    /** A new version or marker, which replaces the old one in a bucket without versioning. */
    Change add(Key key, Version version) {
        key.written.add(version.serial());
        boolean keeps = key.bucket.is(Bucket.Trait.VERSIONED);
        return replicated(
                key,
                old -> keeps ? Stream.concat(Stream.of(version), old.stream()).toList() : List.of(version));
    }

    /** A deletion without a version id. */
    Change delete(Key key) {
        return key.bucket.is(Bucket.Trait.VERSIONED) ? add(key, Version.marker()) : set(key, _ -> List.of());
    }

    /** A deletion by id, which stays at its site. */
    Change remove(Key key, Version version) {
        return set(
                key,
                old -> old.stream()
                        .filter(one -> one.serial() != version.serial())
                        .toList());
    }

    /** The return of a deleted version by a rollback. Only the site at which it was written sends it again. */
    Change bringBack(Key key, Version version) {
        UnaryOperator<List<Version>> insertion = old -> version.in(old).isPresent()
                ? old
                : Stream.concat(Stream.of(version), old.stream())
                        .sorted(Comparator.comparingLong(Version::serial).reversed())
                        .toList();
        return key.written.contains(version.serial()) ? replicated(key, insertion) : set(key, insertion);
    }

    /** A change of tags or of a lock. It creates no version at a site that lacks it. */
    Change amend(Key key, Version version, UnaryOperator<Version> how) {
        return replicated(
                key,
                old -> old.stream()
                        .map(one -> one.serial() == version.serial() ? how.apply(one) : one)
                        .toList());
    }

    /** Ends a stage at which the request may stop. */
    Change then() {
        after = new LinkedHashMap<>(after);
        stages.add(after);
        return this;
    }

    private Change replicated(Key key, UnaryOperator<List<Version>> how) {
        key.twin().ifPresent(twin -> {
            key.isReplicating = true;
            twin.isReplicating = true;
            set(twin, how);
        });
        return set(key, how);
    }

    private Change set(Key key, UnaryOperator<List<Version>> how) {
        stages.forEach(stage -> stage.putIfAbsent(key, key.versions));
        after.compute(key, (_, old) -> how.apply(Objects.requireNonNull(old)));
        return this;
    }

    Set<Key> keys() {
        return before.keySet();
    }

    List<Map<Key, List<Version>>> stages() {
        return stages;
    }
}
