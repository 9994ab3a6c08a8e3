package io.coffer.gateway.feature.event.sender;

import java.io.IOException;

/** A target was reached, and has refused a message for a reason that may lie in the message. */
public final class MessageRefusedException extends IOException {
    MessageRefusedException(String reason) {
        super(reason);
    }
}
