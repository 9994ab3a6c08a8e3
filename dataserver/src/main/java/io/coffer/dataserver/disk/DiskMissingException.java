package io.coffer.dataserver.disk;

import io.coffer.common.id.DiskId;
import java.io.IOException;

/**
 * Signals that a disk's directory is empty or absent. A new disk is then not mounted. A known disk is either not mounted or lost,
 * which only an operator can tell.
 */
public final class DiskMissingException extends IOException {
    DiskMissingException(String path, DiskId expected) {
        super("disk " + expected + " isn't at " + path
                + ": mount it there, or declare it lost with 'coffer admin disk lost " + expected + "'");
    }

    DiskMissingException(String path, String whyUnmounted) {
        super(path + " does not become a disk, because " + whyUnmounted);
    }
}
