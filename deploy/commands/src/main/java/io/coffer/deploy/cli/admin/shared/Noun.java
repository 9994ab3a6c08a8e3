package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.unit.Durations;
import io.coffer.common.unit.Months;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.gateway.api.admin.route.AdminRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** A noun of {@code coffer admin}: a command with subcommands, which by default asks for one of them. {@code Subcommands} adds those that are methods. */
@Command(addMethodSubcommands = false)
public abstract class Noun implements Callable<Integer> {
    @ParentCommand
    public Invocation admin;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws AdminFailure {
        throw misuse("Missing required command");
    }

    /** Prints a whole list. */
    public final int list(String path, Columns<?> columns) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.list(Map.of(), path), columns);
        }
        return 0;
    }

    /** Prints a whole list whose columns name nodes, hosts or disks. */
    public final int listByHost(String path, Function<HostNames, Columns<?>> columns) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.list(Map.of(), path), columns.apply(HostNames.of(client)));
        }
        return 0;
    }

    /** Prints a list that may be very long, one page at a time. */
    public final int listPages(Map<String, ?> parameters, Columns<?> columns, String... path) throws AdminFailure {
        Map<String, Object> paged = new LinkedHashMap<>(parameters);
        paged.put("limit", AdminRequest.MAX_LIMIT);
        PagedTable<?> table = new PagedTable<>(admin, columns);
        try (AdminClient client = admin.client()) {
            client.pages(paged, table::print, path);
        }
        table.end();
        return 0;
    }

    public final int get(String... path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.get(path));
        }
        return 0;
    }

    /** Sends a document, and prints the answer, which must not be empty. */
    public final int post(Map<String, ?> document, String... path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.post(document, path));
        }
        return 0;
    }

    /** Sends a document, and prints the answer if there is one. */
    public final int send(String method, Map<String, ?> document, String... path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode answer = client.send(method, document, path);
            if (answer != null) {
                admin.print(answer);
            }
        }
        return 0;
    }

    public final int delete(boolean force, String... path) throws AdminFailure {
        return submitForced(force, "DELETE", path);
    }

    public final int submitForced(boolean force, String method, String... path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            if (force) {
                admin.progress("Waiting for the store to finish");
            }
            client.ask(method, flag("force", force), path);
        }
        return 0;
    }

    /** The error points to the help of the command that is running. */
    public final ParameterException misuse(String message) {
        ParseResult parsed = spec.commandLine().getParseResult();
        return new ParameterException(
                parsed == null ? spec.commandLine() : parsed.asCommandLineList().getLast(), message);
    }

    /** The typed value of the option {@code --wait}. */
    public final Duration patience(String typed) {
        try {
            return Durations.parse(typed);
        } catch (IllegalArgumentException e) {
            throw misuse("--wait: " + e.getMessage());
        }
    }

    /** A typed month in the form of the admin API. */
    public final String month(String typed) {
        try {
            return Months.parse(typed, InstantSource.system()).toString();
        } catch (IllegalArgumentException e) {
            throw misuse(String.valueOf(e.getMessage()));
        }
    }

    public static Map<String, String> flag(String name, boolean on) {
        return on ? Map.of(name, "true") : Map.of();
    }

    /** A new map of those names whose values are not empty. */
    public static Map<String, Object> given(String... namesAndValues) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            if (!namesAndValues[i + 1].isEmpty()) {
                members.put(namesAndValues[i], namesAndValues[i + 1]);
            }
        }
        return members;
    }

    /** Removes a part of something, and warns if that has changed nothing, because the user then meant another part. */
    public final int removeFrom(String[] whole, String warning, String... part) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            Optional<JsonNode> before = lookUp(client, whole);
            client.submit("DELETE", part);
            if (before.isPresent() && before.equals(lookUp(client, whole))) {
                admin.warn(warning);
            }
        }
        return 0;
    }

    /** A look-up that only serves a warning. It is empty if it fails, because the caller may lack the right to it. */
    public static Optional<JsonNode> lookUp(AdminClient client, String... path) {
        try {
            return Optional.of(Objects.requireNonNullElse(client.ask("GET", Map.of(), path), NullNode.getInstance()));
        } catch (AdminFailure _) {
            return Optional.empty();
        }
    }

    public final int submit(String method, String... path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            client.submit(method, path);
        }
        return 0;
    }
}
