package io.coffer.dataserver.rpc;

import static com.google.common.base.Preconditions.checkState;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.Lane;
import io.coffer.common.chunk.wire.ProtocolException;
import io.coffer.common.trace.Work;
import io.coffer.dataserver.chunk.LocalChunkWriter;
import io.coffer.proto.rpc.ChunkMessages;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Serves one write. Steps arrive on the event loop, which performs those that need only memory. The others run in order on one disk
 * thread at a time, and an idle stream holds no thread. The bytes come in frames, or that thread takes them from a lane.
 * A write in frames is opened when it has its {@link WriteWindow}, for which it waits in the disk's queue.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>Only the thread that performs a step uses the writer, or the holder of the lock while no step is scheduled.
 *   <li>A chunk is committed only after its last byte has left the lane, and is acknowledged only once it is durable.
 *   <li>The stream ends once, and then releases its writer, its memory and every queued buffer.
 * </ol>
 */
final class WriteStream extends ServerStream implements DiskQueue.Task {
    private static final int CREDITS_PER_WINDOW = 4;

    private final ChunkDescriptor descriptor;
    private final int timeoutMillis;
    private final int window;
    private final WriteWindow memory;
    private final DiskQueue queue;
    private final @Nullable LaneIntake intake;

    /** The bytes that frames have announced. Used by the event loop. */
    private long received;

    /** The bytes received as of the last {@link #checkPace}, or negative before the first. Used by the event loop. */
    private long receivedAtCheck = -1;

    /** The total number of bytes that the caller may send. */
    private final AtomicLong allowed;

    /** Guarded by this, as are the next four. */
    private final ArrayDeque<Step> steps = new ArrayDeque<>();

    /** Whether it is in the disk's queue, or on one of its threads. */
    private boolean scheduled;

    /** Whether a thread is performing a step. */
    private boolean performing;

    private boolean over;
    private boolean commitArrived;

    /** The fields from here on belong to the thread that runs the steps, and to the holder of the lock while none is scheduled. */
    private @Nullable LocalChunkWriter writer;

    private int uncredited;

    /** A commit that has overtaken the bytes on the lane. */
    private Step.@Nullable Commit early;

    /** One step of the write. */
    private sealed interface Step {
        record Open() implements Step {}

        /** Owns the bytes. */
        record Write(ByteBuf bytes) implements Step {}

        record Receive(LaneIntake intake) implements Step {}

        record Commit(ChunkMessages.Commit commit, long arrivedNanos) implements Step {}

        record Cancel() implements Step {}

        /** A piece was dropped because there was no memory for it. */
        record Overloaded() implements Step {}
    }

    /**
     * @param descriptor the chunk that {@code create} describes
     * @param memory is closed at the end
     */
    WriteStream(
            ServerConnection connection,
            int id,
            ChunkMessages.Create create,
            ChunkDescriptor descriptor,
            @Nullable Lane lane,
            WriteWindow memory) {
        super(connection, id, descriptor.address().disk(), create.getRequest(), span("write chunk", create.getTrace()));
        this.descriptor = descriptor;
        this.timeoutMillis = create.getTimeoutMillis();
        this.window = connection.service().options().windowBytes();
        this.intake = lane == null ? null : new LaneIntake(lane, descriptor.length());
        this.memory = memory;
        this.allowed = new AtomicLong(lane == null ? window : 0);
        this.queue = connection.service().threads().writing(descriptor.address().disk());
    }

    /** Returns whether the chunk was opened at once. The caller must then call {@link #confirmOpened} soon. */
    synchronized boolean begin() {
        try (Work.Scope scope = work.enter()) {
            writer = memory.isAwaited() ? null : connection.service().store().tryCreate(descriptor);
        } catch (ChunkException | RuntimeException e) {
            abort(e);
            return false;
        }
        boolean opened = writer != null;
        if (!opened) {
            enqueue(new Step.Open());
        }
        if (intake != null) {
            enqueue(new Step.Receive(intake));
        }
        return opened;
    }

    /** Sends OPENED, unless the answer to the commit will say the same. */
    void confirmOpened() {
        synchronized (this) {
            if (commitArrived || over) {
                return;
            }
        }
        connection.send(id, FrameType.OPENED, null);
    }

    /** A body of so many bytes is about to come. */
    void announce(int bytes) throws ProtocolException {
        received += bytes;
        if (received > allowed.get()) {
            throw new ProtocolException("more bytes than the window allows");
        }
    }

    /** Gives the window back if the write waits for its caller, and has used little of it since the last call. On the event loop. */
    synchronized void checkPace() {
        boolean little = receivedAtCheck >= 0 && received - receivedAtCheck < window / CREDITS_PER_WINDOW;
        receivedAtCheck = memory.isAwaited() ? -1 : received;
        if (little && !scheduled && !commitArrived) {
            memory.giveBack();
        }
    }

    /** @param piece the caller's */
    void data(ByteBuf piece) {
        if (tryWriteAtOnce(piece)) {
            return;
        }
        if (memory.isAwaited()) {
            // A caller of the previous release does not wait for its window. Its pieces would hold the memory that it
            // waits for.
            memory.giveBack();
            queue.memoryFreed();
        }
        if (!memory.tryTakePiece(piece.readableBytes())) {
            enqueue(new Step.Overloaded());
            return;
        }
        ByteBuf around = piece.unwrap();
        boolean wasteful = around != null && piece.readableBytes() < around.capacity() / 2;
        ByteBuf kept = wasteful ? piece.copy() : piece.retain();
        if (!enqueue(new Step.Write(kept))) {
            kept.release();
        }
    }

    /** Surplus bytes are left to a disk thread, because they end the writer, which may wait for the disk. */
    private synchronized boolean tryWriteAtOnce(ByteBuf piece) {
        if (over
                || scheduled
                || writer == null
                || received > descriptor.length()
                || !writer.takesWithoutWaiting(piece.readableBytes())) {
            return false;
        }
        try {
            write(piece);
        } catch (ChunkException | RuntimeException e) {
            abort(e);
        }
        return true;
    }

    void commit(ChunkMessages.Commit commit) {
        enqueue(new Step.Commit(commit, System.nanoTime()));
    }

    /** Ends the write after the step that a thread is performing, or else at once, without waiting for the disk. */
    @Override
    void cancel() {
        drop();
        if (intake != null) {
            intake.closeLane();
        }
    }

    private void drop() {
        ArrayDeque<Step> dropped;
        synchronized (this) {
            if (over) {
                return;
            }
            if (performing) {
                steps.add(new Step.Cancel());
                return;
            }
            dropped = finish();
        }
        queue.remove(this);
        givenUp();
        ChunkWriter open = writer;
        writer = null;
        giveBack(dropped);
        if (open != null) {
            close(open);
        }
    }

    /** Not on the event loop: the writer may have to wait for a write under way. */
    private void close(ChunkWriter open) {
        try {
            connection.service().threads().waiting().execute(open::close);
        } catch (RejectedExecutionException e) {
            open.close();
        }
    }

    /** Returns whether the step will be done. */
    private boolean enqueue(Step step) {
        boolean start;
        LocalChunkWriter committing;
        synchronized (this) {
            if (over) {
                return false;
            }
            commitArrived |= step instanceof Step.Commit;
            steps.add(step);
            start = !scheduled;
            scheduled = true;
            committing = start && intake == null && step instanceof Step.Commit ? writer : null;
        }
        if (start && (committing == null || !committing.tryOnCommitter(this::run))) {
            queue.add(this);
        }
        return true;
    }

    /** A write that waits for its window must not hold back those that have theirs. */
    @Override
    public Object caller() {
        return this;
    }

    @Override
    public boolean tryBegin() {
        return !memory.isAwaited() || memory.tryOpen();
    }

    @Override
    public void refused(RejectedExecutionException why) {
        abort(why);
    }

    private void abort(Exception why) {
        end();
        fail(why);
    }

    @Override
    public void run() {
        try (Work.Scope scope = work.enter()) {
            for (Step step = next(); step != null; step = next()) {
                try {
                    perform(step);
                } catch (IOException | RuntimeException e) {
                    abort(e);
                }
                if (step instanceof Step.Receive && queue.isCrowded() && giveWay()) {
                    queue.add(this);
                    return;
                }
            }
        }
    }

    /** A fast lane would keep the thread until the end of its chunk. Returns false if the next step should not wait. */
    private synchronized boolean giveWay() {
        performing = steps.size() != 1 || !(steps.peek() instanceof Step.Receive);
        return !performing;
    }

    private synchronized @Nullable Step next() {
        Step step = steps.poll();
        scheduled = step != null;
        performing = scheduled;
        return step;
    }

    private void perform(Step step) throws IOException {
        switch (step) {
            case Step.Open open -> open();
            case Step.Write(ByteBuf bytes) -> {
                try {
                    write(bytes);
                    memory.giveBackPiece(bytes.readableBytes());
                } finally {
                    bytes.release();
                }
            }
            case Step.Receive(LaneIntake from) -> receive(from);
            case Step.Commit commit when intake != null && !intake.isComplete() -> early = commit;
            case Step.Commit(ChunkMessages.Commit commit, long arrivedNanos) -> {
                requireTime(arrivedNanos, commit.getTimeoutMillis());
                commitNow(commit);
            }
            case Step.Overloaded _ ->
                throw new ChunkException(ChunkError.OVERLOADED, "too many chunks are being written");
            case Step.Cancel cancel -> {
                givenUp();
                end();
            }
        }
    }

    private void open() throws ChunkException {
        requireTime(timeoutMillis);
        writer = connection.service().store().create(descriptor);
        confirmOpened();
    }

    /** Moves one piece, and schedules the next step. */
    private void receive(LaneIntake from) throws IOException {
        boolean more = from.moveTo(writer());
        if (from.isComplete()) {
            if (early != null) {
                perform(early);
            }
        } else if (more) {
            enqueue(new Step.Receive(from));
        } else {
            from.whenMoreArrives(() -> enqueue(new Step.Receive(from)));
        }
    }

    private LocalChunkWriter writer() throws ChunkException {
        checkState(performing || (Thread.holdsLock(this) && !scheduled), "the writer is used outside a step");
        LocalChunkWriter open = writer;
        if (open == null) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "the chunk isn't open");
        }
        return open;
    }

    private void write(ByteBuf bytes) throws ChunkException {
        int count = bytes.readableBytes();
        writer().write(bytes.nioBuffer());

        uncredited += count;
        long missing = descriptor.length() - allowed.get();
        if (missing > 0 && uncredited >= Math.min(missing, window / CREDITS_PER_WINDOW)) {
            int credit = (int) Math.min(missing, uncredited);
            credit += connection.isFar() ? memory.widen((int) Math.min(missing - credit, credit)) : 0;
            uncredited = 0;
            allowed.addAndGet(credit);
            connection.send(
                    id,
                    FrameType.CREDIT,
                    ChunkMessages.Credit.newBuilder().setBytes(credit).build());
        }
    }

    private void commitNow(ChunkMessages.Commit commit) throws ChunkException {
        checkState(intake == null || intake.isComplete(), "the commit has overtaken the bytes on the lane");
        int[] checksums = new int[commit.getChecksumsCount()];
        for (int i = 0; i < checksums.length; i++) {
            checksums[i] = commit.getChecksums(i);
        }
        ChunkWriter committed = writer();
        writer = null;
        // On the committer's thread: it only hands over the answer.
        committed.commit(checksums).whenComplete((nothing, failure) -> {
            end();
            try (Work.Scope scope = work.enter()) {
                if (failure == null) {
                    connection.send(id, FrameType.ANSWER, null);
                    done("wrote", descriptor.length(), descriptor.address());
                } else {
                    fail(failure instanceof Exception known ? known : new IllegalStateException(failure));
                }
            }
        });
    }

    /** Releases the writer and the memory. Steps that arrive later are dropped. */
    private void end() {
        ArrayDeque<Step> dropped;
        synchronized (this) {
            if (over) {
                return;
            }
            dropped = finish();
        }
        ChunkWriter open = writer;
        if (open != null) {
            writer = null;
            open.close();
        }
        giveBack(dropped);
    }

    /** With the lock held; returns the steps that won't be done. */
    private ArrayDeque<Step> finish() {
        over = true;
        ArrayDeque<Step> dropped = new ArrayDeque<>(steps);
        steps.clear();
        return dropped;
    }

    private void giveBack(ArrayDeque<Step> dropped) {
        for (Step step : dropped) {
            if (step instanceof Step.Write(ByteBuf bytes)) {
                bytes.release();
            }
        }
        memory.close();
        connection.ended(this);
    }
}
