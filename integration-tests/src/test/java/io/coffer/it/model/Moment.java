package io.coffer.it.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The versions that a bucket with a recovery window had while no client ran. Only {@link Model} changes it. */
final class Moment {
    final Bucket bucket;
    final Instant time;

    /** The name of the view that shows it. */
    final String view;

    /** The versions that the bucket has lost since, which its window must keep. */
    final List<Version> removed = new ArrayList<>();

    /** False once a request without an answer may have replaced a version by an equal one, whose later tags the view would not show. */
    boolean isCertain = true;

    private final Map<Key, List<Version>> versions = new HashMap<>();

    Moment(Bucket bucket, Instant time, String view) {
        this.bucket = bucket;
        this.time = time;
        this.view = view;
        bucket.keys.forEach(key -> versions.put(key, key.versions));
    }

    List<Version> of(Key key) {
        return Objects.requireNonNull(versions.get(key));
    }

    /** Tags and locks are not historical: they follow a version until it is removed. Call it before the key has its new versions. */
    void follow(Key key, List<Version> next) {
        key.versions.stream().filter(version -> version.in(next).isEmpty()).forEach(removed::add);
        versions.put(
                key,
                of(key).stream()
                        .map(version -> version.in(removed).isPresent()
                                ? version
                                : version.in(next).orElseThrow())
                        .toList());
    }

    @Override
    public String toString() {
        return bucket + " at " + time;
    }
}
