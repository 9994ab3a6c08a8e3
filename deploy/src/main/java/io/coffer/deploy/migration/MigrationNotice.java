package io.coffer.deploy.migration;

import io.coffer.common.cluster.KnownVersions;
import java.io.File;
import java.util.List;
import java.util.stream.Collectors;

/** The message of a process that finds an older store. */
public final class MigrationNotice {
    /** The words by which a log shows that its process waits for a migration. */
    public static final String MARK = "serves nothing until it is migrated";

    private MigrationNotice() {}

    /** For a process that has the directories which the command needs. */
    public static String withCommand(int version, List<String> directories) {
        return of(version) + ". This command shows the plan, and asks before it changes anything: "
                + command(directories);
    }

    /** For a gateway or a dataserver. */
    public static String forMetaserver(int version) {
        return of(version) + ": run 'coffer migrate' on a host with a metaserver";
    }

    private static String of(int version) {
        return "the store is at cluster version %d, and %s to version %d"
                .formatted(version, MARK, KnownVersions.SERVED);
    }

    /** The command as a shell takes it, in any working directory. */
    public static String command(List<String> directories) {
        return directories.stream()
                .map(directory -> new File(directory).getAbsolutePath())
                .map(path -> path.matches("[\\w/.,:@+-]+") ? path : "'" + path.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "coffer migrate ", ""));
    }
}
