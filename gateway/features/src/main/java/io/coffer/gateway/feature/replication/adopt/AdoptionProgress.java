package io.coffer.gateway.feature.replication.adopt;

import io.coffer.gateway.feature.replication.transfer.SetAside;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The passes of an adoption. A pass lists the old bucket and learns its versions, and then walks the new bucket and copies the absent bytes. It is
 * stored as JSON.
 *
 * @param current null between two passes
 * @param last the last complete pass; null before the first has ended
 * @param listed whether the whole old bucket was listed at least once
 */
public record AdoptionProgress(
        @Nullable Pass current, @Nullable Pass last, boolean listed) {
    static final AdoptionProgress NONE = new AdoptionProgress(null, null, false);

    /**
     * @param askedMillis that of the {@link Adoption} at its start
     * @param copying whether it has listed the old bucket
     * @param key the last key that is done; while it copies, {@code version} is the last sequence of that key
     * @param millis the time of its start, or of its end once it is complete
     */
    public record Pass(
            long askedMillis, boolean copying, String key, long version, Counts counts, SetAside failed, long millis) {
        /** Whether every version of the old bucket is here with its bytes, unless a client has deleted or replaced it here. */
        public boolean provesAll() {
            return failed.equals(SetAside.NONE);
        }

        Pass at(boolean nowCopying, String nextKey, long nextVersion) {
            return new Pass(askedMillis, nowCopying, nextKey, nextVersion, counts, failed, millis);
        }

        Pass plus(Counts more) {
            return new Pass(askedMillis, copying, key, version, counts.plus(more), failed, millis);
        }

        Pass plus(SetAside.Failure failure) {
            return new Pass(
                    askedMillis, copying, key, version, counts, failed.plus(failure, failure.sinceMillis()), millis);
        }

        Pass endedAt(long endMillis) {
            return new Pass(askedMillis, copying, "", 0, counts, failed, endMillis);
        }
    }

    /**
     * @param versions those of the old bucket that the new one has, with delete markers
     * @param superseded those that clients have deleted or replaced here, and the copies that were written back
     */
    public record Counts(long versions, long bytes, long superseded, long copiedVersions, long copiedBytes) {
        public static final Counts NONE = new Counts(0, 0, 0, 0, 0);

        Counts plus(Counts more) {
            return new Counts(
                    versions + more.versions,
                    bytes + more.bytes,
                    superseded + more.superseded,
                    copiedVersions + more.copiedVersions,
                    copiedBytes + more.copiedBytes);
        }
    }

    /** Whether the newest pass that has listed the whole old bucket has had no failure so far. */
    boolean hasLearnedAll() {
        Pass newest = current != null && current.copying() ? current : last;
        return newest != null && newest.provesAll();
    }

    static AdoptionProgress decode(ByteBuffer stored) {
        return stored.hasRemaining() ? Adoption.decode(stored, AdoptionProgress.class) : NONE;
    }
}
