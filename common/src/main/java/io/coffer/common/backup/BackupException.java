package io.coffer.common.backup;

import java.io.IOException;

/** A repository can't be used as it was asked to; the message is a sentence for the person who asked. Nothing was changed. */
public class BackupException extends IOException {
    public BackupException(String message) {
        super(message);
    }
}
