package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.io.GivenFile;
import io.coffer.common.text.SecretText;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the values that a file gives inline, by a variable or by another file.
 *
 * @param directory the base of relative paths: that of the declaring file, or the working directory for a pipe
 */
record Secrets(Map<String, String> environment, File directory) {
    /** Enough for the certificates of several authorities. */
    private static final int MAX_BYTES = 32 << 10;

    /** Empty if none of the three is given. A fault is an {@link IllegalArgumentException} that does not quote the value. */
    Optional<String> read(Optional<String> inline, Optional<String> variable, Optional<String> file) {
        return inline.map(SecretText::strip)
                .or(() -> variable.map(this::ofVariable))
                .or(() -> file.map(this::ofFile));
    }

    private String ofVariable(String name) {
        String value = SecretText.strip(environment.getOrDefault(name, ""));
        checkArgument(!value.isEmpty(), "the variable %s is not set", name);
        return value;
    }

    private String ofFile(String path) {
        File file = new File(path).isAbsolute() ? new File(path) : new File(directory, path);

        try {
            String value = GivenFile.text(file.getPath(), MAX_BYTES);
            checkArgument(!value.isEmpty(), "the file %s is empty", file);
            return value;
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return "Secrets[" + directory + "]";
    }
}
