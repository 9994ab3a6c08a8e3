package io.coffer.deploy.cli.admin.attack;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.gateway.core.error.RequestError;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Takes steps and reports them. A failed one does not stop the others, because a thief may have made it fail. */
final class Steps {
    private final Invocation admin;
    private final ObjectNode report = JsonNodeFactory.instance.objectNode();
    private final ArrayNode done = report.putArray("done");
    private final ArrayNode failed = report.putArray("failed");
    private boolean lacksCode;

    @FunctionalInterface
    interface Step {
        /** Returns a sentence about its result; empty if there is nothing to tell. */
        String run() throws AdminFailure, InterruptedException;
    }

    Steps(Invocation admin) {
        this.admin = admin;
    }

    /**
     * Returns whether it has succeeded.
     *
     * @param task continues the words "could not"
     */
    boolean take(String task, Step step) throws InterruptedException {
        try {
            String result = step.run();
            if (!result.isEmpty()) {
                done.add(result);
                tell(result);
            }
            return true;
        } catch (AdminFailure e) {
            lacksCode |= e.is(RequestError.SECOND_FACTOR_REQUIRED);
            fail(task, e.getMessage());
            return false;
        }
    }

    void fail(String task, @Nullable String cause) {
        String failure = "could not " + task + ": " + cause;
        failed.add(failure);
        admin.warn(failure);
    }

    /** Prints a line for a person. Tenants choose some of the names in it. */
    void tell(String line) {
        if (!admin.printsJson()) {
            admin.print(line.replaceAll("[\\p{Cc}&&[^\\n]]", "?"));
        }
    }

    /** Whether a step has failed for lack of a valid one-time code. */
    boolean lacksCode() {
        return lacksCode;
    }

    int failures() {
        return failed.size();
    }

    ObjectNode report() {
        return report;
    }
}
