package io.coffer.dataserver.disk;

import java.io.IOException;

/** Signals that an I/O error prevented opening a segment file. The error may be transient, so it says nothing about the file's content. */
public final class SegmentUnreadableException extends IOException {
    public SegmentUnreadableException(String message, IOException cause) {
        super(message, cause);
    }
}
