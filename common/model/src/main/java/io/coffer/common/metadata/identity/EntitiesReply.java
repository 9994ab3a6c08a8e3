package io.coffer.common.metadata.identity;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** Entities, and where the next page begins; {@code next} is empty on the last one. */
public record EntitiesReply(List<Entity> entities, String next) implements Reply {
    public EntitiesReply {
        entities = List.copyOf(entities);
    }
}
