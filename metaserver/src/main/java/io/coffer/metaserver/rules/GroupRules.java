package io.coffer.metaserver.rules;

import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Transaction;

/**
 * Defines how a command changes a group's rows. The rules are a total function of their arguments and the rows: they use no clock,
 * randomness, threads or other I/O. Stateless, and therefore thread-safe.
 */
public interface GroupRules {
    /**
     * Applies a command.
     *
     * @throws RefusedException if the rules don't allow it; the caller then takes back whatever was changed
     */
    Reply apply(Transaction tx, Stamp stamp, RequestId request, Command<?> command) throws RefusedException;
}
