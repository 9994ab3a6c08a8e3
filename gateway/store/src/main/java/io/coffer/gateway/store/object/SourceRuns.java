package io.coffer.gateway.store.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.List;

/**
 * Locates the bytes of a version that was found earlier, even if it has been replaced or deleted since. Every call is refused with SOURCE_CHANGED
 * once its bytes are gone. Thread-safe; blocks.
 *
 * <p>Each run costs a reader a separate access, and sharing passes all runs on. So bytes that lie in too many runs for their length are
 * <em>scattered</em>, and are rewritten instead of shared. An append adds one run, so these rewrites cost about {@link #BYTES_PER_RUN} for each append.
 */
record SourceRuns(MetadataService metadata) {
    /** The number of runs that bytes of any length may have. */
    private static final int FREE_RUNS = 128;

    /** The number of bytes that allow one further run. */
    private static final int BYTES_PER_RUN = 128 << 10;

    /** Stays below the 10,000 runs that the metadata accept in one part, and the 10,000 pieces of an object. */
    private static final int MAX_RUNS = 8192;

    /** Whether bytes of this length are scattered if they lie in so many runs or pieces. Bytes that are too long for one write never are. */
    static boolean isScattered(long length, int runs) {
        return length <= ObjectLimits.MAX_PUT_BYTES && runs > Math.min(MAX_RUNS, FREE_RUNS + length / BYTES_PER_RUN);
    }

    /** Whether the bytes that {@code found} selects are scattered. It asks for further runs only if the answer depends on them. */
    boolean isScattered(Bucket bucket, ObjectReply found) throws RefusedException, RequestException {
        long length = found.length();
        int count = found.runs().size();
        for (long done = length(found.runs());
                done < length && length <= ObjectLimits.MAX_PUT_BYTES && !isScattered(length, count); ) {
            List<DataRun> more = find(bucket, found.version(), found.offset() + done, length - done)
                    .runs();
            count += more.size();
            done += length(more);
        }
        return isScattered(length, count);
    }

    /** A range of a version with its first runs, as many as one answer holds. */
    ObjectReply find(Bucket bucket, ObjectVersion version, long offset, long length)
            throws RefusedException, RequestException {
        if (length == 0) {
            return new ObjectReply(version, offset, 0, List.of());
        }
        String key = version.key();
        List<DataRun> runs;
        try {
            runs = metadata.query(
                            bucket,
                            key,
                            partition -> new ObjectQuery.ReadRuns(partition, key, version.version(), offset, length))
                    .runs();
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.NO_SUCH_KEY ? new RefusedException(Refusal.SOURCE_CHANGED) : e;
        }
        if (runs.isEmpty()) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
        return new ObjectReply(version, offset, length, runs);
    }

    /** All runs of a range of a version. */
    List<DataRun> all(Bucket bucket, ObjectVersion version, long offset, long length)
            throws RefusedException, RequestException {
        List<DataRun> runs = new ArrayList<>();
        for (long done = 0; done < length; ) {
            List<DataRun> more =
                    find(bucket, version, offset + done, length - done).runs();
            runs.addAll(more);
            done += length(more);
        }
        return runs;
    }

    private static long length(List<DataRun> runs) {
        return runs.stream().mapToLong(DataRun::length).sum();
    }
}
