package io.coffer.gateway.api.swift;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.LocalBody;
import io.coffer.gateway.core.http.RequestBodyException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The content of a large object as the body of its copy. It holds one piece at a time. Read by the request's thread. */
final class SegmentsBody implements LocalBody {
    private static final int PIECE_BYTES = 1 << 20;

    private final Call call;
    private final LargeObjects.Content content;
    private final ByteBuffer piece;
    private final AtomicLong position = new AtomicLong();
    private @Nullable RequestException failure;

    SegmentsBody(Call call, LargeObjects.Content content) throws RequestException {
        int bytes = (int) Math.min(PIECE_BYTES, content.size());
        call.hold(bytes);
        this.call = call;
        this.content = content;
        this.piece = ByteBuffer.allocate(bytes);
    }

    /** Why a segment could not be read, if one could not. */
    Optional<RequestException> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public long length() {
        return content.size();
    }

    @Override
    public @Nullable ByteBuffer read() throws IOException {
        if (position.get() == content.size()) {
            return null;
        }
        Segment next = Segment.range(content.segments(), position.get(), piece.capacity())
                .getFirst();
        MemorySink sink = new MemorySink(piece.clear());
        try {
            next.read(call, (_, _) -> sink);
            position.addAndGet(next.length());
            return sink.bytes();
        } catch (RequestException e) {
            failure = e;
            throw new RequestBodyException(RequestBodyException.Reason.INCOMPLETE, "a segment cannot be read");
        }
    }

    /** The write must give up its turn while the reads wait for theirs. */
    @Override
    public boolean isComplete() {
        return false;
    }

    @Override
    public long bytesRead() {
        return position.get();
    }
}
