package io.coffer.metaserver.memory;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import org.jspecify.annotations.Nullable;

/**
 * A call that the code under test has made.
 *
 * @param request null for a query
 * @param message the command or query
 */
public record MetadataCall(GroupId group, @Nullable RequestId request, Object message) {
    public boolean isCommand() {
        return message instanceof Command<?>;
    }
}
