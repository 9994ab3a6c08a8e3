package io.coffer.deploy.observe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file in which a server in a container keeps the status that it would report to systemd. {@link HealthProbe} reads it. Not thread-safe. */
public final class StatusFile {
    /** The variable that names the file. The image sets it. */
    public static final String VARIABLE = "COFFER_STATUS_FILE";

    private static final Logger LOG = LoggerFactory.getLogger(StatusFile.class);

    private final Path file;
    private boolean warned;

    StatusFile(String name) {
        file = Path.of(name);
    }

    /** Keeps the status text of a message for systemd. A failure is only logged: the server can work without the file. */
    void send(String message) {
        Path next = Path.of(file + ".new");
        try {
            Files.writeString(next, message.replaceFirst("(?s).*?STATUS=", "") + "\n");
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!warned) {
                warned = true;
                LOG.warn("the image's health check will fail; set {} to a writable path: {}", VARIABLE, e.toString());
            }
        }
    }
}
