package io.coffer.dataserver.disk;

import java.io.IOException;

/** Signals that a segment file is missing or is the wrong one, so its chunks must be repaired. The disk itself works. */
public final class SegmentDamagedException extends IOException {
    public SegmentDamagedException(String message) {
        super(message);
    }
}
