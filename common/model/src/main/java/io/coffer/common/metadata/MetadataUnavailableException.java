package io.coffer.common.metadata;

import io.coffer.common.id.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Signals that a metadata group did not answer. A command's outcome is then unknown; retry it with the same request id. */
public final class MetadataUnavailableException extends Exception {
    /** The reason why there is no answer. */
    public enum Reason {
        /** No leader answered in time, or the leader was unable to answer. */
        NO_ANSWER,
        /** The server asked doesn't lead the group, or no longer. */
        NOT_LEADER,
        /** The server that was asked has no member of the group, so this attempt has no effect. */
        NOT_HERE,
        /** The server is overloaded and has rejected this attempt, which therefore has no effect. */
        OVERLOADED
    }

    private final Reason reason;
    private final @Nullable NodeId leader;

    /** Creates an exception with the reason {@link Reason#NO_ANSWER}. */
    public MetadataUnavailableException(String message, @Nullable Throwable cause) {
        this(Reason.NO_ANSWER, null, message, cause);
    }

    private MetadataUnavailableException(
            Reason reason, @Nullable NodeId leader, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.leader = leader;
    }

    public static MetadataUnavailableException overloaded(String message) {
        return new MetadataUnavailableException(Reason.OVERLOADED, null, message, null);
    }

    /** @param leader the probable leader; null if unknown */
    public static MetadataUnavailableException notLeader(String message, @Nullable NodeId leader) {
        return new MetadataUnavailableException(Reason.NOT_LEADER, leader, message, null);
    }

    public static MetadataUnavailableException notHere(String message) {
        return new MetadataUnavailableException(Reason.NOT_HERE, null, message, null);
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the group's probable leader, if the server that was asked is not the leader. */
    public Optional<NodeId> leader() {
        return Optional.ofNullable(leader);
    }
}
