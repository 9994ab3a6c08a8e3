package io.coffer.gateway.core.outbound;

import java.io.IOException;

/** A connection was not attempted, because its address is forbidden. The message names the address, so it is for the operator only. */
public final class ForbiddenAddressException extends IOException {
    ForbiddenAddressException(String message) {
        super(message);
    }
}
