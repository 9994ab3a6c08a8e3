package io.coffer.common.metadata.recovery;

import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * The indexes of the differences that remain after {@link RollBackKeys}.
 *
 * @param overtaken a client has written the key since the rollback began
 * @param failed the bytes have never left an adopted store, or a lock forbids the change
 */
public record RolledBackReply(List<Integer> overtaken, List<Integer> failed) implements Reply {
    public RolledBackReply {
        overtaken = List.copyOf(overtaken);
        failed = List.copyOf(failed);
    }
}
