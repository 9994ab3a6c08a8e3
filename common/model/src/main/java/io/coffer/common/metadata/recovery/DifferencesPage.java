package io.coffer.common.metadata.recovery;

import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * A page of differences. It may be empty although more follow.
 *
 * @param nextKey the key at which the next page begins; empty at the end of the partition
 * @param below the next page begins with the versions of that key below this sequence; 0 for all
 */
public record DifferencesPage(List<KeyDifference> differences, String nextKey, long below) implements Reply {
    public DifferencesPage {
        differences = List.copyOf(differences);
    }
}
