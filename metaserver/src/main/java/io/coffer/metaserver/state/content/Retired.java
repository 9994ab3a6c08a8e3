package io.coffer.metaserver.state.content;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.BucketId;
import io.coffer.proto.metadata.RowMessages;
import org.jspecify.annotations.Nullable;

/**
 * What a removed version or replaced part consisted of. It is kept until no reader can be on it any more, then released.
 *
 * @param bucket null for a part
 * @param key empty for a part
 * @param replaced whether the bytes live on in other content
 */
public record Retired(@Nullable BucketId bucket, String key, Content content, boolean replaced) {
    public Retired(@Nullable BucketId bucket, String key, Content content) {
        this(bucket, key, content, false);
    }

    RowMessages.RetiredRow toRow() {
        RowMessages.RetiredRow.Builder row =
                RowMessages.RetiredRow.newBuilder().setKey(key).setReplaced(replaced);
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
                row.getReplaced());
    }
}
