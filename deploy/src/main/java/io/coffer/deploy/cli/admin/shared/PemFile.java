package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.io.GivenFile;
import io.coffer.common.text.SavedText;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import java.io.IOException;

/** Reads certificates and keys for a request. */
public final class PemFile {
    /** A chain and its key must fit into one request. */
    private static final int MAX_PEM_BYTES = 30 * 1024;

    private PemFile() {}

    /** The text of a file; empty if none is named. */
    public static String read(String name) throws AdminFailure {
        if (name.isEmpty()) {
            return "";
        }

        String text;
        try {
            text = SavedText.decodeLeniently(GivenFile.read(name, MAX_PEM_BYTES))
                    .strip();
        } catch (IOException e) {
            throw new AdminFailure("can't read " + name + ": " + e.getMessage());
        }
        if (text.isEmpty()) {
            throw new AdminFailure(name + " is empty");
        }
        return text;
    }
}
