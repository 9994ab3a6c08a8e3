package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RewriteMessages;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rows that track exposed runs, whose data keys an intruder may know. A group has them once it was asked to encrypt such runs again. The
 * walks are those of {@link PlaintextRows}. See {@code docs/internals/formats/rewritten-data.md}.
 *
 * <p>Invariants: an exposed run lies ahead of a queued walk, unless it is in a remote tier and counted. {@link Summary#finishedMillis} is set
 * exactly while no walk is queued.
 */
public final class ExposedRows {
    private static final Table<Summary> SUMMARY =
            Table.ofRecords(Family.META, Summary.class, RewriteMessages.ExposedRow.getDefaultInstance());

    /** The remote extents that {@link Summary#tierBytes} counts. */
    private static final Table<Boolean> REMOTE = new Table<>(Family.RECLAIM, ScalarRows.PRESENT);

    private static final byte[] SUMMARY_ROW = Keys.utf8("exposed");
    private static final byte REMOTE_PART = 0x52;

    /** The components are those of {@link ReencryptionProgress}. */
    public record Summary(long renewalMillis, long finishedMillis, long tierBytes) {}

    private ExposedRows() {}

    /** The caller queues the walks. */
    public static void begin(Transaction tx, Stamp stamp, long renewalMillis) {
        Summary before = summary(tx);
        long finished = PlaintextRows.hasWalks(tx) ? 0 : stamp.dateMillis();
        tx.put(SUMMARY, SUMMARY_ROW, new Summary(renewalMillis, finished, before == null ? 0 : before.tierBytes()));
    }

    public static @Nullable Summary summary(Reader reader) {
        return reader.get(SUMMARY, SUMMARY_ROW);
    }

    public static boolean isTracked(Reader reader) {
        return summary(reader) != null;
    }

    /** The renewal that the group works for; 0 if there is none. */
    public static long renewalMillis(Reader reader) {
        Summary summary = summary(reader);
        return summary == null ? 0 : summary.renewalMillis();
    }

    static boolean isRunning(Reader reader) {
        Summary summary = summary(reader);
        return summary != null && summary.finishedMillis() == 0;
    }

    /** @param millis 0 if a walk was queued */
    static void setFinished(Transaction tx, long millis) {
        Summary before = summary(tx);
        if (before != null && before.finishedMillis() != millis) {
            tx.put(SUMMARY, SUMMARY_ROW, new Summary(before.renewalMillis(), millis, before.tierBytes()));
        }
    }

    /** Whether the data key of a seal is older than the renewal. The caller knows that the group is {@linkplain #isTracked tracked}. */
    public static boolean isExposed(Reader reader, Seal seal) {
        Seal.Wrapper wrapper = seal.wrapper();
        return wrapper == null
                ? seal.isDerived()
                : seal.hasExposedKey()
                        || wrapper.version()
                                < SealFences.fence(reader, wrapper.key()).exposedBelow();
    }

    /** The exposed runs of some content; none unless the group is tracked. */
    public static List<StoredRun> exposed(Reader reader, Content content) {
        return isTracked(reader) ? PlaintextRows.runs(reader, content, seal -> isExposed(reader, seal)) : List.of();
    }

    /** Queues a key that gets exposed bytes from outside the group, as by a copy from another group or an upload that began before the renewal. */
    public static void noteWrite(Transaction tx, Stamp stamp, BucketId bucket, String key, Payload payload) {
        boolean isExposed = isTracked(tx)
                && switch (payload) {
                    case Payload.Inline inline -> isExposed(tx, inline.seal());
                    case Payload.Extents(List<ExtentSlice> slices) ->
                        slices.stream().anyMatch(slice -> isExposed(tx, slice.seal()));
                    case Payload.Shared _, Payload.Assembled _ -> false;
                };
        if (isExposed) {
            PlaintextRows.enqueue(tx, stamp, bucket, key);
        }
    }

    /** Queues the key of content in a row that the walks may have passed. Without a walk, no row has content that needs one. */
    public static void noteContent(Transaction tx, Stamp stamp, BucketId bucket, String key, Content content) {
        if (isRunning(tx) && !exposed(tx, content).isEmpty()) {
            PlaintextRows.enqueue(tx, stamp, bucket, key);
        }
    }

    /** Counts a remote extent with an exposed run, once. */
    public static void noteRemote(Transaction tx, ExtentSlice slice) {
        if (tx.get(REMOTE, remote(slice.extent())) == null) {
            tx.put(REMOTE, remote(slice.extent()), true);
            countRemote(tx, slice.extentLength());
        }
    }

    /** Notes that the last run has left a remote extent. */
    public static void releaseRemote(Transaction tx, ExtentId extent, StoredExtent stored) {
        if (tx.get(REMOTE, remote(extent)) != null) {
            tx.delete(REMOTE, remote(extent));
            countRemote(tx, -stored.length());
        }
    }

    private static void countRemote(Transaction tx, long bytes) {
        Summary before = Objects.requireNonNull(summary(tx));
        tx.put(
                SUMMARY,
                SUMMARY_ROW,
                new Summary(before.renewalMillis(), before.finishedMillis(), before.tierBytes() + bytes));
    }

    private static byte[] remote(ExtentId extent) {
        return TierRows.row(REMOTE_PART, extent.high(), extent.low());
    }
}
