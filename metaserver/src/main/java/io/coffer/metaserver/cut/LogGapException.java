package io.coffer.metaserver.cut;

import java.io.IOException;

/** No metaserver has the entries that would continue a backup, so it needs new images. */
public final class LogGapException extends IOException {
    private static final long serialVersionUID = 1;

    LogGapException(String message) {
        super(message);
    }
}
