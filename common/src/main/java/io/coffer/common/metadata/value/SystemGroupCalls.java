package io.coffer.common.metadata.value;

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
    <R extends Reply> R query(SystemGroupQuery<R> query) throws RefusedException, X;

    <R extends Reply> R submit(SystemGroupCommand<R> command) throws RefusedException, X;

    /** The exception for a refusal that the caller cannot handle. */
    X failure(RefusedException refused);
}
