package io.coffer.metaserver.state.content;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.TierMessages;
import java.util.Objects;

/**
 * The local copies of remote extents that restores have fetched. Reads use a copy, but no run ever names one, so its end cannot lose anything.
 *
 * <p>Invariants: a copy exists only while its remote extent is in use. Its row holds the one reference of its extent.
 */
public final class RestoredCopies {

    public static final Table<TierCommand.KeepCopy> COPIES = Table.ofMessages(
            Family.RECLAIM,
            TierMessages.KeepCopy.parser(),
            TierCommand.KeepCopy::toMessage,
            TierCommand.KeepCopy::fromMessage);

    private static final byte PART = 25;

    private RestoredCopies() {}

    /** The place from which a run is best read. */
    public static DataRun resolve(Reader reader, DataRun run) {
        if (run instanceof DataRun.ExtentRun(ExtentSlice slice)
                && slice.volume().isTier()) {
            TierCommand.KeepCopy kept = reader.get(COPIES, row(slice.extent()));
            return kept == null ? run : new DataRun.ExtentRun(slice.movedTo(copyOf(kept)));
        }
        return run;
    }

    /** Returns false if the remote extent has no copy. */
    public static boolean prolong(Transaction tx, ExtentId remote, long expiresMillis) {
        TierCommand.KeepCopy kept = tx.get(COPIES, row(remote));
        if (kept != null && kept.expiresMillis() < expiresMillis) {
            tx.put(COPIES, row(remote), new TierCommand.KeepCopy(remote, kept.copy(), expiresMillis));
        }
        return kept != null;
    }

    /** Stores the first copy of a remote extent. */
    public static void add(Transaction tx, TierCommand.KeepCopy kept) {
        ExtentSlice copy = copyOf(kept);
        tx.put(
                ContentRows.EXTENTS,
                ContentRows.extent(copy.extent()),
                new StoredExtent(copy.volume(), copy.extentLength(), 1, 0));
        tx.put(COPIES, row(kept.remote()), kept);
        ReclaimQueue.add(tx, new ReleaseTask.RestoredCopy(kept.remote()), kept.expiresMillis());
    }

    /** Drops a copy if it is that extent. Returns its expiry then, and otherwise 0. */
    public static long dropLost(Transaction tx, ExtentId remote, ExtentId lost, long nowMillis) {
        TierCommand.KeepCopy kept = tx.get(COPIES, row(remote));
        if (kept == null || !copyOf(kept).extent().equals(lost)) {
            return 0;
        }
        drop(tx, remote, nowMillis);
        return kept.expiresMillis();
    }

    /** Drops a copy, or waits again if it was prolonged. */
    public static void expire(Transaction tx, ExtentId remote, long nowMillis) {
        TierCommand.KeepCopy kept = tx.get(COPIES, row(remote));
        if (kept != null && kept.expiresMillis() > nowMillis) {
            ReclaimQueue.add(tx, new ReleaseTask.RestoredCopy(remote), kept.expiresMillis());
        } else {
            drop(tx, remote, nowMillis);
        }
    }

    /** Needs no grace, because a download that misses the copy continues from the tier. */
    public static void drop(Transaction tx, ExtentId remote, long nowMillis) {
        TierCommand.KeepCopy kept = tx.get(COPIES, row(remote));
        if (kept != null) {
            ExtentSlice copy = copyOf(kept);
            tx.delete(COPIES, row(remote));
            ReclaimQueue.add(
                    tx,
                    copy.owner(),
                    copy.extent(),
                    new StoredExtent(copy.volume(), copy.extentLength(), 0, 0).asReplaced(tx),
                    nowMillis);
        }
    }

    /** For metadata from a backup, whose copies may have been deleted since. */
    public static void dropAll(Transaction tx, long nowMillis) {
        tx.all(COPIES, rows()).forEach(kept -> drop(tx, kept.remote(), nowMillis));
    }

    /** The prefix of all rows of {@link #COPIES}. */
    public static byte[] rows() {
        return TierRows.row(PART);
    }

    /** Whether a copy was made before a time, and has the bytes of its remote extent as they are. */
    public static boolean mayBePlaintext(Reader reader, TierCommand.KeepCopy kept, long beforeMillis) {
        ExtentSlice copy = copyOf(kept);
        return copy.extent().birthMillis() < beforeMillis
                && copy.extentLength()
                        == Objects.requireNonNull(reader.get(ContentRows.EXTENTS, ContentRows.extent(kept.remote())))
                                .length();
    }

    private static ExtentSlice copyOf(TierCommand.KeepCopy kept) {
        return Objects.requireNonNull(kept.copy());
    }

    private static byte[] row(ExtentId remote) {
        return TierRows.row(PART, remote.high(), remote.low());
    }
}
