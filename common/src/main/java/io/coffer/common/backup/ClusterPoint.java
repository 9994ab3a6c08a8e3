package io.coffer.common.backup;

import io.coffer.common.id.GroupId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Up to where a backup goes.
 *
 * @param release the release of the program that made the backup
 * @param appliedIndexes for each metadata group, the last log entry that the backup includes
 */
public record ClusterPoint(String release, int clusterVersion, SortedMap<GroupId, Long> appliedIndexes) {
    public ClusterPoint {
        appliedIndexes = Collections.unmodifiableSortedMap(new TreeMap<>(appliedIndexes));
    }
}
