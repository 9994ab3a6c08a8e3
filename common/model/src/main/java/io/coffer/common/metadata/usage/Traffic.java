package io.coffer.common.metadata.usage;

/**
 * Requests by class, and the bytes of their bodies.
 *
 * @param errors the requests that were refused or have failed; counted from cluster version 9 on
 */
public record Traffic(long reads, long writes, long lists, long deletes, long bytesIn, long bytesOut, long errors) {
    public static final Traffic NONE = new Traffic(0, 0, 0, 0, 0, 0);

    /** Traffic without errors. */
    public Traffic(long reads, long writes, long lists, long deletes, long bytesIn, long bytesOut) {
        this(reads, writes, lists, deletes, bytesIn, bytesOut, 0);
    }

    public Traffic plus(Traffic other) {
        return new Traffic(
                reads + other.reads,
                writes + other.writes,
                lists + other.lists,
                deletes + other.deletes,
                bytesIn + other.bytesIn,
                bytesOut + other.bytesOut,
                errors + other.errors);
    }

    public Traffic minus(Traffic other) {
        return new Traffic(
                reads - other.reads,
                writes - other.writes,
                lists - other.lists,
                deletes - other.deletes,
                bytesIn - other.bytesIn,
                bytesOut - other.bytesOut,
                errors - other.errors);
    }
}
