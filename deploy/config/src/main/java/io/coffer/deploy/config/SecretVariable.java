package io.coffer.deploy.config;

import io.coffer.common.io.GivenFile;
import io.coffer.common.text.SecretText;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads an environment variable, or the file named by the same variable with the suffix {@code _FILE}, which is how containers receive secrets. */
public final class SecretVariable {
    public static final String FILE = "_FILE";

    /** The directory in which container engines put secrets. A file name without a directory refers to it. */
    private static final String SECRETS = "/run/secrets";

    /** The prefix of MinIO's variables. Images that were made for MinIO name secret files that may not exist. */
    private static final String MINIO = "MINIO_";

    private static final int MAX_BYTES = 4096;

    private SecretVariable() {}

    /** Whether the variable is set, directly or through a file. */
    static boolean isIn(Map<String, String> environment, String name) {
        return !environment.getOrDefault(name, "").isEmpty() || file(environment, name) != null;
    }

    /**
     * The content of the variable's file if there is one, or else its value; empty if neither is set.
     *
     * @throws StartException if the value is only in a file that cannot be read
     */
    public static String value(Map<String, String> environment, String name) throws StartException {
        return SecretText.strip(asGiven(environment, name));
    }

    /** Like {@link #value}, but keeps the variable's white space, for a secret key of which {@link SecretText#candidates} are tried. */
    public static String asGiven(Map<String, String> environment, String name) throws StartException {
        String plain = environment.getOrDefault(name, "");
        File file = file(environment, name);
        if (file == null || !file.exists() && !plain.isEmpty()) {
            return plain;
        }
        try {
            return GivenFile.text(file.getPath(), MAX_BYTES);
        } catch (IOException e) {
            throw new StartException("can't read " + file + ", which " + name + FILE + " names: " + e.getMessage(), e);
        }
    }

    private static @Nullable File file(Map<String, String> environment, String name) {
        String named = environment.getOrDefault(name + FILE, "");
        if (named.isEmpty()) {
            return null;
        }
        File secret = new File(SECRETS, named);
        if (!new File(named).isAbsolute() && secret.exists()) {
            return secret;
        }
        File file = new File(named).getAbsoluteFile();
        boolean needed = new File(named).isAbsolute() || !name.startsWith(MINIO);
        return needed || file.exists() ? file : null;
    }
}
