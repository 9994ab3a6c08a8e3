package io.coffer.deploy.node;

import java.net.URI;
import java.util.Optional;

/** A process that runs one role in a cluster. */
public interface RoleProcess extends AutoCloseable {
    /** The text that follows {@code ready:} once the process can serve. */
    String endpoints();

    /** The address of its web console, if it has one. */
    default Optional<URI> console() {
        return Optional.empty();
    }

    /** Finishes what is in flight, then stops everything. */
    @Override
    void close();
}
