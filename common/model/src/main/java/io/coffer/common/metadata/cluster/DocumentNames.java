package io.coffer.common.metadata.cluster;

import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * A page of the names of named values.
 *
 * @param next empty on the last page
 */
public record DocumentNames(List<String> names, String next) implements Reply {
    public DocumentNames {
        names = List.copyOf(names);
    }
}
