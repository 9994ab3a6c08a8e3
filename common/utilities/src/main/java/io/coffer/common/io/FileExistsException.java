package io.coffer.common.io;

import java.io.IOException;

/** The path that was to be created exists already. */
public final class FileExistsException extends IOException {
    public FileExistsException(String path) {
        super(path + " exists already");
    }
}
