package io.coffer.deploy.cli.admin;

import io.coffer.common.unit.DataSize;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin backup-target}. */
@Command(name = "backup-target", description = "Set up a protected bucket and a key for a backup program.")
final class BackupTargetCommand extends Noun {
    @Parameters(paramLabel = "BUCKET")
    private String bucket = "";

    @Option(names = "--for", required = true, paramLabel = "PROGRAM", description = "restic, veeam, proxmox or rclone.")
    private String program = "";

    @Option(
            names = "--window",
            paramLabel = "LENGTH",
            description =
                    "The recovery window. Default: that of the bucket or the profile, or else 14d. Veeam needs none.")
    private @Nullable String window;

    @Option(names = "--quota", paramLabel = "SIZE", description = "The quota of the bucket, such as 2TiB.")
    private @Nullable String quota;

    @Option(
            names = "--account",
            paramLabel = "NAME",
            description = "The owner of the bucket and the key. Default: the caller")
    private @Nullable String account;

    @Option(names = "--existing", description = "Accept a bucket that exists. The key then reaches all its files.")
    private boolean existing;

    @Override
    public Integer call() throws AdminFailure {
        Map<String, Object> wanted = given("bucket", bucket, "program", program);
        wanted.put("existing", existing);
        Optional.ofNullable(window).ifPresent(value -> wanted.put("window", value));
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
            admin.print("# The bucket %s is ready. Recovery window: %s. Object Lock: %s.%s"
                    .formatted(
                            bucket,
                            WindowCommand.span(target.path("windowSeconds")),
                            target.path("objectLock").asBoolean(false) ? "on" : "off",
                            quota == null
                                    ? ""
                                    : " Quota: " + DataSize.parse(quota).shortest() + "."));
            admin.print("# Keep these lines, because the secret is never shown again.");
            target.path("lines").forEach(line -> admin.print(line.asString("")));
        }
        return 0;
    }
}
