package io.coffer.deploy.cli.shared;

import io.coffer.deploy.backup.BackupPlace;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of every command that opens a backup location. */
public final class BackupOptions extends EndpointOptions {
    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "A file with the passphrase or other secret that encrypts the backups.")
    private @Nullable File keyFile;

    @Option(
            names = "--unencrypted",
            description =
                    "Use unencrypted backups. Anyone who can read them has all access keys and small objects, and can decrypt the data drives.")
    private boolean unencrypted;

    /** The backup location that an operator names: a path is one on this host. */
    public BackupPlace at(String location) throws IOException {
        return at(location, System.getenv());
    }

    /** Like {@link #at(String)}, but takes the AWS variables from the given environment. */
    public BackupPlace at(String location, Map<String, String> environment) throws IOException {
        if (unencrypted == (keyFile != null)) {
            throw new ParameterException(command.commandLine(), "Give --key-file, or --unencrypted");
        }
        return at(location, keyFile, environment);
    }
}
