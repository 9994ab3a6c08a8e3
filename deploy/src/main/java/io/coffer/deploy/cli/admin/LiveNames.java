package io.coffer.deploy.cli.admin;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;

/** The kinds of names that the completion of a shell gets from the store. An argument has the kind that its option, its label or its subject is named after. */
public enum LiveNames {
    HOST("nodes", "host"),
    NODE("nodes", "node"),
    DISK("disks", "disk"),
    BUCKET("buckets", "name"),
    TENANT("tenants", "name"),
    ACCOUNT("accounts", "name"),
    USER("users", "name"),
    GROUP("groups", "name"),
    ROLE("roles", "name"),
    POLICY("policies", "name"),
    KEY("keys", "accessKey"),
    TOKEN("tokens", "id"),
    JOB("jobs", "name"),
    REMOTE("remotes", "name"),
    TIER("tiers", "name"),
    DOMAIN("domains", "name"),
    PROFILE("profiles", "name"),
    PROTECTION("protection/policies", "name");

    /** The labels that mean a kind under every subject. */
    private static final Set<String> LABELS =
            Set.of("HOST", "NODE", "DISK", "BUCKET", "TENANT", "ACCOUNT", "USER", "GROUP", "JOB", "DOMAIN", "PROFILE");

    private static final Set<String> OPTIONS = Set.of(
            "--host", "--node", "--bucket", "--tenant", "--account", "--user", "--group", "--role", "--protection");

    /** Tenants choose names. One must not become an option or a file of arguments, or send commands to the terminal. */
    private static final Pattern HARMLESS = Pattern.compile("[\\p{L}\\p{N}_/][^\\p{C}\\p{Zl}\\p{Zp}]*");

    private final String path;
    private final String member;

    LiveNames(String path, String member) {
        this.path = path;
        this.member = member;
    }

    /** @param command a command of {@code coffer admin} */
    public static Optional<LiveNames> of(CommandSpec command, ArgSpec argument) {
        String label = argument.paramLabel();
        if (argument instanceof OptionSpec option) {
            return OPTIONS.contains(option.longestName())
                    ? named(option.longestName().substring(2))
                    : Optional.empty();
        }
        CommandSpec subject = command.parent();
        if (LABELS.contains(label)) {
            boolean isNew = command.name().equals("create") && subject.name().equalsIgnoreCase(label);
            return isNew ? Optional.empty() : named(label);
        }
        if (label.equals("POLICY")) {
            return Optional.of(PROTECTION);
        }
        boolean existsInSubject = label.matches("NAME|ID|CLASS")
                && !command.name().matches("create|add|define|.*-inline")
                && subject.parent().userObject() instanceof AdminCommand
                && argument.equals(command.positionalParameters().getFirst());
        return existsInSubject ? named(subject.name()) : Optional.empty();
    }

    private static Optional<LiveNames> named(String word) {
        return Stream.of(values())
                .filter(kind -> kind.name().equals(word.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    /**
     * Returns nothing if the store refuses or does not answer in time.
     *
     * @param account the typed value of {@code --account}; empty for none
     */
    public List<String> fetch(AdminCommand admin, String account, String prefix, Duration patience)
            throws InterruptedException {
        FutureTask<List<String>> call = new FutureTask<>(() -> {
            try (AdminClient client = admin.client()) {
                return items(client, account.isEmpty() ? AdminScopeCheck.OWN_ACCOUNT : account, prefix)
                        .valueStream()
                        .map(item -> item.path(member).asString(""))
                        .filter(HARMLESS.asMatchPredicate())
                        .toList();
            }
        });
        Thread.ofVirtual().start(call);
        try {
            return call.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            call.cancel(true);
            return List.of();
        }
    }

    private JsonNode items(AdminClient client, String account, String prefix) throws AdminFailure {
        Map<String, String> narrowed = prefix.isEmpty() ? Map.of() : Map.of("prefix", prefix);
        return switch (this) {
            case HOST, NODE, DISK -> HostNames.of(client).addTo(client.list(Map.of(), path));
            case USER, GROUP, ROLE -> client.list(narrowed, "accounts", account, path);
            case POLICY ->
                client.list(narrowed, "accounts", account, path)
                        .addAll(client.list(Map.of("builtIn", "true"), "accounts", account, path));
            case KEY -> client.list(Map.of("users", "true"), path);
            case BUCKET -> buckets(client, narrowed);
            case TENANT, ACCOUNT, TOKEN, JOB, REMOTE, TIER, DOMAIN, PROFILE, PROTECTION ->
                client.list(Map.of(), path.split("/"));
        };
    }

    private static JsonNode buckets(AdminClient client, Map<String, String> narrowed) throws AdminFailure {
        try {
            return client.list(narrowed, "buckets");
        } catch (AdminFailure e) {
            if (!e.code().equals("AccessDenied")) {
                throw e;
            }
            return client.list(narrowed, "own-buckets");
        }
    }
}
