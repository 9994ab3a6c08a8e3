package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.io.GivenFile;
import io.coffer.common.text.SecretText;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import java.io.IOException;

/** Reads a short text that a command names, such as a policy. The server checks its content. */
public final class TextFile {
    /** More than any policy may have. */
    private static final int MAX_BYTES = 48 * 1024;

    private TextFile() {}

    /**
     * @param name a file name, or {@code -} for standard input
     * @param noun names the content in messages
     */
    public static String read(String name, String noun) throws AdminFailure {

        String text;
        try {
            byte[] bytes = name.equals("-") ? System.in.readNBytes(MAX_BYTES + 1) : GivenFile.read(name, MAX_BYTES);
            if (bytes.length > MAX_BYTES) {
                throw new AdminFailure("the " + noun + " has more than " + MAX_BYTES + " bytes");
            }
            text = SecretText.decode(bytes);
        } catch (IOException e) {
            throw new AdminFailure("can't read the " + noun + " from " + name + ": " + e.getMessage());
        }
        // An empty text would mean "no policy", which for a key is the opposite of a limit.
        if (text.isEmpty()) {
            throw new AdminFailure("there is no " + noun + " in " + name + ": it is empty");
        }
        return text;
    }
}
