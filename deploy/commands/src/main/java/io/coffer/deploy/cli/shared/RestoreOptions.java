package io.coffer.deploy.cli.shared;

import io.coffer.common.backup.BackupException;
import io.coffer.deploy.backup.RestoreSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that name the backup to restore. */
public final class RestoreOptions {
    @Parameters(
            index = "0",
            paramLabel = "FROM",
            description = "The directory with the backups, or s3://BUCKET/PREFIX.")
    private String from = "";

    @Option(names = "--backup", paramLabel = "ID", description = "The backup to restore. Default: the newest")
    private @Nullable String backup;

    @Option(names = "--migrate", description = "Agree to the migration that a backup of an older release needs.")
    private boolean migrate;

    @Mixin
    private BackupOptions options = new BackupOptions();

    /**
     * @param out gets lines for the operator
     * @param progress shows a line of progress, and erases it when it gets the empty text
     */
    public RestoreSource open(PrintWriter out, Consumer<String> progress) throws IOException {
        RestoreSource source = RestoreSource.open(options.at(from), Optional.ofNullable(backup), line -> {
            progress.accept("");
            out.println(line);
            out.flush();
        });
        source.showProgress(progress);
        if (source.migration().isDue()) {
            source.migration().lines().forEach(source::print);
            if (!migrate) {
                source.close();
                throw new BackupException(
                        "the backup is of an older release, and nothing was changed."
                                + " To migrate the restored store as shown, repeat this command with --migrate. The backup itself stays as it is");
            }
        }
        return source;
    }

    /** Adds the next step to the report of damage in a backup. */
    public static BackupException refusalOfDamaged(IOException damage) {
        return new BackupException("the backup does not restore: " + damage.getMessage()
                + "; find an intact one with 'coffer admin backup verify', and name it with --backup");
    }
}
