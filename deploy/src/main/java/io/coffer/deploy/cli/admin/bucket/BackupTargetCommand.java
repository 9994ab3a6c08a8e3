package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin backup-target}. */
@Command(
        name = "backup-target",
        description = "Create a protected bucket and a key for a backup program, such as restic or Veeam.")
public final class BackupTargetCommand extends Noun {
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
            JsonNode target = client.post(wanted, "backup-targets");
            target.path("warnings").forEach(warning -> admin.warn(warning.asString("")));
            if (admin.printsJson()) {
                admin.print(target);
                return 0;
            }
            admin.write(lines(target));
        }
        return 0;
    }

    /** The text for the machine of the backup program. */
    public static String lines(JsonNode target) {
        return "# The bucket %s is ready. Recovery window: %s. Object Lock: %s.%s\n"
                        .formatted(
                                target.path("bucket").asString(""),
                                WindowCommand.span(target.path("windowSeconds")),
                                target.path("objectLock").asBoolean(false) ? "on" : "off",
                                bounds(target))
                + "# Keep these lines, because the secret is never shown again.\n"
                + target.path("lines")
                        .valueStream()
                        .map(line -> line.asString("") + '\n')
                        .collect(Collectors.joining());
    }

    private static String bounds(JsonNode target) {
        long bytes = target.path("quotaBytes").asLong(0);
        JsonNode lock = target.path("longestLockSeconds");
        return (bytes == 0 ? "" : " Quota: " + DataSize.ofBytes(bytes).shortest() + '.')
                + (lock.isMissingNode() ? "" : " Longest lock: " + WindowCommand.span(lock) + '.');
    }

    private int change() throws AdminFailure {
        if (existing || window != null || quota != null || account != null) {
            throw misuse("--accept and --forget take neither --existing, --window, --quota nor --account");
        }
        if (forget && (accept || longestLock != null || !program.isEmpty())) {
            throw misuse("--forget stands alone");
        }
        if (forget) {
            tell("DELETE", "backup-targets", bucket);
            if (!admin.printsJson()) {
                admin.print(bucket
                        + " is an ordinary bucket now, without a longest lock. Its window, quota and keys stay.");
            }
            return 0;
        }
        Map<String, Object> wanted = given("program", program);
        Optional.ofNullable(longestLock).ifPresent(value -> wanted.put("longestLock", value));
        try (AdminClient client = admin.client()) {
            JsonNode target = client.sendWith("PUT", Map.of(), wanted, "backup-targets", bucket);
            if (admin.printsJson()) {
                admin.print(target);
            } else {
                showTargets(admin, List.of(target));
            }
        }
        return 0;
    }

    public static void showTargets(Invocation admin, Iterable<JsonNode> targets) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        for (JsonNode target : targets) {
            ObjectNode row = rows.addObject();
            Stream.of("bucket", "program", "quotaBytes", "daysSinceUpload")
                    .forEach(name -> row.set(name, target.path(name)));
            row.put("window", WindowCommand.span(target.path("windowSeconds")))
                    .put("longestLock", WindowCommand.span(target.path("longestLockSeconds")))
                    .put(
                            "state",
                            target.path("faults").isEmpty()
                                    ? "fit"
                                    : target.path("faults")
                                            .valueStream()
                                            .map(JsonNode::asString)
                                            .collect(Collectors.joining(" ")));
        }
        if (!rows.isEmpty()) {
            admin.print("");
            admin.print(
                    rows,
                    List.of("bucket", "program", "window", "quotaBytes", "longestLock", "daysSinceUpload", "state"));
        }
    }
}
