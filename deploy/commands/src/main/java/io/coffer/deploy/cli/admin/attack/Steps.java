package io.coffer.deploy.cli.admin.attack;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.core.error.RequestError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes steps and reports them. A failed one does not stop the others, because a thief may have made it fail. */
final class Steps {
    private final Invocation admin;
    private final List<String> done = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();
    private boolean lacksCode;

    /** The output with {@code --json}. The members of the plan follow the results. */
    private record Report(
            List<String> done,
            List<String> failed,
            @JsonUnwrapped @Nullable Record plan) {}

    @FunctionalInterface
    interface Step {
        /** Returns a sentence about its result; empty if there is nothing to tell. */
        String run() throws AdminFailure, InterruptedException;
    }

    Steps(Invocation admin) {
        this.admin = admin;
    }

    /**
     * Takes a step, and returns whether it has succeeded.
     *
     * @param task continues the words "could not"
     */
    boolean take(String task, Step step) throws InterruptedException {
        try {
            String result = step.run();
            if (!result.isEmpty()) {
                done.add(result);
                print(result);
            }
            return true;
        } catch (AdminFailure e) {
            lacksCode |= e.is(RequestError.SECOND_FACTOR_REQUIRED);
            fail(task, e.getMessage());
            return false;
        } catch (Answers.Unreadable e) {
            fail(task, e.getMessage());
            return false;
        }
    }

    void fail(String task, @Nullable String cause) {
        String failure = "could not " + task + ": " + cause;
        failed.add(failure);
        admin.warn(failure);
    }

    /** Prints a line for a person. Control characters are replaced, because tenants choose some of the names in it. */
    void print(String line) {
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

    /**
     * Prints the report if the output is JSON, and returns the exit code.
     *
     * @param plan null if there was nothing to plan
     */
    int finish(@Nullable Record plan) {
        if (admin.printsJson()) {
            admin.print(new Report(done, failed, plan));
        }
        return failed.isEmpty() ? 0 : 1;
    }
}
