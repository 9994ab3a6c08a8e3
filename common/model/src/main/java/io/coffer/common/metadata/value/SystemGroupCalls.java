package io.coffer.common.metadata.value;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.SystemGroupQuery;

/**
 * Blocking calls to the system group.
 *
 * @param <X> the exception by which the caller's layer reports a failed call
 */
public interface SystemGroupCalls<X extends Exception> {
    /**
     * The most attempts of a change that conflicts with concurrent ones. It allows for Terraform, which makes ten calls
     * at once.
     */
    int MAX_ATTEMPTS = 32;

    /** Reads something, and changes it with a command that is refused with {@code STALE_EPOCH} if it has changed meanwhile. */
    @FunctionalInterface
    interface Attempt<T, E extends Exception, X extends Exception> {
        T run() throws E, RefusedException, X;
    }

    <R extends Reply> R query(SystemGroupQuery<R> query) throws RefusedException, X;

    <R extends Reply> R submit(SystemGroupCommand<R> command) throws RefusedException, X;

    /** The exception for a refusal that the caller cannot handle. */
    X failure(RefusedException refused);

    /**
     * Repeats an attempt after each conflict.
     *
     * @throws RefusedException {@code STALE_EPOCH} if every attempt met a conflict
     */
    @CanIgnoreReturnValue
    default <T, E extends Exception> T compareAndSet(Attempt<T, E, X> attempt) throws E, RefusedException, X {
        for (int attempts = 1; ; attempts++) {
            try {
                return attempt.run();
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.STALE_EPOCH || attempts == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
