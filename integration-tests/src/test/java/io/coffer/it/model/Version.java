package io.coffer.it.model;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A version or a delete marker, as a client was told it.
 *
 * @param serial rises with each version of a run, and is the same for a replica
 * @param id null until an answer or a listing has named it, and in a bucket without versioning
 * @param content null for a delete marker
 * @param tag the value of its only tag; empty without one
 */
record Version(
        long serial, @Nullable String id, @Nullable Content content, Encryption encryption, String tag, Lock lock) {
    static final String TAG = "colour";
    private static final AtomicLong SERIALS = new AtomicLong();

    private static long nextSerial() {
        return SERIALS.incrementAndGet();
    }

    static Version of(Content content, Encryption encryption, String tag, Lock lock) {
        return new Version(nextSerial(), null, content, encryption, tag, lock);
    }

    static Version marker() {
        return new Version(nextSerial(), null, null, Encryption.DEFAULT, "", Lock.NONE);
    }

    static long bytesOf(Stream<Version> versions) {
        return versions.filter(version -> !version.isMarker())
                .mapToLong(version -> version.body().length())
                .sum();
    }

    boolean isMarker() {
        return content == null;
    }

    Content body() {
        return Objects.requireNonNull(content);
    }

    /** The same version among others, where it may have other attributes. */
    Optional<Version> in(List<Version> others) {
        return others.stream().filter(other -> other.serial == serial).findFirst();
    }

    Version withId(@Nullable String known) {
        return new Version(serial, known, content, encryption, tag, lock);
    }

    Version withTag(String changed) {
        return new Version(serial, id, content, encryption, changed, lock);
    }

    Version withLock(Lock changed) {
        return new Version(serial, id, content, encryption, tag, changed);
    }

    @Override
    public String toString() {
        String name = "#" + serial + (id == null ? "" : " " + id);
        return content == null
                ? name + " marker"
                : "%s of %d bytes %s '%s'%s".formatted(name, content.length(), encryption, tag, lock);
    }
}
