package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Table;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Follows a rollback to its end, and reports it. */
public final class RollbackWatch {
    private static final Duration POLL = Duration.ofMillis(500);

    /** An election or the restart of a gateway must not end the wait. */
    private static final int MAX_FAILED_POLLS = 60;

    private static final Set<String> PASSING_FAILURES = Set.of("", "ServiceUnavailable", "SlowDown");

    private final Invocation admin;
    private final AdminClient client;

    public RollbackWatch(Invocation admin, AdminClient client) {
        this.admin = admin;
        this.client = client;
    }

    /** Returns the exit code, which is 1 if the rollback has ended without making all its changes. */
    int report(JsonNode first, boolean waits) throws AdminFailure, InterruptedException {
        JsonNode status = waits ? await(first) : first;
        print(status);
        return isRunning(status) || isComplete(status) ? 0 : 1;
    }

    public static boolean isComplete(JsonNode status) {
        return text(status, "state").equals("done") && !hasLeftKeys(status);
    }

    /** Returns the status at the end. */
    public JsonNode await(JsonNode first) throws AdminFailure, InterruptedException {
        JsonNode status = first;
        String told = "";
        while (isRunning(status)) {
            String problem = text(status, "problem");
            if (!problem.isEmpty() && !problem.equals(told)) {
                admin.warn("the rollback waits. " + problem
                        + " It goes on when the cause has ended; 'coffer admin bucket cancel-rollback "
                        + text(status, "bucket") + "' stops it.");
                told = problem;
            }
            admin.progress("Made " + text(status, "changes") + " changes, " + text(status, "restoredBytes"));
            status = poll(text(first, "exactName"));
            if (!status.path("started").equals(first.path("started"))) {
                throw new AdminFailure("the result of the rollback is unknown, because another one has started since");
            }
        }
        return status;
    }

    private JsonNode poll(String bucket) throws AdminFailure, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Thread.sleep(POLL);
            try {
                return client.get("buckets", bucket, "rollback");
            } catch (AdminFailure e) {
                if (attempt == MAX_FAILED_POLLS || !PASSING_FAILURES.contains(e.code())) {
                    throw new AdminFailure(
                            e.getMessage()
                                    + ". The rollback was not cancelled: see 'coffer admin bucket rollback-status "
                                    + bucket + "'",
                            e.code());
                }
            }
        }
    }

    public void print(JsonNode status) {
        if (admin.printsJson()) {
            admin.print(status);
            return;
        }
        printResult(status);
        if (!isRunning(status)) {
            printFurtherRollbacks(status);
        }
    }

    /** Prints the state as text, and offers no further rollback. */
    public void printResult(JsonNode status) {
        String state = switch (text(status, "state")) {
            case "running" -> "is running";
            case "done" -> hasLeftKeys(status) ? "has ended, but has left some keys" : "is done";
            case "cancelled" -> "was cancelled";
            default -> "has failed";
        };
        String into = text(status, "into").isEmpty() ? "" : " into " + text(status, "into");
        admin.print("The rollback of %s to %s%s %s. %s"
                .formatted(text(status, "bucket"), text(status, "to"), into, state, text(status, "problem"))
                .strip());
        admin.print("  Changes made: " + text(status, "changes") + ", with " + text(status, "restoredBytes"));
        printLeft(status, "overtaken", "Overtaken by the writes of clients");
        printLeft(status, "failed", "Failed");
        printLeft(status, "altered", "Changed in place after the moment");
        if (!isRunning(status)) {
            printAdvice(status);
        }
    }

    private void printAdvice(JsonNode status) {
        if (status.path("failed").asLong(0) > 0) {
            admin.print(
                    "The failed keys were left as they are, because their old bytes cannot be read or a lock forbids the change."
                            + " 'coffer admin verify " + text(status, "bucket")
                            + "' names lost versions. If disks are away, roll back again when they have returned.");
        }
        if (status.path("altered").asLong(0) > 0) {
            admin.print(
                    "The window keeps no former tags, ACLs, metadata or locks. Check those of the keys that were changed in place, and set them again.");
        }
        if (status.path("disablesLifecycle").asBoolean(false)) {
            admin.print("Lifecycle rules were disabled. Check the bucket's rules, and enable your own again.");
        }
        if (status.path("blocksPublicAccess").asBoolean(false)) {
            admin.print(
                    "Public access was blocked. Check the bucket's policy and ACL before you remove its public-access block.");
        }
        if (!unreadBytes(status).isEmpty()) {
            admin.print(unreadBytes(status));
        }
    }

    /** Returns the warning that the restored bytes were not read; empty if there are none. */
    public static String unreadBytes(JsonNode status) {
        String bucket = text(status, text(status, "into").isEmpty() ? "bucket" : "into");
        return text(status, "warning").isEmpty()
                ? ""
                : text(status, "warning") + " 'coffer admin verify " + bucket + "' reads them.";
    }

    private void printFurtherRollbacks(JsonNode status) {
        if (text(status, "into").isEmpty()
                && status.path("keepsDates").asBoolean(false)
                && status.path("restoredBytes").asLong(0) > 0) {
            admin.print(
                    "The objects have their earlier dates. If a program mirrors the bucket by dates alone, give them new ones:\n  coffer admin bucket rollback "
                            + text(status, "bucket") + " --new-dates --to " + text(status, "to")
                            + option(status, "prefix") + option(status, "key"));
        }
        if (!text(status, "undoTo").isEmpty()) {
            admin.print("To undo its changes to objects, and all later ones:\n  coffer admin bucket rollback "
                    + text(status, "bucket") + " --to " + text(status, "undoTo") + option(status, "prefix")
                    + option(status, "key"));
        }
    }

    private void printLeft(JsonNode status, String member, String label) {
        if (status.path(member).asLong(0) > 0) {
            admin.print("  " + label + ": " + text(status, member)
                    + (status.path(member + "Keys").isEmpty() ? "" : ", such as " + text(status, member + "Keys")));
        }
    }

    /** Quotes the value for a shell. Control characters are escaped, so that they do not reach the terminal. */
    private static String option(JsonNode status, String name) {
        String value = status.path(name).asString("");
        String quoted = value.replace("'", "'\\''")
                .codePoints()
                .mapToObj(c -> Character.isISOControl(c) ? "'$'\\u%04x''".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
        return value.isEmpty() ? "" : " --" + name + "='" + quoted + "'";
    }

    public static boolean isRunning(JsonNode status) {
        return text(status, "state").equals("running");
    }

    private static boolean hasLeftKeys(JsonNode status) {
        return status.path("overtaken").asLong(0)
                        + status.path("failed").asLong(0)
                        + status.path("altered").asLong(0)
                > 0;
    }

    /** Unlike in a table, an empty value stays empty. */
    private static String text(JsonNode status, String member) {
        JsonNode value = status.path(member);
        return !value.isArray() && value.asString("").isEmpty() ? "" : Table.text(member, value);
    }
}
