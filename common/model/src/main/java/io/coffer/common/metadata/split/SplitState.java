package io.coffer.common.metadata.split;

import io.coffer.common.metadata.Reply;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a bucket group's split.
 *
 * @param cut null if none is being prepared
 * @param fork null unless the group is paused for it
 * @param leftovers whether it still has rows of keys that belong to other groups
 */
public record SplitState(@Nullable Cut cut, @Nullable Fork fork, boolean leftovers, ForkHistory history)
        implements Reply {}
