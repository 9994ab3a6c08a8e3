package io.coffer.deploy.cli.admin.client;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.text.SavedText;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;

/**
 * The defaults of {@code coffer admin} that {@code coffer setup} and {@code coffer join} leave on a host, and the Helm chart in a pod. They are not read from the node's
 * configuration, because loading that would take longer than the rest of a command.
 *
 * @param ca the file of certificates to trust; empty for those of the JDK
 * @param keyDirectory the directory of the host's metaserver, which has the keys
 * @param pinned whether the first certificate of {@code ca} is the server's own, which then need not name the address
 */
public record HostDefaults(String address, String ca, String keyDirectory, boolean pinned) {
    public static final String DIRECTORY = "/etc/coffer";
    public static final String FILE = "admin.properties";

    /** The directory of a metaserver, relative to the root of the file system. */
    private static final String METASERVER = "var/lib/coffer/metaserver";

    private static final String METASERVER_ADMIN = "http://127.0.0.1:9102";
    private static final int MAX_BYTES = 1 << 16;
    private static final int MAX_KEY_SECONDS = 120;

    public HostDefaults(String address, String ca, String keyDirectory) {
        this(address, ca, keyDirectory, false);
    }

    /** Empty if the directory has no such file that the caller may read. */
    public static Optional<HostDefaults> read(File directory) {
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
        // Release 0.3.0 left the directory empty on a joining host, and the address on a host without a gateway.
        String named = values.getProperty("key-directory", "").strip();
        File keys = named.isEmpty() ? new File(rootOf(directory), METASERVER) : new File(named);
        String address = values.getProperty("address", "").strip();
        return Optional.of(new HostDefaults(
                address.isEmpty() && keys.isDirectory() ? METASERVER_ADMIN : address,
                values.getProperty("ca", "").strip(),
                keys.getPath(),
                Boolean.parseBoolean(values.getProperty("pinned", "").strip())));
    }

    /** The directory that stands for {@code /} on the host that has this directory of defaults. */
    private static File rootOf(File directory) {
        return new File(directory.getAbsolutePath().replaceFirst(DIRECTORY + "$", "") + "/");
    }

    /** The content of the file. */
    public String text() {
        return "# The defaults of 'coffer admin' on this host.\naddress=%s\nca=%s\nkey-directory=%s\n"
                        .formatted(address, ca, keyDirectory)
                + (pinned ? "pinned=true\n" : "");
    }

    /** Deletes the key of this host, and waits for its metaserver to make another. It does nothing on a host without one. */
    void freshenKey(Consumer<String> progress) throws AdminFailure {
        File file = new File(keyDirectory, RootCredentials.KEYS + "/" + RootCredentials.HOST_FILE);
        if (!file.canRead()) {
            return;
        }
        if (!file.delete()) {
            throw new AdminFailure("can't delete " + file + ": run this command as root");
        }
        progress.accept(
                "waiting up to a minute for a new key of this host, which proves that root on the host is asking");
        try {
            for (int waited = 0; !file.canRead(); waited++) {
                if (waited == MAX_KEY_SECONDS) {
                    throw new AdminFailure(
                            "the metaserver of this host has made no new key: check that it runs, and that most metaservers are up");
                }
                Thread.sleep(Duration.ofSeconds(1));
            }
            // The metaserver stores the key after it has written the file.
            Thread.sleep(Duration.ofSeconds(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminFailure("the command was interrupted; run it again");
        }
    }

    boolean hasRootPair() {
        return new File(keyDirectory, RootCredentials.KEYS + "/" + RootCredentials.FILE).canRead();
    }

    /** The key of this host, or else the root account's pair. Empty if the host has neither, or if the caller may not read them. */
    public Optional<RootCredentials> key() throws AdminFailure {
        File keys = new File(keyDirectory, RootCredentials.KEYS);
        try {
            Optional<RootCredentials> own = new File(keys, RootCredentials.HOST_FILE).canRead()
                    ? RootCredentials.ofHost(RealFileSystem.portable(keys.getPath()))
                    : Optional.empty();
            return own.isEmpty() && hasRootPair() ? RootCredentials.keptIn(keyDirectory) : own;
        } catch (IOException | StartException e) {
            throw new AdminFailure("can't read the key in " + keys + ": " + e.getMessage());
        }
    }
}
