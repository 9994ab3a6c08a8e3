package io.coffer.common.metadata.usage;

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
}
