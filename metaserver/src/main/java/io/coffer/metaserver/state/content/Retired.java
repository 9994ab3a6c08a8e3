package io.coffer.metaserver.state.content;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.proto.metadata.RowMessages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of a removed version or a replaced part. It is kept until no reader can be on it any more, then released.
 *
 * @param bucket null for a part
 * @param key empty for a part
 * @param replaced whether the bytes live on in other content
 * @param keptUntilMillis the time of the {@link QueueClock} until which a reader has prolonged it; 0 if none has
 */
public record Retired(@Nullable BucketId bucket, String key, Content content, boolean replaced, long keptUntilMillis) {
    public Retired(@Nullable BucketId bucket, String key, Content content) {
        this(bucket, key, content, false, 0);
    }

    /** The content of a removed version; null if the version exists, or its content has been released. */
    public static @Nullable Retired find(Reader reader, BucketId bucket, String key, long sequence) {
        Retired retired = reader.get(ContentRows.RETIRED, Keys.number(sequence));
        return retired != null && bucket.equals(retired.bucket) && retired.key.equals(key) ? retired : null;
    }

    public Retired keptUntil(long millis) {
        return new Retired(bucket, key, content, replaced, millis);
    }

    /** The stored bytes of the replaced copies in each volume. Those of a chain are counted when its runs move. */
    public Map<VolumeId, Long> replacedBytes() {
        Map<VolumeId, Long> bytes = new LinkedHashMap<>();
        if (replaced && content instanceof Content.Runs(List<StoredRun> runs)) {
            for (StoredRun run : runs) {
                if (run instanceof StoredRun.InExtent(ExtentSlice slice)) {
                    bytes.merge(slice.volume(), slice.extentLength(), Long::sum);
                }
            }
        }
        return bytes;
    }

    RowMessages.RetiredRow toRow() {
        RowMessages.RetiredRow.Builder row = RowMessages.RetiredRow.newBuilder()
                .setKey(key)
                .setReplaced(replaced)
                .setKeptUntilMillis(keptUntilMillis);
        if (bucket != null) {
            row.setBucket(bucket.value());
        }
        switch (content) {
            case Content.Assembly assembly -> row.setAssembly(IdCodec.encode(assembly.upload()));
            case Content.Chain chain -> row.setChain(chain.toRow());
            case Content.Runs runs -> row.addAllRuns(StoredRun.toRows(runs.runs()));
        }
        return row.build();
    }

    static Retired fromRow(RowMessages.RetiredRow row) {
        return new Retired(
                row.getBucket() == 0 ? null : new BucketId(row.getBucket()),
                row.getKey(),
                row.hasChain()
                        ? Content.Chain.fromRow(row.getChain())
                        : row.hasAssembly()
                                ? new Content.Assembly(IdCodec.upload(row.getAssembly()))
                                : new Content.Runs(StoredRun.fromRows(row.getRunsList())),
                row.getReplaced(),
                row.getKeptUntilMillis());
    }
}
