package io.coffer.metaserver;

import java.io.IOException;

/** Metadata have a version of the cluster that this program doesn't know. Nothing is broken, and nothing was changed; the message is for an operator. */
public final class UnknownVersionException extends IOException {
    UnknownVersionException(String message) {
        super(message);
    }
}
