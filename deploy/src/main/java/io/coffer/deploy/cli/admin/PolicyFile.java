package io.coffer.deploy.cli.admin;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.text.SavedText;
import java.io.File;
import java.io.IOException;

/** Reads the document of a policy that a command names. The server checks what it says. */
final class PolicyFile {
    /** More than any policy may have. */
    private static final int MAX_BYTES = 48 * 1024;

    private PolicyFile() {}

    /** @param name of a file, or {@code -} for standard input */
    static String read(String name) throws AdminFailure {
        File file = new File(name).getAbsoluteFile();
        byte[] bytes;
        try {
            bytes = name.equals("-")
                    ? System.in.readNBytes(MAX_BYTES + 1)
                    : RealFileSystem.at(String.valueOf(file.getParent())).readSmall(file.getName(), MAX_BYTES);
        } catch (IOException e) {
            throw new AdminFailure("can't read the policy from " + name + ": " + e.getMessage());
        }
        if (bytes.length > MAX_BYTES) {
            throw new AdminFailure("the policy has more than " + MAX_BYTES + " bytes");
        }
        String text = SavedText.strip(SavedText.decodeLeniently(bytes));
        // An empty text would mean "no policy", which for a key is the opposite of a limit.
        if (text.isEmpty()) {
            throw new AdminFailure("there is no policy in " + name + ": it is empty");
        }
        return text;
    }
}
