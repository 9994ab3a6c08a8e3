package io.coffer.common.backup;

import io.coffer.common.id.GroupId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of the cluster that a backup contains.
 *
 * @param release the release of the program that made the backup
 * @param appliedIndexes for each metadata group, the last log entry that the backup includes
 */
public record ClusterPoint(String release, int clusterVersion, SortedMap<GroupId, Long> appliedIndexes) {
    public ClusterPoint {
        appliedIndexes = Collections.unmodifiableSortedMap(new TreeMap<>(appliedIndexes));
    }

    /** Whether the other has a change that this one lacks. */
    public boolean isBehind(ClusterPoint other) {
        return other.appliedIndexes.entrySet().stream()
                .anyMatch(group -> appliedIndexes.getOrDefault(group.getKey(), -1L) < group.getValue());
    }
}
