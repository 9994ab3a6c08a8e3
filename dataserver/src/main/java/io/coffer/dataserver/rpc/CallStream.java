package io.coffer.dataserver.rpc;

import com.google.protobuf.MessageLite;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.id.DiskId;
import io.coffer.common.trace.Span;
import io.coffer.common.trace.Work;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Serves a request with a single response. */
final class CallStream extends ServerStream implements DiskQueue.Task {
    private final int timeoutMillis;
    private final Question question;
    private volatile boolean cancelled;

    /** Answers, blocking its thread. */
    interface Question {
        MessageLite answer() throws ChunkException;
    }

    CallStream(
            ServerConnection connection,
            int id,
            @Nullable DiskId disk,
            String request,
            int timeoutMillis,
            Question question) {
        super(connection, id, disk, request, Span.NONE);
        this.timeoutMillis = timeoutMillis;
        this.question = question;
    }

    void begin() {
        connection.service().threads().asking(disk).add(this);
    }

    @Override
    public Object caller() {
        return connection;
    }

    @Override
    public boolean tryBegin() {
        return true;
    }

    @Override
    public void refused(RejectedExecutionException why) {
        connection.ended(this);
        fail(why);
    }

    @Override
    public void run() {
        try (Work.Scope scope = work.enter()) {
            answer();
        } finally {
            connection.ended(this);
        }
    }

    private void answer() {
        try {
            if (!cancelled) {
                requireTime(timeoutMillis);
                connection.send(id, FrameType.ANSWER, question.answer());
            }
        } catch (ChunkException | RuntimeException e) {
            fail(e);
        }
    }

    /** A started call continues, because a half-finished delete is of no use. */
    @Override
    void cancel() {
        cancelled = true;
        if (connection.service().threads().asking(disk).remove(this)) {
            connection.ended(this);
        }
    }
}
