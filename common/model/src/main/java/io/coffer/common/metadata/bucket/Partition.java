package io.coffer.common.metadata.bucket;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.proto.metadata.ValueMessages;

/**
 * A contiguous range of a bucket's keys and the group it lives in. Keys are compared as UTF-8 bytes.
 *
 * @param startKey inclusive; empty for the first partition
 * @param endKey exclusive; empty for the last partition
 * @param epoch rises whenever the range or the group changes
 */
public record Partition(PartitionId id, String startKey, String endKey, GroupId group, long epoch) {
    public boolean contains(String key) {
        return KeyOrder.isWithin(key, startKey, endKey);
    }

    public ValueMessages.Partition toMessage() {
        return ValueMessages.Partition.newBuilder()
                .setId(id.value())
                .setStartKey(startKey)
                .setEndKey(endKey)
                .setGroup(group.value())
                .setEpoch(epoch)
                .build();
    }

    public static Partition fromMessage(ValueMessages.Partition m) {
        return new Partition(
                new PartitionId(m.getId()), m.getStartKey(), m.getEndKey(), new GroupId(m.getGroup()), m.getEpoch());
    }
}
