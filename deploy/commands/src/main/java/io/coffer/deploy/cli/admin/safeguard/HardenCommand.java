package io.coffer.deploy.cli.admin.safeguard;

import io.coffer.deploy.cli.admin.bucket.BackupTargetCommand;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.safeguard.HardeningCheck;
import io.coffer.gateway.api.admin.setup.KnownTargetRoutes.ListedTarget;
import io.coffer.gateway.feature.hardening.Check;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin harden}. */
@Command(
        name = "harden",
        description =
                "Show which protections against a stolen key are missing, and offer to set them at a terminal. The exit code is 3 if any is missing.")
public final class HardenCommand extends Noun {
    private static final int INCOMPLETE = 3;
    private static final int SHOWN_NAMES = 10;

    static final String LIMITED_KEYS =
            "Keys from 'coffer admin backup-target', and other keys with their own policy or expiry, keep working when the second factor is required.";
    static final String EXPECTED_ALARM =
            "Switching approvals on raises the alarm PROTECTION_WEAKENED, because an approval can purge a recovery window early.\n"
                    + "This also tests the alarm messages: check that one reaches you, and then run 'coffer admin alarm acknowledge --weakened'.";

    /** The things outside the cluster that a step needs, by the id of its check. */
    private static final Map<String, String> NEEDS = Map.of(
            "alarms", "a mail server or a webhook, for alarms",
            "audit-log", "a syslog server or a webhook, for the audit log",
            "recovery-key", "a safe place for the recovery key",
            "backups", "another S3 store or a network mount, for metadata backups",
            "second-factor", "an authenticator app, for the second factor");

    @Option(names = "--check", description = "Only show the list, and ask nothing.")
    private boolean check;

    @Option(
            names = "--bound-targets",
            description = "First give all present and future backup targets a quota and a longest lock of 400 days.")
    private boolean boundTargets;

    @Override
    public Integer call() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            if (boundTargets) {
                client.submit("POST", "backup-target-bounds");
            }
            List<HardeningCheck> checks = show(client);
            if (!missing(checks).isEmpty()) {
                noteNeeds(checks);
                if (!check && !admin.printsJson() && admin.terminal().isPresent()) {
                    new HardenDialogue(admin, client).run();
                    admin.print("");
                    checks = show(client);
                } else if (missing(checks).contains("approvals")) {
                    admin.note("\n" + EXPECTED_ALARM);
                }
            }
            return missing(checks).isEmpty() ? 0 : INCOMPLETE;
        }
    }

    /** Prints the checks, and returns them. */
    private List<HardeningCheck> show(AdminClient client) throws AdminFailure {
        JsonNode items = client.list(Map.of(), "hardening");
        List<HardeningCheck> checks = Answers.readAll(HardeningCheck.class, items);
        if (admin.printsJson()) {
            admin.print(items);
        } else {
            checks.forEach(one -> admin.print(describe(one)));
            if (checks.stream().anyMatch(one -> one.id().equals("backup-targets"))) {
                BackupTargetCommand.showTargets(admin, client.list(ListedTarget.class, Map.of(), "backup-targets"));
            }
        }
        if (checks.stream().anyMatch(one -> one.id().equals("operator-keys") && one.state() != Check.Result.MET)) {
            admin.note("\n" + LIMITED_KEYS);
        }
        return checks;
    }

    private void noteNeeds(List<HardeningCheck> checks) {
        List<String> needs = missing(checks).stream()
                .filter(NEEDS::containsKey)
                .map(NEEDS::get)
                .toList();
        if (!needs.isEmpty()) {
            admin.note(
                    "\nThe missing steps need the following outside the cluster. You can skip a step, and return to it later.\n  - "
                            + String.join("\n  - ", needs));
        }
    }

    private static List<String> missing(List<HardeningCheck> checks) {
        return checks.stream()
                .filter(one -> one.state() == Check.Result.MISSING)
                .map(HardeningCheck::id)
                .toList();
    }

    static String describe(HardeningCheck check) {
        int more = check.affected() - SHOWN_NAMES;
        String heading = "%-13s%s"
                .formatted(check.state().name().toLowerCase(Locale.ROOT).replace('_', ' '), check.title());
        return check.state() == Check.Result.MET
                ? heading
                : Stream.of(
                                heading,
                                check.finding(),
                                check.names().stream()
                                        .limit(SHOWN_NAMES)
                                        .collect(Collectors.joining(
                                                ", ", "  ", more > 0 ? " and " + more + " more" : "")),
                                check.remedy())
                        .filter(line -> !line.isBlank())
                        .map(line -> line.replaceAll("\\p{Cc}", "?"))
                        .collect(Collectors.joining("\n" + " ".repeat(13)));
    }
}
