package io.coffer.common.metadata.usage;

import io.coffer.proto.metadata.UsageMessages;

/** Requests by class, and the bytes of their bodies. */
public record Traffic(long reads, long writes, long lists, long deletes, long bytesIn, long bytesOut) {
    public static final Traffic NONE = new Traffic(0, 0, 0, 0, 0, 0);

    public Traffic plus(Traffic other) {
        return new Traffic(
                reads + other.reads,
                writes + other.writes,
                lists + other.lists,
                deletes + other.deletes,
                bytesIn + other.bytesIn,
                bytesOut + other.bytesOut);
    }

    public Traffic minus(Traffic other) {
        return new Traffic(
                reads - other.reads,
                writes - other.writes,
                lists - other.lists,
                deletes - other.deletes,
                bytesIn - other.bytesIn,
                bytesOut - other.bytesOut);
    }

    UsageMessages.Traffic toMessage() {
        return UsageMessages.Traffic.newBuilder()
                .setReads(reads)
                .setWrites(writes)
                .setLists(lists)
                .setDeletes(deletes)
                .setBytesIn(bytesIn)
                .setBytesOut(bytesOut)
                .build();
    }

    static Traffic fromMessage(UsageMessages.Traffic m) {
        return new Traffic(m.getReads(), m.getWrites(), m.getLists(), m.getDeletes(), m.getBytesIn(), m.getBytesOut());
    }
}
