package io.coffer.deploy.declared;

import java.io.IOException;

/** The store wants an approval or a one-time code for a change, so repeating it at once is of no use. */
public final class SafeguardException extends IOException {

    SafeguardException(String reason) {
        super(reason);
    }
}
