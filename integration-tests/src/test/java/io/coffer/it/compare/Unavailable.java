package io.coffer.it.compare;

import java.io.IOException;

/** The store, its layout or the machine lacks something that a row needs. The table gives the reason, and the run does not fail. */
final class Unavailable extends IOException {
    private static final long serialVersionUID = 1;

    Unavailable(String reason) {
        super(reason);
    }
}
