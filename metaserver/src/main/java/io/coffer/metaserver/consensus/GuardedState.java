package io.coffer.metaserver.consensus;

import io.coffer.common.id.GroupId;
import io.coffer.common.io.SharedThreads;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.ratis.util.function.CheckedConsumer;
import org.apache.ratis.util.function.CheckedFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state of one group behind a lock, so that it is never replaced or closed while it is in use. It answers no query once the group has
 * stopped on this server. Thread-safe.
 */
final class GuardedState {
    private final GroupId group;
    private final GroupIntegrity integrity;
    private final Supplier<@Nullable Throwable> failure;

    /** Held for reading while the state is used, for writing while it is replaced or closed. */
    private final StampedLock guard = new StampedLock();

    private volatile @Nullable ReplicatedState state;

    /** @param failure tells why the group has stopped; null while it runs */
    GuardedState(GroupId group, GroupIntegrity integrity, Supplier<@Nullable Throwable> failure) {
        this.group = group;
        this.integrity = integrity;
        this.failure = failure;
    }

    /** @param prepare runs before any other thread can use the opened state */
    void open(StateDirectory directory, CheckedConsumer<ReplicatedState, IOException> prepare) throws IOException {
        long stamp = guard.writeLock();
        try {
            ReplicatedState opened = directory.openNewest();
            state = opened;
            prepare.accept(opened);
        } finally {
            guard.unlockWrite(stamp);
        }
    }

    boolean isOpen() {
        return state != null;
    }

    /** Returns a condition that holds as long as the present state stays open. It never holds if the state is closed now. */
    BooleanSupplier staysOpen() throws IOException {
        return use(open -> () -> open.equals(state), () -> false);
    }

    /** Runs the work unless the state is closed. */
    <T> T use(CheckedFunction<ReplicatedState, T, IOException> work, T ifClosed) throws IOException {
        long stamp = guard.readLock();
        try {
            ReplicatedState open = state;
            return open == null ? ifClosed : work.apply(open);
        } finally {
            guard.unlockRead(stamp);
        }
    }

    /** Runs the work, or throws if the state is closed or the group has stopped. */
    void useOrThrow(CheckedConsumer<ReplicatedState, IOException> work) throws IOException {
        long stamp = guard.readLock();
        try {
            ReplicatedState open = state;
            if (open == null || failure.get() != null) {
                throw new IOException("group " + group.value() + " isn't open on this server", failure.get());
            }
            work.accept(open);
        } finally {
            guard.unlockRead(stamp);
        }
    }

    /** Answers from the applied state. */
    <R extends Reply> R answer(Query<R> query) throws RefusedException, MetadataUnavailableException {
        long stamp = guard.readLock();
        try {
            ReplicatedState open = state;
            if (open == null || failure.get() != null) {
                throw notOpen();
            }
            return SharedThreads.avoid(() -> open.answer(query));
        } catch (RuntimeException e) {
            integrity.report(e);
            throw e;
        } finally {
            guard.unlockRead(stamp);
        }
    }

    MetadataUnavailableException notOpen() {
        return new MetadataUnavailableException(
                "group " + group.value() + " is not open on this server", failure.get());
    }

    /** Answers without waiting; empty if that is not possible. */
    <R extends Reply> Optional<R> answerFromMemory(Query<R> query) throws RefusedException {
        long stamp = guard.tryReadLock();
        if (stamp == 0) {
            return Optional.empty();
        }
        try {
            ReplicatedState open = state;
            return open == null || failure.get() != null ? Optional.empty() : open.answerFromMemory(query);
        } finally {
            guard.unlockRead(stamp);
        }
    }

    /** A figure of the state; 0 while there is none. */
    long figure(ToLongFunction<ReplicatedState> figure) {
        long stamp = guard.readLock();
        try {
            ReplicatedState open = state;
            return open == null ? 0 : figure.applyAsLong(open);
        } finally {
            guard.unlockRead(stamp);
        }
    }

    /** Verifies the structure of the state, and returns the unchanging files that it needs now; none while it is closed. */
    List<String> files() throws IOException {
        long stamp = guard.readLock();
        try {
            ReplicatedState open = state;
            if (open == null) {
                return List.of();
            }
            open.verifyStructure();
            return open.files();
        } finally {
            guard.unlockRead(stamp);
        }
    }

    void leadershipGained() {
        Optional.ofNullable(state).ifPresent(ReplicatedState::leadershipGained);
    }

    void close() throws IOException {
        use(
                open -> {
                    open.cancelPurge();
                    return true;
                },
                false);
        long stamp = guard.writeLock();
        try {
            ReplicatedState open = state;
            state = null;
            if (open != null) {
                open.close();
            }
        } finally {
            guard.unlockWrite(stamp);
        }
    }
}
