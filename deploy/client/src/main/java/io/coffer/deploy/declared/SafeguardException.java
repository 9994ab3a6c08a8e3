package io.coffer.deploy.declared;

import java.io.IOException;

/** The store requires an approval or a one-time code for a change, so an immediate retry would fail too. */
public final class SafeguardException extends IOException {

    SafeguardException(String reason) {
        super(reason);
    }
}
