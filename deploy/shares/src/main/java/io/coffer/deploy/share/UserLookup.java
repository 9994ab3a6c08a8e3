package io.coffer.deploy.share;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Makes Samba take the ids of domain users from winbind, on which {@link Domain#sidOf} relies. Samba looks users up by name, and SSSD would answer
 * with ids of its own. Only Samba gets another order of sources, because the people who log in to the host must keep their ids.
 */
final class UserLookup {
    /** The cache nscd would answer in the host's order. */
    private static final String MOUNTS = """
            mount --bind "$0" /etc/nsswitch.conf
            [ ! -d /run/nscd ] || mount -t tmpfs -o ro tmpfs /run/nscd
            exec "$@"
            """;

    private UserLookup() {}

    /** Writes that order, and returns the beginning of a command line that runs a program with it. */
    static List<String> preferWinbind(StateDirectory state) throws IOException {
        String order = Files.readString(Path.of("/etc/nsswitch.conf"), StandardCharsets.ISO_8859_1)
                .replaceAll("(?m)^passwd:", "passwd: files winbind ");
        Path file = Files.writeString(state.lookupConfiguration(), order, StandardCharsets.ISO_8859_1);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        return List.of("unshare", "--mount", "--propagation", "slave", "sh", "-ec", MOUNTS, file.toString());
    }
}
