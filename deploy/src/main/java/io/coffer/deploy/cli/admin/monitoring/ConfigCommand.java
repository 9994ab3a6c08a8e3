package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.cli.admin.shared.TextFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin config}. */
@Command(
        name = "config",
        description =
                "The settings of all hosts, and those that the cluster stores: logins, ACME, the longest retention, and destinations of alarms and the audit log.",
        synopsisSubcommandLabel = "COMMAND")
public final class ConfigCommand extends Noun {
    private static final String FORCE = "Store the change although hosts ignore it because of their own configuration.";

    /** A test waits for each of several servers in turn. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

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
        ObjectNode config;
        try (AdminClient client = admin.client()) {
            config = (ObjectNode) client.get("config");
        }
        ArrayNode items = config.withArray("items");
        long hosts = items.valueStream()
                .flatMap(item -> item.path("hosts").valueStream())
                .distinct()
                .count();
        items.removeIf(item ->
                !section.isEmpty() && !item.path("key").asString("").matches(Pattern.quote(section) + "([.\\[].*)?"));
        if (items.isEmpty() && !section.isEmpty()) {
            throw new AdminFailure("no host that has answered has a setting in " + section);
        }
        items.removeIf(item -> differences && !item.path("differs").asBoolean());
        if (admin.printsJson()) {
            admin.print(config);
        } else {
            int before = items.size();
            items.removeIf(item -> !all
                    && section.isEmpty()
                    && !item.path("differs").asBoolean()
                    && (item.path("identifying").asBoolean()
                            || item.path("source").asString("").equals("DEFAULT")));
            items.forEach(item -> describe((ObjectNode) item, hosts));
            admin.print(items, List.of("key", "value", "source", "roles", "hosts"));
            if (items.size() < before) {
                admin.print("\nThe other settings have their defaults, or identify a node; --all lists them.");
            }
            printProblems(config);
        }
        if (!config.path("silent").isEmpty()) {
            throw new AdminFailure("the result is incomplete: " + silent(config));
        }
        return 0;
    }

    private static void describe(ObjectNode item, long hosts) {
        boolean differs = item.path("differs").asBoolean();
        item.put(
                "source",
                item.path("source").asString("").toLowerCase(Locale.ROOT)
                        + (item.path("fixed").asBoolean() ? ", fixed" : "")
                        + (differs ? ", differs" : ""));
        if (!differs && item.path("hosts").size() == hosts) {
            item.put("hosts", "all");
        }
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
        JsonNode outcome =
                submit(change.isEmpty() ? Map.of("section", change.section()) : document(change), "config", "test");
        if (!admin.printsJson() && !change.isEmpty()) {
            admin.print(
                    outcome.path("tests").isEmpty()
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
        JsonNode outcome = submit(document, "config");
        if (!admin.printsJson()) {
            if (outcome.path("changes").isEmpty()) {
                admin.print("Nothing has changed.");
            } else {
                admin.print(outcome.path("changes"), List.of("key", "from", "to"));
            }
            printProblems(outcome);
            if (!outcome.path("silent").isEmpty()) {
                admin.print("Not confirmed: " + silent(outcome) + ". A node applies the settings when it returns.");
            }
        }
        if (!force && !outcome.path("problems").isEmpty()) {
            throw new AdminFailure("the settings are stored, but not every host uses them");
        }
        return 0;
    }

    /** Prints the outcome as JSON, or else its tests. */
    private JsonNode submit(Map<String, ?> document, String... path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            client.waitUpTo(PATIENCE);
            admin.progress("Checking the settings");
            JsonNode outcome = client.post(document, path);
            if (admin.printsJson()) {
                admin.print(outcome);
            } else {
                outcome.path("tests").forEach(test -> printLine(test, "section", "result"));
            }
            return outcome;
        }
    }

    private void printProblems(JsonNode document) {
        document.path("problems").forEach(problem -> printLine(problem, "host", "problem"));
    }

    private void printLine(JsonNode item, String subject, String text) {
        admin.print(item.path(subject).asString("") + ": " + Table.text(text, item.path(text)));
    }

    private static String silent(JsonNode document) {
        List<JsonNode> nodes = new ArrayList<>();
        for (JsonNode one : document.path("silent")) {
            String name =
                    one.path("node").asString("") + " on " + one.path("host").asString("");
            nodes.add(((ObjectNode) one.deepCopy()).put("node", name));
        }
        return InspectionCommands.describe(nodes);
    }
}
