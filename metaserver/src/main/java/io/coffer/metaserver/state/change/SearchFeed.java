package io.coffer.metaserver.state.change;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A bucket's change log as its search index sees it. That consumer runs within the rules, so its rows and its cursor change together. */
public final class SearchFeed {
    private final Reader rows;
    private final BucketId bucket;
    private final BucketLog log;
    private final ChangeCursor cursor;

    private SearchFeed(Reader rows, BucketId bucket, BucketLog log, ChangeCursor cursor) {
        this.rows = rows;
        this.bucket = bucket;
        this.log = log;
        this.cursor = cursor;
    }

    /** Null if the group has no rows of an index for the bucket, and is to make none. */
    public static @Nullable SearchFeed of(Reader rows, BucketId bucket) {
        BucketLog log = new BucketLog(rows, bucket);
        ChangeCursor cursor = log.cursors().get(Subscription.SEARCH);
        return cursor == null ? null : new SearchFeed(rows, bucket, log, cursor);
    }

    /** Empty once the subscription has ended. */
    public ByteBuffer definition() {
        return log.definitionAfter(Subscription.SEARCH, log.last()).definition();
    }

    /** Empty before the first {@link #advance}. */
    public ByteBuffer progress() {
        return Objects.requireNonNullElse(rows.get(ChangeRows.DEFINITIONS, progressRow()), ByteBuffer.allocate(0));
    }

    public boolean hasLostEntries() {
        return cursor.position() < log.trimmed();
    }

    /** The last entry that the index has followed. */
    public long position() {
        return cursor.position();
    }

    public long last() {
        return log.last();
    }

    /** The key that an entry has changed; null if it belongs to another group by now. */
    public @Nullable String keyOf(long number) {
        ObjectChange change = log.change(number);
        return change.kind() == ObjectChange.Kind.IN_OTHER_GROUP ? null : change.key();
    }

    /** The first key of the bucket's partition in this group. */
    public String startKey() {
        return log.startKey();
    }

    /** Exclusive; empty for the end of the bucket. */
    public String endKey() {
        return log.endKey();
    }

    /** @param walking whether the index has work beside the entries */
    public void advance(Transaction tx, Stamp stamp, long position, ByteBuffer progress, boolean walking) {
        tx.put(ChangeRows.DEFINITIONS, progressRow(), progress);
        log.cursors()
                .put(
                        Subscription.SEARCH,
                        ChangeCursor.at(Subscription.SEARCH, false, position).wokenAt(walking ? 1 : 0));
        log.trim(tx, stamp);
        log.save(tx, stamp, true);
    }

    /** Removes the cursor, after the last row of the index. */
    public void end(Transaction tx, Stamp stamp) {
        tx.delete(ChangeRows.DEFINITIONS, progressRow());
        log.cursors().remove(Subscription.SEARCH);
        log.trim(tx, stamp);
        log.save(tx, stamp, true);
    }

    private byte[] progressRow() {
        return ChangeRows.progress(bucket, Subscription.SEARCH);
    }
}
