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

    /** Where engines of containers put secrets; a name without a directory is one of them. */
    private static final String SECRETS = "/run/secrets";

    /** Images that were made for MinIO name secrets that needn't be there. */
    private static final String MINIO = "MINIO_";

    private static final int MAX_BYTES = 4096;

    private SecretVariable() {}

    /** Whether it is set in one way or the other. */
    static boolean isIn(Map<String, String> environment, String name) {
        return !environment.getOrDefault(name, "").isEmpty() || file(environment, name) != null;
    }

    /**
     * The value, that of the file if there is one; empty when it isn't set.
     *
     * @throws StartException if it is only in a file that can't be read
     */
    public static String value(Map<String, String> environment, String name) throws StartException {
        return SecretText.strip(asGiven(environment, name));
    }

    /** The same with the white space of the variable, for a secret key of which {@link SecretText#candidates} are tried. */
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
