package io.coffer.deploy.observe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Finds out where the output of this process goes, so that secrets reach neither a log nor a file that others can read. */
public final class StandardStreams {
    public static final int OUTPUT = 1;
    public static final int ERROR = 2;

    private StandardStreams() {}

    /** Java's console needs both standard input and output to be a terminal, so it is only the fallback outside Linux. */
    @SuppressWarnings("SystemConsoleNull") // since JDK 25 it is null again without a terminal
    public static boolean isTerminal(int descriptor) {
        Path stream = Path.of("/proc/self/fd/" + descriptor);
        try {
            return Files.exists(stream)
                    ? Files.readSymbolicLink(stream).toString().matches("/dev/(pts/|tty|console).*")
                    : System.console() != null;
        } catch (IOException e) {
            return false;
        }
    }

    /** Takes all permissions of other users from the file to which standard output is redirected, if there is one. */
    public static void makeOutputPrivate() {
        Path output = Path.of("/dev/fd/" + OUTPUT);
        try {
            if (Files.isRegularFile(output)) {
                Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(output);
                if (permissions.retainAll(PosixFilePermissions.fromString("rwx------"))) {
                    Files.setPosixFilePermissions(output, permissions);
                }
            }
        } catch (IOException | UnsupportedOperationException e) {
            // The store shows a secret only once, so withholding it would lose it.
            Journal.printError(
                    "warning: the output has a secret, but its file cannot be made private: run chmod 600 on it");
        }
    }
}
