package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.RewriteMessages;
import java.util.List;

/**
 * The progress of the encryption of objects that earlier releases stored in plaintext, in one bucket group or in the whole store.
 *
 * @param finishedMillis the time at which the last plaintext on the drives was replaced; 0 unless the state is {@link State#DONE}
 * @param doneBytes the part of {@code totalBytes} that the walks have passed
 * @param totalBytes an estimate: the present size of the buckets, including the objects that were written encrypted
 * @param inTiers the plaintext that the walks have found in remote tiers, and that is still there
 * @param problem the reason why some work does not advance; empty if there is none
 */
public record EncryptionProgress(
        State state, long finishedMillis, long doneBytes, long totalBytes, List<TierPlaintext> inTiers, String problem)
        implements Reply {
    public static final EncryptionProgress NOT_NEEDED = of(State.NOT_NEEDED);

    /** The state of the encryption. The state of a store is the last, in this order, among the states of its groups. */
    public enum State {
        /** The store has always encrypted. */
        NOT_NEEDED,
        /** No object or upload has plaintext on the drives. A write that began before the upgrade can still end this state for a moment. */
        DONE,
        RUNNING,
        /** The work begins with cluster version 9. */
        WAITING_FOR_UPGRADE;

        RewriteMessages.EncryptionState toMessage() {
            return RewriteMessages.EncryptionState.valueOf("ENCRYPTION_" + name());
        }

        static State fromMessage(RewriteMessages.EncryptionState m) {
            return valueOf(m.name().substring("ENCRYPTION_".length()));
        }
    }

    public EncryptionProgress {
        inTiers = List.copyOf(inTiers);
    }

    /** A state without any figures. */
    public static EncryptionProgress of(State state) {
        return new EncryptionProgress(state, 0, 0, 0, List.of(), "");
    }

    public long tierBytes() {
        return inTiers.stream().mapToLong(TierPlaintext::bytes).sum();
    }

    /** The progress of two groups together. */
    public EncryptionProgress plus(EncryptionProgress other) {
        State both = state.compareTo(other.state) > 0 ? state : other.state;
        return new EncryptionProgress(
                both,
                both == State.DONE ? Math.max(finishedMillis, other.finishedMillis) : 0,
                doneBytes + other.doneBytes,
                totalBytes + other.totalBytes,
                TierPlaintext.sum(inTiers, other.inTiers),
                problem.isEmpty() ? other.problem : problem);
    }
}
