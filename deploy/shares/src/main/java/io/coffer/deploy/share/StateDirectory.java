package io.coffer.deploy.share;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;

/** The directory in which the service keeps its files: docs/internals/formats/share.md. */
public record StateDirectory(Path path) {
    /** The path goes into the configurations of Samba and Ganesha. Samba's sockets are below it, and the path of a socket is short. */
    private static final Pattern PLAIN = Pattern.compile("/[A-Za-z0-9/._-]{1,69}");

    public StateDirectory {
        if (!PLAIN.matcher(path.toString()).matches()) {
            throw new IllegalArgumentException(
                    "the state directory must be a path of up to 70 letters, digits and /._-, not '" + path + "'");
        }
    }

    public Path sambaConfiguration() {
        return path.resolve("smb.conf");
    }

    Path ganeshaConfiguration() {
        return path.resolve("ganesha.conf");
    }

    Path lookupConfiguration() {
        return path.resolve("nsswitch.conf");
    }

    Path mount() {
        return path.resolve("mount");
    }

    Path handles() {
        return path.resolve("handles");
    }

    Path spool() {
        return path.resolve("spool");
    }

    /** Samba acts as its users, who must be able to reach the mount and its own directory. */
    public void create() throws IOException {
        for (String open : List.of("", "mount", "samba")) {
            Files.setPosixFilePermissions(
                    Files.createDirectories(path.resolve(open)), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        for (String closed : List.of("handles", "spool", "passwords", "ganesha")) {
            Files.setPosixFilePermissions(
                    Files.createDirectories(path.resolve(closed)), PosixFilePermissions.fromString("rwx------"));
        }
    }
}
