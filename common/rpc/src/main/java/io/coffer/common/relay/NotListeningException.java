package io.coffer.common.relay;

import io.coffer.common.id.NodeId;
import java.io.IOException;

/** A node listens at no reachable metaserver: it has just stopped, or is cut off. */
public final class NotListeningException extends IOException {
    public NotListeningException(NodeId node) {
        super("node " + node + " listens at no reachable metaserver");
    }
}
