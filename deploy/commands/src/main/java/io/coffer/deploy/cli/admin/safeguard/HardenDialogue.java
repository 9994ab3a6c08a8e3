package io.coffer.deploy.cli.admin.safeguard;

import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.unit.Durations;
import io.coffer.deploy.backup.S3Location;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.SavedFile;
import io.coffer.deploy.cli.admin.shared.BareMinutes;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUser;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownUser;
import io.coffer.gateway.api.admin.identity.SecondFactorRoutes.SecondFactorState;
import io.coffer.gateway.api.admin.monitoring.DiskBackupReport;
import io.coffer.gateway.api.admin.monitoring.HealthOperations.HealthReport;
import io.coffer.gateway.api.admin.recovery.WindowRoutes.ShownWindow;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.api.admin.safeguard.HardeningCheck;
import io.coffer.gateway.api.admin.safeguard.SafeguardRoutes.SafeguardSettings;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.feature.hardening.Check;
import io.coffer.gateway.feature.health.DiskBackupHealth;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The questions of {@code coffer admin harden}. Each step reads the store's state and runs ordinary commands, so a run can be interrupted and repeated.
 * The safeguards come last, because most other steps would then need approval.
 */
final class HardenDialogue {
    private static final int PASSPHRASE_BYTES = 32;
    private static final Pattern PROPOSED_RETENTION = Pattern.compile("longest-retention=(\\d+d)");

    private final Invocation admin;
    private final AdminClient client;

    /** The answers given in the current step, by question. They are the defaults when the step is tried again. */
    private final Map<String, String> answers = new HashMap<>();

    HardenDialogue(Invocation admin, AdminClient client) {
        this.admin = admin;
        this.client = client;
    }

    @FunctionalInterface
    private interface Step {
        void run() throws AdminFailure;
    }

    void run() throws AdminFailure {
        if (client.get(Sender.class, "whoami").operator() != OperatorRole.FULL) {
            admin.print("\nOnly a full operator can change these.");
            return;
        }
        offerFor("alarms", "Set a destination for alarms?", this::alarms);
        offerFor("audit-log", "Send the audit log to another machine?", this::auditLog);
        offerFor(
                "recovery-key",
                "Store and confirm the recovery key, with which the data disks bring the cluster back?",
                this::recoveryKey);
        offerFor("backups", "Schedule hourly backups of the metadata?", this::backups);
        offerFor(
                "recovery-windows",
                "Give every unprotected bucket a recovery window? Deleted data then take space until it has passed.",
                this::windows);
        offerFor(
                "new-buckets",
                "Give new buckets a recovery window?",
                () -> command("profile", "set", "s3.recovery-window-days=" + days()));
        offerFor(
                "target-bounds",
                "Give backup targets a quota, and refuse holds and locks of more than 400 days in them? You can change both for each target.",
                () -> client.submit("POST", "backup-target-bounds"));
        longestRetention();
        if (isMissing("second-factor") || isMissing("approvals")) {
            operators();
            attempt(this::safeguards);
        }
    }

    private void alarms() throws AdminFailure {
        String to = ask("Mail addresses, or the URL of a webhook", "");
        if (to.contains("://")) {
            webhook("alarms.webhook", to);
            return;
        }
        String server = ask("Mail server, as HOST:PORT", "");
        List<String> words = new ArrayList<>(List.of(
                "config",
                "set",
                "alarms.email",
                "to=" + to,
                "server=" + server,
                "security=" + ask("Its security: starttls, tls or none", server.endsWith(":465") ? "tls" : "starttls"),
                "from=" + ask("Sender's address", "")));
        if (agrees("Does it need a login?")) {
            words.addAll(List.of("user=" + ask("User", ""), "--ask=password"));
        }
        admin.run(Map.of(), words);
    }

    private void auditLog() throws AdminFailure {
        String address = ask("A syslog server such as tls://HOST:6514, or the URL of a webhook", "");
        if (address.matches("(?i)https?://.*")) {
            webhook("audit.webhook", address);
        } else {
            command("config", "set", "audit.syslog", "address=" + address);
        }
    }

    private void webhook(String section, String url) throws AdminFailure {
        List<String> words = new ArrayList<>(List.of("config", "set", section, "url=" + url));
        if (agrees("Does it need a token?")) {
            words.add("--ask=token");
        }
        admin.run(Map.of(), words);
    }

    private void recoveryKey() throws AdminFailure {
        DiskBackupReport backup = client.get(HealthReport.class, "health").diskBackup();
        boolean shown = backup == null || backup.recoveryKey() != DiskBackupHealth.Key.UNSHOWN;
        if (!shown || !agrees("Do you have the key that was shown last? Otherwise, a new one replaces it.")) {
            command("recovery-key", "create");
        }
        admin.print("When it is stored, enter it from there.");
        command("recovery-key", "confirm");
    }

    private void backups() throws AdminFailure {
        String place = ask(
                "s3://BUCKET/PREFIX in another store, or a directory that the server mounts from another machine", "");
        Map<String, String> access = S3Location.isS3(place)
                ? Map.of(
                        "AWS_ENDPOINT_URL",
                        ask("Endpoint of that store", ""),
                        "AWS_REGION",
                        ask("Its region", AdminClient.REGION),
                        "AWS_ACCESS_KEY_ID",
                        ask("Its access key", ""),
                        "AWS_SECRET_ACCESS_KEY",
                        new PasswordPrompt().read("Its secret key"),
                        "AWS_SESSION_TOKEN",
                        "")
                : Map.of();
        String typed = ask("File with the passphrase, which is created if it is missing", "coffer-backup.key");
        File key = new File(
                        typed.startsWith("~/")
                                ? admin.connection().environment().getOrDefault("HOME", "~") + typed.substring(1)
                                : typed)
                .getAbsoluteFile();
        if (!key.exists()) {
            byte[] passphrase = new byte[PASSPHRASE_BYTES];
            new SecureRandom().nextBytes(passphrase);
            try {
                new SavedFile(key)
                        .save(new ByteArrayInputStream((Base64.getEncoder().encodeToString(passphrase) + '\n')
                                .getBytes(StandardCharsets.US_ASCII)));
            } catch (IOException e) {
                throw new AdminFailure("can't create " + key + ": " + e.getMessage());
            }
        }
        admin.run(
                access,
                List.of(
                        "backup",
                        "schedule",
                        "--every=1h",
                        "--last=24",
                        "--days=30",
                        "--key-file=" + key,
                        "--",
                        place));
        admin.print("Keep a copy of " + key + " away from this store. No backup can be restored without it.");
    }

    /** Sets the missing recovery windows. The check names only some buckets at a time, so it is repeated. */
    private void windows() throws AdminFailure {
        long wanted = Duration.ofDays(Long.parseLong(days())).toSeconds();
        Set<String> done = new HashSet<>();
        for (List<String> open; !done.containsAll(open = namesIn("recovery-windows")); ) {
            for (String bucket : open) {
                // A longer window is listed only if a shortening is pending. Setting its length again cancels that.
                client.edit(() -> {
                    ShownWindow window = client.get(ShownWindow.class, "buckets", bucket, "window");
                    long length = Math.max(wanted, window.lengthSeconds());
                    client.replace(
                            window.revision(),
                            Map.of("length", Durations.print(Duration.ofSeconds(length))),
                            "buckets",
                            bucket,
                            "window");
                });
                done.add(bucket);
                admin.progress("Setting windows: " + done.size());
            }
        }
        admin.print("Buckets with a new window: " + done.size());
    }

    private String days() throws AdminFailure {
        String typed = ask("Its length in days", "14");
        try {
            Duration length = Durations.parse(typed.matches("\\d+") ? typed + 'd' : typed);
            if (length.isPositive() && length.equals(Duration.ofDays(length.toDays()))) {
                return String.valueOf(length.toDays());
            }
        } catch (IllegalArgumentException e) {
            // The failure below covers this case too.
        }
        throw new AdminFailure("the length must be a number of days, such as 14");
    }

    /** Offers the limit that the check's remedy proposes. It proposes one only if the limit is missing and the cluster can store it. */
    private void longestRetention() throws AdminFailure {
        Matcher proposal = PROPOSED_RETENTION.matcher(
                check("longest-retention").map(HardeningCheck::remedy).orElse(""));
        if (!proposal.find()) {
            return;
        }
        offer(
                "Refuse very long retentions in all buckets, so that a thief cannot lock the store's space for good?",
                () -> {
                    admin.print(
                            "Archives with longer retentions need a longer value, and raising it later is a protected act.");
                    String typed = ask("Longest retention", proposal.group(1));
                    BareMinutes.check(admin, typed, false);
                    command(
                            "config",
                            "set",
                            "locks",
                            "longest-retention=" + (typed.matches("\\d+") ? typed + 'd' : typed));
                });
    }

    private void operators() throws AdminFailure {
        if (!isEnrolled("")) {
            offer(
                    "Set up an authenticator app for the root? Commands on the hosts will ask for a code, and then not again for an hour.",
                    () -> enrol(""));
        }
        for (String name : operatorNames()) {
            if (!isEnrolled(name)) {
                offer("Set up an authenticator app for " + name + '?', () -> enrol(name));
            }
        }
        boolean more = true;
        while (more) {
            List<String> names = operatorNames();
            more = offer(
                    names.isEmpty()
                            ? "Add a named operator, beginning with yourself? Two of them can approve for each other, but the shared root cannot."
                            : "Add another operator besides " + String.join(", ", names) + '?',
                    this::addOperator);
        }
        if (operatorNames().isEmpty()
                && !client.get(SafeguardSettings.class, "safeguards").approvals()) {
            offer(
                    "Set a password for the root? You can then disable a stolen key at once, and still veto.",
                    () -> command("account", "password", "--", AdminScopeCheck.OWN_ACCOUNT));
        }
    }

    /** The role comes last, because its approval would hold only for the credentials that exist by then. */
    private void addOperator() throws AdminFailure {
        String name = ask("Name", "");
        String[] user = {"accounts", AdminScopeCheck.OWN_ACCOUNT, "users", name};
        try {
            client.post(Map.of("name", name), "accounts", AdminScopeCheck.OWN_ACCOUNT, "users");
        } catch (AdminFailure e) {
            if (!e.is(RequestError.ENTITY_ALREADY_EXISTS)) {
                throw e;
            }
            if (!agrees("This user exists. Give it the role 'full', with the password and keys that it has?")) {
                return;
            }
        }
        if (!client.get(ShownUser.class, user).hasPassword()) {
            command("user", "password", "--", name);
        }
        if (!isEnrolled(name)) {
            enrol(name);
        }
        if (agrees("Create a key with which " + name + " runs 'coffer admin'?")) {
            command("key", "create", "--user=" + name);
        }
        try {
            client.put(Map.of("role", "full"), "accounts", AdminScopeCheck.OWN_ACCOUNT, "users", name, "operator");
        } catch (AdminFailure e) {
            throw e.is(RequestError.APPROVAL_REQUIRED)
                    ? new AdminFailure(
                            e.getMessage() + " The command to repeat is 'coffer admin user operator " + name
                                    + " full'.",
                            e.code())
                    : e;
        }
        admin.print(name + " is a full operator, and signs in to the console with the account "
                + client.get(Sender.class, "whoami").account() + '.');
    }

    private List<String> operatorNames() throws AdminFailure {
        return client
                .list(ListedUser.class, Map.of("operators", "true"), "accounts", AdminScopeCheck.OWN_ACCOUNT, "users")
                .stream()
                .filter(ListedUser::enabled)
                .map(ListedUser::name)
                .toList();
    }

    /** @param user empty for the root */
    private boolean isEnrolled(String user) throws AdminFailure {
        Map<String, Object> person = Noun.given("account", AdminScopeCheck.OWN_ACCOUNT, "user", user);
        return Answers.read(SecondFactorState.class, client.getWith(person, "second-factor"))
                .enrolled();
    }

    private void enrol(String user) throws AdminFailure {
        command("second-factor", "enrol", "--account=" + AdminScopeCheck.OWN_ACCOUNT, "--user=" + user);
    }

    private void safeguards() throws AdminFailure {
        Map<String, Object> rule = new HashMap<>();
        if (!client.get(SafeguardSettings.class, "safeguards").secondFactor() && wantsSecondFactor()) {
            rule.put("secondFactor", true);
        }
        if (isMissing("approvals")) {
            admin.print(
                    "\nApprovals also delay new join lines, operators and destinations, so let all hosts join first.");
            admin.print(HardenCommand.EXPECTED_ALARM);
            if (isMissing("alarms")) {
                admin.warn("alarms do not reach you, so a thief's request could wait out its time unnoticed");
            }
            if (agrees("Require a second person or a waiting time for destructive acts?")) {
                String wait = ask("Waiting time, in which you will certainly read an alarm", "3d");
                BareMinutes.check(admin, wait, false);
                rule.put("approvals", true);
                rule.put("waitingTime", wait);
            }
        }
        if (!rule.isEmpty() && agrees("Switch this on now? Switching it off will be protected in the same way.")) {
            admin.print(client.sendWith("PATCH", Map.of(), rule, "safeguards"));
            if (rule.containsKey("secondFactor")) {
                admin.print("A code lasts for an hour, so commands ask for none within an hour of your last one.");
            }
        }
    }

    private boolean wantsSecondFactor() throws AdminFailure {
        admin.print("");
        if (!client.get(SecondFactorState.class, "second-factor").enrolled()) {
            admin.print("The second factor can be required once you have a device yourself.");
            return false;
        }
        check("operator-keys")
                .filter(keys -> keys.state() != Check.Result.MET)
                .ifPresent(keys -> admin.print(HardenCommand.describe(keys)));
        List<String> without = namesIn("second-factor");
        if (!without.isEmpty()) {
            admin.warn("these operators have no device, and could then only read: " + String.join(", ", without));
        }
        admin.print(HardenCommand.LIMITED_KEYS);
        return agrees(
                "Require the second factor? Programs with an unlimited key of the root or an operator then stop writing.");
    }

    private Optional<HardeningCheck> check(String id) throws AdminFailure {
        return client.list(HardeningCheck.class, Map.of(), "hardening").stream()
                .filter(one -> one.id().equals(id))
                .findFirst();
    }

    /** The buckets or people that a check objects to. */
    private List<String> namesIn(String id) throws AdminFailure {
        return check(id).map(HardeningCheck::names).orElse(List.of());
    }

    private boolean isMissing(String id) throws AdminFailure {
        return check(id).filter(one -> one.state() == Check.Result.MISSING).isPresent();
    }

    private void offerFor(String id, String question, Step step) throws AdminFailure {
        if (isMissing(id)) {
            offer(question, step);
        }
    }

    /** Returns whether the offer was taken. */
    private boolean offer(String question, Step step) {
        admin.print("");
        boolean taken = agrees(question);
        if (taken) {
            attempt(step);
        }
        return taken;
    }

    private void attempt(Step step) {
        answers.clear();
        while (true) {
            try {
                step.run();
                return;
            } catch (AdminFailure e) {
                admin.print("This step is not done: " + e.getMessage());
                if (e.is(RequestError.APPROVAL_REQUIRED) || !agrees("Try it again?")) {
                    return;
                }
            }
        }
    }

    private void command(String... words) throws AdminFailure {
        admin.run(Map.of(), List.of(words));
    }

    private boolean agrees(String question) {
        return Confirmation.agrees(admin.terminal(), question);
    }

    /** @param usual the default; empty if an answer is required */
    private String ask(String question, String usual) throws AdminFailure {
        String fallback = answers.getOrDefault(question, usual);
        String answer = admin.terminal()
                .ask(question + (fallback.isEmpty() ? "" : " [" + fallback + ']') + ": ")
                .strip();
        if (answer.isEmpty() && fallback.isEmpty()) {
            throw new AdminFailure("no answer was given");
        }
        String taken = answer.isEmpty() ? fallback : answer;
        answers.put(question, taken);
        return taken;
    }
}
