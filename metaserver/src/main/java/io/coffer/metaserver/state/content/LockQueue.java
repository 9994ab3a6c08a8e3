package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys with a new lock whose bytes may lie in a remote tier. See {@code docs/internals/formats/tiers.md}. Each lock has its own row, in the
 * order of time, so neither other moves nor later locks can hide how long it has waited. The empty key stands for all keys of a bucket that has got a recovery window.
 */
public final class LockQueue {

    private static final Table<Boolean> LOCKS = new Table<>(Family.RECLAIM, ScalarRows.PRESENT);

    private static final byte PART = 26;
    private static final int BUCKET_AT = 1 + Long.BYTES;
    private static final int KEY_AT = BUCKET_AT + Long.BYTES;

    private LockQueue() {}

    /** Whether some of the bytes may lie in a remote tier. A chain is not read, because each append would then read all earlier pieces. */
    public static boolean mayBeInTier(Reader reader, Content content) {
        return switch (content) {
            case Content.Runs(List<StoredRun> runs) ->
                runs.stream()
                        .anyMatch(run -> run instanceof StoredRun.InExtent(ExtentSlice slice)
                                && slice.volume().isTier());
            case Content.Assembly(UploadId upload) -> hasPartInTier(reader, upload);
            case Content.Chain _ -> true;
        };
    }

    private static boolean hasPartInTier(Reader reader, UploadId upload) {
        try (Rows<StoredPart> parts = reader.scanPrefix(ContentRows.PARTS, Keys.words(upload.high(), upload.low()))) {
            for (; parts.valid(); parts.next()) {
                if (mayBeInTier(reader, parts.value().content())) {
                    return true;
                }
            }
        }
        return false;
    }

    public static void add(Transaction tx, Stamp stamp, BucketId bucket, String key) {
        tx.put(LOCKS, row(new Revisit(bucket, key, stamp.tick())), true);
    }

    public static void finish(Transaction tx, Revisit lock) {
        tx.delete(LOCKS, row(lock));
    }

    public static List<Revisit> list(Reader reader, @Nullable Revisit after, int limit) {
        byte[] all = {PART};
        List<Revisit> found = new ArrayList<>();
        try (Rows<Boolean> rows =
                reader.scan(LOCKS, after == null ? all : Keys.after(row(after)), Keys.successor(all))) {
            for (; rows.valid() && found.size() < limit; rows.next()) {
                ByteBuffer row = ByteBuffer.wrap(rows.key());
                found.add(new Revisit(
                        new BucketId(row.getLong(BUCKET_AT)), Keys.text(rows.key(), KEY_AT), row.getLong(1)));
            }
        }
        return found;
    }

    private static byte[] row(Revisit lock) {
        byte[] key = Keys.utf8(lock.key());
        return ByteBuffer.allocate(KEY_AT + key.length)
                .put(PART)
                .putLong(lock.sequence())
                .putLong(lock.bucket().value())
                .put(key)
                .array();
    }
}
