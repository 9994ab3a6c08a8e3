package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.proto.metadata.RowMessages;

/**
 * A completed upload: where its parts lie in the whole, who uses them, and what its completion answered, to be answered again.
 *
 * @param references versions that consist of it, removed ones that readers may still use included
 */
public record StoredAssembly(
        long references, PartLayout layout, BucketId bucket, String key, CompleteReply completion) {
    public StoredAssembly {
        if (references < 0) {
            throw new IllegalArgumentException("an assembly with " + references + " references");
        }
    }

    public StoredAssembly withReferences(long newReferences) {
        return new StoredAssembly(newReferences, layout, bucket, key, completion);
    }

    RowMessages.AssemblyRow toRow() {
        RowMessages.AssemblyRow.Builder row = RowMessages.AssemblyRow.newBuilder()
                .setReferences(references)
                .setBucket(bucket.value())
                .setKey(key)
                .setCompletion(completion.toMessage());
        for (PartLayout.Group group : layout.groups()) {
            row.addGroupsBuilder()
                    .setFirstNumber(group.firstNumber())
                    .setCount(group.count())
                    .setSize(group.size());
        }
        return row.build();
    }

    static StoredAssembly fromRow(RowMessages.AssemblyRow row) {
        return new StoredAssembly(
                row.getReferences(),
                new PartLayout(row.getGroupsList().stream()
                        .map(group -> new PartLayout.Group(group.getFirstNumber(), group.getCount(), group.getSize()))
                        .toList()),
                new BucketId(row.getBucket()),
                row.getKey(),
                CompleteReply.fromMessage(row.getCompletion()));
    }
}
