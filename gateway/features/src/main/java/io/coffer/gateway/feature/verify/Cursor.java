package io.coffer.gateway.feature.verify;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where a verification goes on. The caller keeps it between pages, so any gateway can serve the next one.
 *
 * @param run a random number that tells this verification from others
 */
public record Cursor(
        long run,
        VerifyScope scope,
        @Nullable InBucket inBucket,
        @Nullable OnDisk onDisk) {
    public Cursor {
        Objects.requireNonNull(scope);
        if ((inBucket == null) == (onDisk == null)) {
            throw new IllegalArgumentException("either in a bucket or on a disk");
        }
    }

    /**
     * A place in a bucket. Its versions come first, then the parts of its uploads, then its kept versions.
     *
     * @param uploads whether the versions are done
     * @param last the last subject that was begun; null before the first
     * @param unfinished how far that subject is; null if it has its verdict
     */
    public record InBucket(
            String name,
            boolean uploads,
            @Nullable Subject last,
            @Nullable Unfinished unfinished) {
        public InBucket {
            Objects.requireNonNull(name);
        }

        static InBucket start(String name) {
            return new InBucket(name, false, null, null);
        }

        InBucket at(Subject subject, @Nullable Unfinished progress) {
            return new InBucket(name, uploads, subject, progress);
        }
    }

    /**
     * A subject whose bytes before {@code offset} have been checked, with what was found in them.
     *
     * @param tiered true if some of them are in a remote tier that could not be checked, and otherwise null
     */
    public record Unfinished(
            long offset,
            @Nullable Damage damage,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean tiered) {
        static final Unfinished START = new Unfinished(0, null, null);
    }

    /** A place in the list of a disk's chunks: behind an extent, or at the beginning. */
    public record OnDisk(DiskId disk, @Nullable ExtentId after) {
        public OnDisk {
            Objects.requireNonNull(disk.value());
        }
    }
}
