package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.common.config.GivenKeys;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.cli.admin.shared.TextFile;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.config.ConfigRoutes.ConfigInEffect;
import io.coffer.gateway.feature.config.ClusterSettings.SettingsOutcome;
import io.coffer.gateway.feature.config.SettingsChange.ChangedSetting;
import io.coffer.gateway.feature.config.SettingsSurvey.SettingInEffect;
import io.coffer.gateway.feature.config.SettingsSurvey.SettingsProblem;
import io.coffer.gateway.feature.config.SettingsSurvey.SilentNode;
import io.coffer.gateway.store.peer.Omission;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** {@code coffer admin config}. */
@Command(
        name = "config",
        description =
                "The settings of all hosts, and those that the cluster stores: logins, ACME, the longest retention, and destinations of alarms and the audit log.",
        synopsisSubcommandLabel = "COMMAND")
public final class ConfigCommand extends Noun {
    private static final String FORCE = "Store the change although hosts ignore it because of their own configuration.";

    /** How long a change may take. Its test contacts several servers, one after the other. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final Columns<ChangedSetting> CHANGES = Columns.of(ChangedSetting.class)
            .add("key", ChangedSetting::key)
            .add("from", ChangedSetting::from)
            .add("to", ChangedSetting::to);

    /** The arguments of a change. */
    static final class Change {
        @Parameters(
                paramLabel = "[SECTION] KEY=VALUE",
                description =
                        "A section such as federation.ldap, and keys within it; or whole keys. Commas separate the items of a list.")
        private List<String> words = List.of();

        @Option(
                names = "--ask",
                paramLabel = "KEY",
                description = "Read a secret from the terminal, or from a line of standard input.")
        private List<String> asked = List.of();

        @Option(
                names = "--file",
                paramLabel = "KEY=FILE",
                description = "Take a value, such as certificates or a secret, from a local file.")
        private Map<String, String> files = new LinkedHashMap<>();

        @Option(names = "--unset", paramLabel = "KEY", description = "Remove a stored value in the same change.")
        private List<String> removed = List.of();

        @Option(names = "--force", description = FORCE)
        private boolean force;

        private String section() {
            return words.isEmpty() || words.getFirst().contains("=") ? "" : words.getFirst();
        }

        private List<String> assignments() {
            return words.subList(section().isEmpty() ? 0 : 1, words.size());
        }

        private boolean isEmpty() {
            return assignments().isEmpty() && asked.isEmpty() && files.isEmpty() && removed.isEmpty();
        }

        private String path(String key) {
            return section().isEmpty() || key.startsWith(section() + '.') ? key : section() + '.' + key;
        }
    }

    @Command(
            name = "show",
            description = "Show the settings in effect on all hosts, and their sources. Secrets are hidden.")
    int show(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "SECTION",
                            defaultValue = "",
                            description = "Show all keys of this section, or this key.")
                    String section,
            @Option(
                            names = "--all",
                            description =
                                    "Also show the settings that have their defaults, and those that identify a node.")
                    boolean all,
            @Option(names = "--differences", description = "Show only the settings that differ between hosts.")
                    boolean differences)
            throws AdminFailure {
        JsonNode answer;
        try (AdminClient client = admin.client()) {
            answer = client.get("config");
        }
        ConfigInEffect config = Answers.read(ConfigInEffect.class, answer);
        Predicate<SettingInEffect> inSection =
                item -> section.isEmpty() || item.key().matches(Pattern.quote(section) + "([.\\[].*)?");
        if (!section.isEmpty() && config.items().stream().noneMatch(inSection)) {
            throw new AdminFailure("no host that has answered has a setting in " + section);
        }
        Predicate<SettingInEffect> selected = inSection.and(item -> !differences || item.differs());
        if (admin.printsJson()) {
            ((ArrayNode) Answers.items(answer))
                    .removeIf(item -> !selected.test(Answers.read(SettingInEffect.class, item)));
            admin.print(answer);
        } else {
            List<SettingInEffect> items =
                    config.items().stream().filter(selected).toList();
            List<SettingInEffect> shown = items.stream()
                    .filter(item -> all || !section.isEmpty() || isNotable(item))
                    .toList();
            admin.write(columns(config).format(shown));
            if (shown.size() < items.size()) {
                admin.print("\nThe other settings have their defaults, or identify a node; --all lists them.");
            }
            printProblems(config.problems());
        }
        if (!config.silent().isEmpty()) {
            throw new AdminFailure("the result is incomplete: " + describe(config.silent()));
        }
        return 0;
    }

    /** Whether a setting is shown without {@code --all}. */
    private static boolean isNotable(SettingInEffect item) {
        return item.differs() || (!item.identifying() && item.source() != GivenKeys.Source.DEFAULT);
    }

    private static Columns<SettingInEffect> columns(ConfigInEffect config) {
        long hosts = config.items().stream()
                .flatMap(item -> item.hosts().stream())
                .distinct()
                .count();
        return Columns.of(SettingInEffect.class)
                .add("key", SettingInEffect::key)
                .add("value", SettingInEffect::value)
                .add("source", ConfigCommand::source)
                .add("roles", SettingInEffect::roles)
                .add("hosts", item -> !item.differs() && item.hosts().size() == hosts ? "all" : item.hosts());
    }

    private static String source(SettingInEffect item) {
        return item.source().name().toLowerCase(Locale.ROOT)
                + (item.fixed() ? ", fixed" : "")
                + (item.differs() ? ", differs" : "");
    }

    @Command(
            name = "set",
            description = "Test settings, and then store and apply them on all hosts, without a restart.")
    int set(@Mixin Change change) throws AdminFailure {
        if (change.isEmpty()) {
            throw misuse("Give at least one KEY=VALUE");
        }
        return store(document(change), change.force);
    }

    @Command(name = "unset", description = "Remove stored settings, so that their defaults apply.")
    int unset(
            @Parameters(arity = "1..*", paramLabel = "KEY", description = "A key or a whole section.")
                    List<String> keys,
            @Option(names = "--force", description = FORCE) boolean force,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(
                admin,
                "Remove the stored settings " + String.join(", ", keys) + "? Secrets among them cannot be read back.");
        return store(Map.of("unset", String.join(",", keys), "force", force), force);
    }

    @Command(
            name = "test",
            description =
                    "Test a change without storing it. Without one, test the settings in effect, or those of one section.")
    int test(@Mixin Change change) throws AdminFailure {
        SettingsOutcome outcome =
                submit(change.isEmpty() ? Map.of("section", change.section()) : document(change), "config", "test");
        if (!admin.printsJson() && !change.isEmpty()) {
            admin.print(
                    outcome.tests().isEmpty()
                            ? "The change is valid, and names no server to test. Nothing was stored."
                            : "Nothing was stored.");
        }
        return 0;
    }

    private Map<String, Object> document(Change change) throws AdminFailure {
        Map<String, String> values = new LinkedHashMap<>();
        for (String word : change.assignments()) {
            String[] keyAndValue = word.split("=", 2);
            if (keyAndValue.length < 2) {
                // The word may be a part of a secret, so it is not quoted.
                throw misuse("Write each setting as KEY=VALUE, in quotes if it has a space");
            }
            put(values, change.path(keyAndValue[0]), keyAndValue[1]);
        }
        for (Map.Entry<String, String> file : change.files.entrySet()) {
            put(values, change.path(file.getKey()), TextFile.read(file.getValue(), "value of " + file.getKey()));
        }
        PasswordPrompt prompt = new PasswordPrompt();
        for (String key : change.asked) {
            put(values, change.path(key), prompt.read(change.path(key)));
        }
        String unset = change.removed.stream().map(change::path).collect(Collectors.joining(","));
        return Map.of("set", values, "unset", unset, "force", change.force);
    }

    private void put(Map<String, String> values, String key, String value) {
        if (values.put(key, value) != null) {
            throw misuse(key + " is given twice; commas separate the items of a list");
        }
    }

    private int store(Map<String, Object> document, boolean force) throws AdminFailure {
        SettingsOutcome outcome = submit(document, "config");
        if (!admin.printsJson()) {
            if (outcome.changes().isEmpty()) {
                admin.print("Nothing has changed.");
            } else {
                admin.write(CHANGES.format(outcome.changes()));
            }
            printProblems(outcome.problems());
            if (!outcome.silent().isEmpty()) {
                admin.print("Not confirmed: " + describe(outcome.silent())
                        + ". A node applies the settings when it returns.");
            }
        }
        if (!force && !outcome.problems().isEmpty()) {
            throw new AdminFailure("the settings are stored, but not every host uses them");
        }
        return 0;
    }

    /** Prints the outcome as JSON, or else its tests. */
    private SettingsOutcome submit(Map<String, ?> document, String... path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            client.waitUpTo(PATIENCE);
            admin.progress("Checking the settings");
            JsonNode answer = client.post(document, path);
            SettingsOutcome outcome = Answers.read(SettingsOutcome.class, answer);
            if (admin.printsJson()) {
                admin.print(answer);
            } else {
                outcome.tests().forEach(test -> admin.print(test.section() + ": " + Table.printable(test.result())));
            }
            return outcome;
        }
    }

    private void printProblems(List<SettingsProblem> problems) {
        problems.forEach(one -> admin.print(one.host() + ": " + Table.printable(one.problem())));
    }

    private static String describe(List<SilentNode> silent) {
        return InspectionCommands.describe(silent.stream()
                .map(one -> new Omission(one.node() + " on " + one.host(), one.reason()))
                .toList());
    }
}
