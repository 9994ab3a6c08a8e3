package io.coffer.common.metadata.change;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Consecutive entries of a change log.
 *
 * @param definition that of the consumer's subscription; empty for a watch
 * @param first the number of the first entry. If it does not follow the requested position, the entries in between are lost
 */
public record ChangesPage(ByteBuffer definition, long first, List<ObjectChange> changes) implements Reply {
    public ChangesPage {
        definition = definition.asReadOnlyBuffer();
        changes = List.copyOf(changes);
    }

    /** The position of a consumer that has acknowledged the whole page. */
    public long last() {
        return first + changes.size() - 1;
    }
}
