package io.coffer.common.chunk;

import org.jspecify.annotations.Nullable;

/**
 * The result of deleting a chunk.
 *
 * @param existed whether it was there
 * @param failure why it may still be there, or null
 */
public record Deletion(boolean existed, @Nullable ChunkException failure) {
    /** The chunk existed and was deleted. */
    public static final Deletion DELETED = new Deletion(true, null);

    /** The chunk did not exist. */
    public static final Deletion ABSENT = new Deletion(false, null);

    public static Deletion failed(ChunkException failure) {
        return new Deletion(false, failure);
    }
}
