package io.coffer.deploy.migration;

import io.coffer.common.cluster.KnownVersions;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The message of a process that finds an older store. */
public final class MigrationNotice {
    private static final String OLDER = "the store is at cluster version ";
    private static final String ADVICE = ". This command shows the plan, and asks before it changes anything: ";

    private MigrationNotice() {}

    /** For a process that has the directories which the command needs. */
    public static String withCommand(int version, List<String> directories) {
        return of(version) + ADVICE + command(directories);
    }

    /** For a gateway or a dataserver. */
    public static String forMetaserver(int version) {
        return of(version) + ": run 'coffer migrate' on a host with a metaserver";
    }

    private static String of(int version) {
        return OLDER + version + ", and serves nothing until it is migrated to version " + KnownVersions.SERVED;
    }

    /** Finds the notice {@link #withCommand} in the log of a process. */
    public static Optional<String> in(String log) {
        return log.lines()
                .filter(line -> line.contains(OLDER) && line.contains(ADVICE))
                .map(line -> line.substring(line.indexOf(OLDER)).strip())
                .findFirst();
    }

    /** The command as a shell takes it, in any working directory. */
    public static String command(List<String> directories) {
        return directories.stream()
                .map(MigrationNotice::quoted)
                .collect(Collectors.joining(" ", "coffer migrate ", ""));
    }

    /** A path as a shell takes it, in any working directory. */
    public static String quoted(String given) {
        String path = new File(given).getAbsolutePath();
        return path.matches("[\\w/.,:@+-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
    }
}
