package io.coffer.metaserver.command;

import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.ShiftedClock;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.proto.metadata.CommandMessages;
import java.io.Closeable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches the concurrent commands of one group into proposals, stamped with the leader's clock. A proposal costs as much as dozens
 * of commands, so batching determines the group's throughput.
 *
 * <p>If nothing is in flight, a command is proposed at once on its caller's thread. Otherwise commands accumulate until a proposal
 * returns or they reach a threshold, which grows with the number in flight. So a busy group makes few, large proposals. Concurrent
 * commands have no guaranteed order.
 *
 * <p>Thread-safe. {@link Completions} determines the threads that complete replies and make the next proposals.
 */
public final class CommandBatcher implements Closeable, Measured {
    private final MetricSet metrics = new MetricSet();
    private final Proposer proposer;
    private final WallClock clock;
    private final Ticker ticker;
    private final BatchLimits limits;
    private final Completions completions;

    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Set<Batch> inFlight = new HashSet<>();
    private long waitingBytes;
    private int inFlightCommands;
    private long inFlightBytes;
    private long lastBatchNanos;
    private boolean closed;
    private final LongAdder commands = metrics.counter("coffer.metadata.commands", "Commands accepted by this server");
    private final LongAdder proposals =
            metrics.counter("coffer.metadata.proposals", "Proposals, each of one or more commands");
    private final LongAdder turnedAway =
            metrics.counter("coffer.metadata.turned.away", "Commands refused because the queue was full");

    /** A command that waits for its reply. */
    private static final class Waiting {
        final CommandMessages.Envelope envelope;
        final int bytes;
        final long since;
        final CompletableFuture<Reply> reply = new CompletableFuture<>();

        Waiting(CommandMessages.Envelope envelope, int bytes, long since) {
            this.envelope = envelope;
            this.bytes = bytes;
            this.since = since;
        }
    }

    /** The commands of one proposal. */
    private static final class Batch {
        final List<Waiting> commands;
        final int bytes;

        /** The time since the previous batch. */
        final long elapsedMicros;

        Batch(List<Waiting> commands, int bytes, long elapsedMicros) {
            this.commands = commands;
            this.bytes = bytes;
            this.elapsedMicros = elapsedMicros;
        }
    }

    /**
     * The executors that handle the end of a proposal.
     *
     * @param applied is called by the group's applier; a continuation that blocks on that thread stops the group
     * @param failed is called by any thread of the log, which may hold its locks
     */
    public record Completions(Executor applied, Executor failed) {}

    public CommandBatcher(
            Proposer proposer, WallClock clock, Ticker ticker, BatchLimits limits, Completions completions) {
        this.proposer = proposer;
        this.clock = clock;
        this.ticker = ticker;
        this.limits = limits;
        this.completions = completions;
        this.lastBatchNanos = passedNanos();
        metrics.gauge("coffer.metadata.waiting", "Commands that wait for a proposal", () -> locked(waiting::size));
        metrics.gauge(
                "coffer.metadata.waiting.bytes", "Bytes of the commands that wait", () -> locked(() -> waitingBytes));
        metrics.gauge("coffer.metadata.proposals.in.flight", "Proposals in flight", () -> locked(inFlight::size));
    }

    /**
     * Commits a command. The future fails with {@link RefusedException} or {@link MetadataUnavailableException} and nothing
     * else; after the latter the command's outcome is unknown, and the same request id is to be used again.
     */
    public <R extends Reply> CompletableFuture<R> submit(RequestId request, Command<R> command) {
        CommandMessages.Envelope envelope = CommandBatchCodec.message(new CommandBatch.Envelope(request, command));
        int bytes = envelope.getSerializedSize();
        if (bytes > limits.commandBytes()) {
            return CompletableFuture.failedFuture(
                    new RefusedException(Refusal.INVALID_ARGUMENT, "a command of " + bytes + " bytes"));
        }
        Waiting added = new Waiting(envelope, bytes, ticker.nanos());
        Batch batch;
        lock.lock();
        try {
            if (closed) {
                return CompletableFuture.failedFuture(closing());
            }
            if (waiting.size() >= limits.waitingCommands() || waitingBytes + bytes > limits.waitingBytes()) {
                turnedAway.increment();
                return CompletableFuture.failedFuture(
                        MetadataUnavailableException.overloaded("overloaded: too many commands wait"));
            }
            waiting.add(added);
            waitingBytes += bytes;
            commands.increment();
            batch = nextBatch();
        } finally {
            lock.unlock();
        }
        propose(batch);
        @SuppressWarnings("unchecked") // the rules answer a command with its own kind of reply
        CompletableFuture<R> reply = (CompletableFuture<R>) added.reply;
        return reply;
    }

    private long passedNanos() {
        return ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(ShiftedClock.skippedMillis());
    }

    private static MetadataUnavailableException closing() {
        return MetadataUnavailableException.notLeader("the metaserver is closing", null);
    }

    /** Takes the next proposal's commands, or null if it is not time for one. Under the lock. */
    private @Nullable Batch nextBatch() {
        if (waiting.isEmpty() || inFlight.size() >= limits.inFlight() || !inFlight.isEmpty() && !isWorthAnother()) {
            return null;
        }
        List<Waiting> batch = new ArrayList<>(Math.min(waiting.size(), limits.batchCommands()));
        int bytes = 0;
        for (Waiting next; (next = waiting.peek()) != null && batch.size() < limits.batchCommands(); ) {
            if (!batch.isEmpty() && bytes + next.bytes > limits.batchBytes()) {
                break;
            }
            bytes += next.bytes;
            batch.add(waiting.remove());
        }
        waitingBytes -= bytes;
        inFlightBytes += bytes;
        inFlightCommands += batch.size();
        proposals.increment();
        long now = passedNanos();
        Batch next = new Batch(batch, bytes, TimeUnit.NANOSECONDS.toMicros(now - lastBatchNanos));
        lastBatchNanos = now;
        inFlight.add(next);
        return next;
    }

    /**
     * Whether the waiting commands fill a proposal or are half as much as those in flight, and also reach the eager
     * limits.
     */
    private boolean isWorthAnother() {
        int enough = Math.max(limits.eagerCommands(), Math.min(inFlightCommands / 2, limits.batchCommands()));
        long enoughBytes = Math.max(limits.eagerBytes(), Math.min(inFlightBytes / 2, limits.batchBytes()));
        return waiting.size() >= enough || waitingBytes >= enoughBytes;
    }

    private void propose(@Nullable Batch batch) {
        if (batch == null) {
            return;
        }
        long stampMicros = TimeUnit.MILLISECONDS.toMicros(clock.millis());
        List<CommandMessages.Envelope> envelopes =
                batch.commands.stream().map(command -> command.envelope).toList();
        proposer.propose(CommandBatchCodec.encode(
                        stampMicros, batch.elapsedMicros, proposer.failures(), proposer.changes(), envelopes))
                .whenComplete((outcomes, failure) -> (failure == null ? completions.applied() : completions.failed())
                        .execute(() -> ended(batch, outcomes, failure)));
    }

    private void ended(Batch batch, @Nullable List<Outcome> outcomes, @Nullable Throwable failure) {
        Batch next;
        lock.lock();
        try {
            inFlight.remove(batch);
            inFlightBytes -= batch.bytes;
            inFlightCommands -= batch.commands.size();
            next = nextBatch();
        } finally {
            lock.unlock();
        }
        propose(next);
        for (int i = 0; i < batch.commands.size(); i++) {
            CompletableFuture<Reply> reply = batch.commands.get(i).reply;
            if (outcomes == null) {
                reply.completeExceptionally(asUnavailable(failure));
            } else {
                switch (outcomes.get(i)) {
                    case Outcome.Applied applied -> reply.complete(applied.reply());
                    case Outcome.Refused refused -> reply.completeExceptionally(refused.why());
                }
            }
        }
    }

    private static MetadataUnavailableException asUnavailable(@Nullable Throwable failure) {
        return failure instanceof MetadataUnavailableException unavailable
                ? unavailable
                : new MetadataUnavailableException("the proposal failed", failure);
    }

    /** Fails the commands that are past their deadline. Call it a few times per second for as long as it returns true. */
    public boolean expire() {
        long limit = ticker.nanos() - limits.deadline().toNanos();
        List<Waiting> late = new ArrayList<>();
        boolean busy;
        lock.lock();
        try {
            for (Waiting first; (first = waiting.peek()) != null && first.since - limit < 0; ) {
                waitingBytes -= first.bytes;
                late.add(waiting.remove());
            }
            for (Batch batch : inFlight) {
                // The batch stays in flight until its proposal ends, because the next leader decides its outcome.
                if (batch.commands.getFirst().since - limit < 0) {
                    late.addAll(batch.commands);
                }
            }
            busy = !waiting.isEmpty() || !inFlight.isEmpty();
        } finally {
            lock.unlock();
        }
        for (Waiting command : late) {
            command.reply.completeExceptionally(new MetadataUnavailableException(
                    "not committed within " + limits.deadline().toMillis() + " ms", null));
        }
        return busy;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    private long locked(LongSupplier value) {
        lock.lock();
        try {
            return value.getAsLong();
        } finally {
            lock.unlock();
        }
    }

    /** Refuses further commands and fails the waiting ones; those in flight run to their end. */
    @Override
    public void close() {
        List<Waiting> left;
        lock.lock();
        try {
            closed = true;
            left = new ArrayList<>(waiting);
            waiting.clear();
            waitingBytes = 0;
        } finally {
            lock.unlock();
        }
        for (Waiting command : left) {
            command.reply.completeExceptionally(closing());
        }
    }
}
