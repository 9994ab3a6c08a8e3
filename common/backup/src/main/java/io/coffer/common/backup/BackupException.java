package io.coffer.common.backup;

import java.io.IOException;

/** A repository cannot be used in the requested way, and nothing was changed. The message is a sentence for the operator. */
public class BackupException extends IOException {
    public BackupException(String message) {
        super(message);
    }
}
