package io.coffer.common.metadata.split;

import io.coffer.common.id.GroupId;
import java.util.List;

/**
 * The forks that a group took part in.
 *
 * @param relatives its parent, if it has one, and its children, oldest first
 * @param rowsKept the versions and uploads that the last fork has left to this group
 */
public record ForkHistory(List<Relative> relatives, long rowsKept) {
    public static final ForkHistory NONE = new ForkHistory(List.of(), 0);

    /** @param newestMillis the birth of the newest extent that both groups had when they parted */
    public record Relative(GroupId group, long newestMillis) {}

    public ForkHistory {
        relatives = List.copyOf(relatives);
    }
}
