package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.setup.BackupTargetRoutes.ReadyTarget;
import io.coffer.gateway.api.admin.setup.KnownTargetRoutes.ListedTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin backup-target}. */
@Command(
        name = "backup-target",
        description = "Create a protected bucket and a key for a backup program, such as restic or Veeam.")
public final class BackupTargetCommand extends Noun {
    private static final Columns<ListedTarget> TARGETS = Columns.of(ListedTarget.class)
            .add("bucket", ListedTarget::bucket)
            .add("program", ListedTarget::program)
            .add("window", target -> WindowCommand.span(target.windowSeconds()))
            .bytes("quota", ListedTarget::quotaBytes)
            .add("longest lock", target -> WindowCommand.span(target.longestLockSeconds()))
            .add("days since upload", ListedTarget::daysSinceUpload)
            .add("state", target -> target.faults().isEmpty() ? "fit" : String.join(" ", target.faults()));

    @Parameters(paramLabel = "BUCKET")
    private String bucket = "";

    @Option(
            names = "--for",
            paramLabel = "PROGRAM",
            description = "restic, veeam, proxmox or rclone. Only --accept and --forget do without it.")
    private String program = "";

    @Option(
            names = "--window",
            paramLabel = "LENGTH",
            description = "The recovery window. Default: that of the bucket or the profile, or else 14d.")
    private @Nullable String window;

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            description = "The quota of the bucket, such as 2TiB. Default: four fifths of the free space")
    private @Nullable String quota;

    @Option(
            names = "--longest-lock",
            paramLabel = "LENGTH",
            description = "The longest lock that a request can set; off for any, and for holds. Default: 400d")
    private @Nullable String longestLock;

    @Option(
            names = "--account",
            paramLabel = "NAME",
            description = "The owner of the bucket and the key. Default: the caller")
    private @Nullable String account;

    @Option(names = "--existing", description = "Accept a bucket that exists. The key then reaches all its files.")
    private boolean existing;

    @Option(names = "--accept", description = "Make no key, but remember the bucket with its present protection.")
    private boolean accept;

    @Option(names = "--forget", description = "Make it an ordinary bucket, which keeps its window, quota and keys.")
    private boolean forget;

    @Override
    public Integer call() throws AdminFailure {
        if (accept || forget) {
            return change();
        }
        if (program.isEmpty()) {
            throw misuse("Missing --for PROGRAM, which is restic, veeam, proxmox or rclone");
        }
        Map<String, Object> wanted = given("bucket", bucket, "program", program);
        wanted.put("existing", existing);
        Optional.ofNullable(window).ifPresent(value -> wanted.put("window", value));
        Optional.ofNullable(longestLock).ifPresent(value -> wanted.put("longestLock", value));
        Optional.ofNullable(account).ifPresent(value -> wanted.put("account", value));
        try {
            Optional.ofNullable(quota)
                    .ifPresent(value ->
                            wanted.put("quotaBytes", DataSize.parse(value).bytes()));
        } catch (IllegalArgumentException e) {
            throw misuse("--quota: " + e.getMessage());
        }
        try (AdminClient client = admin.client()) {
            JsonNode answer = client.post(wanted, "backup-targets");
            ReadyTarget target = Answers.read(ReadyTarget.class, answer);
            target.warnings().forEach(admin::warn);
            if (admin.printsJson()) {
                admin.print(answer);
                return 0;
            }
            admin.write(lines(target));
        }
        return 0;
    }

    /** The text for the machine of the backup program. */
    public static String lines(ReadyTarget target) {
        return "# The bucket %s is ready. Recovery window: %s. Object Lock: %s.%s Longest lock: %s.\n"
                        .formatted(
                                target.bucket(),
                                WindowCommand.span(target.windowSeconds()),
                                target.objectLock() ? "on" : "off",
                                target.quotaBytes() == 0
                                        ? ""
                                        : " Quota: "
                                                + DataSize.ofBytes(target.quotaBytes())
                                                        .shortest() + '.',
                                WindowCommand.span(target.longestLockSeconds()))
                + "# Keep these lines, because the secret is never shown again.\n"
                + target.lines().stream().map(line -> line + '\n').collect(Collectors.joining());
    }

    private int change() throws AdminFailure {
        if (existing || window != null || quota != null || account != null) {
            throw misuse("--accept and --forget take neither --existing, --window, --quota nor --account");
        }
        if (forget && (accept || longestLock != null || !program.isEmpty())) {
            throw misuse("--forget stands alone");
        }
        if (forget) {
            submit("DELETE", "backup-targets", bucket);
            if (!admin.printsJson()) {
                admin.print(bucket
                        + " is an ordinary bucket now, without a longest lock. Its window, quota and keys stay.");
            }
            return 0;
        }
        Map<String, Object> wanted = given("program", program);
        Optional.ofNullable(longestLock).ifPresent(value -> wanted.put("longestLock", value));
        try (AdminClient client = admin.client()) {
            JsonNode answer = client.sendWith("PUT", Map.of(), wanted, "backup-targets", bucket);
            if (admin.printsJson()) {
                admin.print(answer);
            } else {
                showTargets(admin, List.of(Answers.read(ListedTarget.class, answer)));
            }
        }
        return 0;
    }

    /** Prints a table of backup targets after an empty line, or nothing if there are none. */
    public static void showTargets(Invocation admin, List<ListedTarget> targets) {
        if (!targets.isEmpty()) {
            admin.print("");
            admin.write(TARGETS.format(targets));
        }
    }
}
