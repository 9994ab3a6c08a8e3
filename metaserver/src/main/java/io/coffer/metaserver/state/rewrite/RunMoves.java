package io.coffer.metaserver.state.rewrite;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.Forwards;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.content.TierRows;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Moves runs to other copies of their bytes, and keeps the references of extents exact. It serves one command, or one step of a restore. */
public final class RunMoves {
    private final Transaction tx;
    private final Stamp stamp;
    private final List<StoredRun> replaced = new ArrayList<>();
    private final List<StoredRun> rekeyed = new ArrayList<>();

    public RunMoves(Transaction tx, Stamp stamp) {
        this.tx = tx;
        this.stamp = stamp;
    }

    /** All stored bytes of the extent or inline row that a run lies in. */
    static DataRun stored(Reader reader, StoredRun run) {
        return switch (run) {
            case StoredRun.InExtent(ExtentSlice slice) ->
                new DataRun.ExtentRun(Forwards.resolve(reader, slice).stored());
            case StoredRun.InlineRow row -> {
                ByteBuffer bytes = reader.get(ContentRows.INLINE, Keys.number(row.id()));
                if (bytes == null) {
                    throw new InvariantViolation("inline row " + row.id() + " is missing");
                }
                yield new DataRun.InlineRun(bytes);
            }
        };
    }

    /** The row of a slice's extent; null unless a run lies in it. */
    public static @Nullable StoredExtent inUse(Reader reader, ExtentSlice slice) {
        StoredExtent extent = reader.get(ContentRows.EXTENTS, ContentRows.extent(slice.extent()));
        return extent == null || extent.references() == 0 ? null : extent;
    }

    /**
     * Returns the run that takes the place of another. The caller stores it.
     *
     * @param successor a copy of all stored bytes, in an extent that is in use or that the group does not know yet
     * @param bucket the bucket that repacks a new pack when it becomes mostly unused
     */
    public StoredRun move(StoredRun run, ExtentSlice successor, BucketId bucket) {
        replaced.add(run);
        return place(run, successor, bucket);
    }

    /** The same for a copy under another data key, whose seal the successor has. */
    StoredRun rekey(StoredRun run, ExtentSlice successor, BucketId bucket) {
        rekeyed.add(run);
        return place(run, successor, bucket).withSeal(successor.seal());
    }

    private StoredRun place(StoredRun run, ExtentSlice successor, BucketId bucket) {
        if (inUse(tx, successor) != null) {
            ContentRules.reference(tx, successor);
        } else {
            StoredExtent unused = new StoredExtent(
                    successor.volume(),
                    successor.lengthOnDisks(),
                    0,
                    0,
                    successor.packing() == null ? null : bucket,
                    0);
            tx.put(ContentRows.EXTENTS, ContentRows.extent(successor.extent()), unused.plusRun(successor, 1));
            TierRows.countExtent(tx, unused, 1, 0);
        }
        return new StoredRun.InExtent(
                switch (run) {
                    case StoredRun.InExtent(ExtentSlice slice) -> slice.movedTo(successor);
                    case StoredRun.InlineRow row ->
                        new ExtentSlice(
                                        successor.extent(),
                                        successor.volume(),
                                        successor.owner(),
                                        row.rowSize(),
                                        row.offset(),
                                        row.size(),
                                        row.seal())
                                .movedTo(successor);
                });
    }

    /** Notes a run that the caller has replaced by one with its own copy of the bytes. */
    void release(StoredRun run) {
        replaced.add(run);
    }

    /** Queues the release of the former places, and returns the number of runs that have moved. */
    public int finish() {
        if (!replaced.isEmpty()) {
            ContentRules.retireReplaced(tx, stamp, new Content.Runs(replaced));
        }
        if (!rekeyed.isEmpty()) {
            ContentRules.retireRekeyed(tx, stamp, new Content.Runs(rekeyed));
        }
        return replaced.size() + rekeyed.size();
    }
}
