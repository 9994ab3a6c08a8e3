package io.coffer.common.metadata.search;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ObjectVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All results of a search from one position to the next. The work for a page is bounded, so it can be short or empty before the end.
 *
 * @param next the start of the next page; null at the end. It can reveal objects that do not match the search
 * @param indexed whether a complete index was used
 * @param examined the number of objects that were read
 */
public record SearchPage(
        List<ObjectVersion> objects, @Nullable SearchPosition next, boolean indexed, long examined) implements Reply {
    public SearchPage {
        objects = List.copyOf(objects);
    }
}
