package io.coffer.deploy.cli.admin;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.text.SavedText;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.util.Optional;
import java.util.Properties;

/**
 * The defaults of {@code coffer admin} that {@code coffer setup} and {@code coffer join} leave on a host. They are not read from the node's
 * configuration, because loading that would take longer than the rest of a command.
 *
 * @param ca the file of certificates to trust; empty for those of the JDK
 * @param keyDirectory the directory that has the root account's key pair in {@code keys/root}; may be empty
 */
public record HostDefaults(String address, String ca, String keyDirectory) {
    public static final String DIRECTORY = "/etc/coffer";
    public static final String FILE = "admin.properties";

    private static final int MAX_BYTES = 1 << 16;

    /** Empty if the directory has no such file that the caller may read. */
    static Optional<HostDefaults> read(File directory) {
        if (!new File(directory, FILE).canRead()) {
            return Optional.empty();
        }
        Properties values = new Properties();
        try {
            values.load(new StringReader(SavedText.decodeLeniently(
                    RealFileSystem.portable(directory.getPath()).readSmall(FILE, MAX_BYTES))));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalStateException("can't read " + new File(directory, FILE) + ": " + e.getMessage(), e);
        }
        return Optional.of(new HostDefaults(
                values.getProperty("address", "").strip(),
                values.getProperty("ca", "").strip(),
                values.getProperty("key-directory", "").strip()));
    }

    /** The content of the file. */
    public String text() {
        return "# The defaults of 'coffer admin' on this host.\naddress=%s\nca=%s\nkey-directory=%s\n"
                .formatted(address, ca, keyDirectory);
    }

    /** Empty if the host has none, or if the caller may not read it. */
    Optional<RootCredentials> rootKey() throws AdminFailure {
        if (keyDirectory.isEmpty()
                || !new File(keyDirectory, RootCredentials.KEYS + "/" + RootCredentials.FILE).canRead()) {
            return Optional.empty();
        }
        try {
            return RootCredentials.keptIn(keyDirectory);
        } catch (StartException e) {
            throw new AdminFailure(String.valueOf(e.getMessage()));
        }
    }
}
