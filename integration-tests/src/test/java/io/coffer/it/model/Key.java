package io.coffer.it.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A key of the model. Only one client uses it, so the order of its changes is known. The checks use it while no client runs. */
final class Key {
    final Bucket bucket;
    final String name;
    final int client;

    /** The versions, newest first. Only {@link Model} sets them. */
    volatile List<Version> versions = List.of();

    /** The change that is under way, or whose outcome the client was not told. The key rests until a check has decided it. */
    volatile @Nullable Change pending;

    /** Whether a change since the last check may not have reached the other site yet. */
    boolean isReplicating;

    /** The kinds of event that its changes must have caused, oldest first. An optional one ends with a question mark. */
    final List<String> events = new ArrayList<>();

    /** The serials of the versions that were written here, and are thus no replicas. */
    final Set<Long> written = new HashSet<>();

    /** The serials of the versions that were deleted after the backup and that the other site's rollback has replicated again, with new chunks. */
    final Set<Long> resent = new HashSet<>();

    /** The contents to which a client has appended here. */
    final Set<Content> extended = new HashSet<>();

    Key(Bucket bucket, String name, int client) {
        this.bucket = bucket;
        this.name = name;
        this.client = client;
    }

    String path() {
        return "/" + bucket.name + "/" + name;
    }

    /** The same key at the other site. */
    Optional<Key> twin() {
        return Optional.ofNullable(bucket.twin).map(other -> other.keys.get(bucket.keys.indexOf(this)));
    }

    /** The version that a plain GET returns. */
    Optional<Version> current() {
        return versions.stream().findFirst().filter(version -> !version.isMarker());
    }

    @Override
    public String toString() {
        return bucket + "/" + name;
    }
}
