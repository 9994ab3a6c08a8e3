package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes.RollbackStatus;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Follows a rollback to its end, and reports it. */
public final class RollbackWatch {
    private static final Duration POLL = Duration.ofMillis(500);

    /** So many polls in a row may fail, because an election or the restart of a gateway must not end the wait. */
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
        JsonNode answer = waits ? awaitAnswer(first) : first;
        print(answer);
        RollbackStatus status = read(answer);
        return isRunning(status) || isComplete(status) ? 0 : 1;
    }

    public static boolean isComplete(RollbackStatus status) {
        return status.state().equals("done") && !hasLeftKeys(status);
    }

    /** Returns the status at the end. */
    public RollbackStatus await(JsonNode first) throws AdminFailure, InterruptedException {
        return read(awaitAnswer(first));
    }

    private JsonNode awaitAnswer(JsonNode first) throws AdminFailure, InterruptedException {
        RollbackStatus started = read(first);
        JsonNode answer = first;
        RollbackStatus status = started;
        String told = "";
        while (isRunning(status)) {
            String problem = text(status.problem());
            if (!problem.isEmpty() && !problem.equals(told)) {
                admin.warn("the rollback waits. " + problem
                        + " It goes on when the cause has ended; 'coffer admin bucket cancel-rollback "
                        + text(status.bucket()) + "' stops it.");
                told = problem;
            }
            admin.progress("Made " + status.changes() + " changes, " + restoredSize(status));
            answer = poll(started.exactName());
            status = read(answer);
            if (!status.started().equals(started.started())) {
                throw new AdminFailure("the result of the rollback is unknown, because another one has started since");
            }
        }
        return answer;
    }

    private static RollbackStatus read(JsonNode answer) {
        return Answers.read(RollbackStatus.class, answer);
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

    void print(JsonNode answer) {
        if (admin.printsJson()) {
            admin.print(answer);
            return;
        }
        RollbackStatus status = read(answer);
        printResult(status);
        if (!isRunning(status)) {
            printFurtherRollbacks(status);
        }
    }

    /** Prints the state as text, and offers no further rollback. */
    public void printResult(RollbackStatus status) {
        String state = switch (status.state()) {
            case "running" -> "is running";
            case "done" -> hasLeftKeys(status) ? "has ended, but has left some keys" : "is done";
            case "cancelled" -> "was cancelled";
            default -> "has failed";
        };
        String into = status.into().isEmpty() ? "" : " into " + text(status.into());
        admin.print("The rollback of %s to %s%s %s. %s"
                .formatted(text(status.bucket()), text(status.to()), into, state, text(status.problem()))
                .strip());
        admin.print("  Changes made: " + status.changes() + ", with " + restoredSize(status));
        printLeft(status.overtaken(), status.overtakenKeys(), "Overtaken by the writes of clients");
        printLeft(status.failed(), status.failedKeys(), "Failed");
        printLeft(status.altered(), status.alteredKeys(), "Changed in place after the moment");
        if (!isRunning(status)) {
            printAdvice(status);
        }
    }

    private void printAdvice(RollbackStatus status) {
        if (status.failed() > 0) {
            admin.print(
                    "The failed keys were left as they are, because their old bytes cannot be read or a lock forbids the change."
                            + " 'coffer admin verify " + text(status.bucket())
                            + "' names lost versions. If disks are away, roll back again when they have returned.");
        }
        if (status.altered() > 0) {
            admin.print(
                    "The window keeps no former tags, ACLs, metadata or locks. Check those of the keys that were changed in place, and set them again.");
        }
        if (status.disablesLifecycle()) {
            admin.print("Lifecycle rules were disabled. Check the bucket's rules, and enable your own again.");
        }
        if (status.blocksPublicAccess()) {
            admin.print(
                    "Public access was blocked. Check the bucket's policy and ACL before you remove its public-access block.");
        }
        if (!unreadBytes(status).isEmpty()) {
            admin.print(unreadBytes(status));
        }
    }

    /** Returns the warning that the restored bytes were not read; empty if there are none. */
    public static String unreadBytes(RollbackStatus status) {
        String bucket = text(status.into().isEmpty() ? status.bucket() : status.into());
        return status.warning().isEmpty()
                ? ""
                : text(status.warning()) + " 'coffer admin verify " + bucket + "' reads them.";
    }

    private void printFurtherRollbacks(RollbackStatus status) {
        if (status.into().isEmpty() && status.keepsDates() && status.restoredBytes() > 0) {
            admin.print(
                    "The objects have their earlier dates. If a program mirrors the bucket by dates alone, give them new ones:\n  coffer admin bucket rollback "
                            + text(status.bucket()) + " --new-dates --to " + text(status.to())
                            + option("prefix", status.prefix()) + option("key", status.key()));
        }
        if (!status.undoTo().isEmpty()) {
            admin.print("To undo its changes to objects, and all later ones:\n  coffer admin bucket rollback "
                    + text(status.bucket()) + " --to " + text(status.undoTo()) + option("prefix", status.prefix())
                    + option("key", status.key()));
        }
    }

    private void printLeft(long count, List<String> examples, String label) {
        if (count > 0) {
            admin.print("  " + label + ": " + count
                    + (examples.isEmpty() ? "" : ", such as " + text(String.join(",", examples))));
        }
    }

    /** Quotes the value for a shell. Control characters are escaped, so that they do not reach the terminal. */
    private static String option(String name, String value) {
        String quoted = value.replace("'", "'\\''")
                .codePoints()
                .mapToObj(c -> Character.isISOControl(c) ? "'$'\\u%04x''".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
        return value.isEmpty() ? "" : " --" + name + "='" + quoted + "'";
    }

    public static boolean isRunning(RollbackStatus status) {
        return status.state().equals("running");
    }

    private static boolean hasLeftKeys(RollbackStatus status) {
        return status.overtaken() + status.failed() + status.altered() > 0;
    }

    private static String restoredSize(RollbackStatus status) {
        return DataSize.ofBytes(status.restoredBytes()).rounded();
    }

    /** Replaces control characters. Unlike in a table, an empty value stays empty. */
    private static String text(String value) {
        return value.isEmpty() ? "" : Table.printable(value);
    }
}
