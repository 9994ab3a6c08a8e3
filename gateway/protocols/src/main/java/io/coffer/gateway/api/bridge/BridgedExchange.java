package io.coffer.gateway.api.bridge;

import io.coffer.gateway.core.http.BodyTransfer;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.LocalBody;
import io.coffer.gateway.core.http.RequestBody;
import io.coffer.gateway.core.http.RequestBodyException;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.ResponseSink;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpResponse;

/** One request of the SDK as the pipeline sees it. Its body must be at hand, because reading it does not count as waiting for a client. */
final class BridgedExchange implements Exchange, LocalBody, AutoCloseable {
    private static final int PIECE_BYTES = 64 << 10;

    private final RequestHead head;
    private final ClientInfo peer;
    private final InputStream body;
    private final byte[] piece;
    private final AtomicLong read = new AtomicLong();
    private final CompletableFuture<HttpExecuteResponse> response = new CompletableFuture<>();

    BridgedExchange(RequestHead head, ClientInfo peer, InputStream body) {
        this.head = head;
        this.peer = peer;
        this.body = body;
        this.piece = new byte[Math.clamp(head.length(), 1, PIECE_BYTES)];
    }

    /** Waits despite an interrupt, because the caller may reuse the body's memory afterwards, and must learn the outcome of a write. */
    HttpExecuteResponse awaitResponse() throws IOException {
        try {
            return response.join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }

    @Override
    public RequestHead head() {
        return head;
    }

    @Override
    public ClientInfo peer() {
        return peer;
    }

    @Override
    public RequestBody body() {
        return this;
    }

    @Override
    public BodyTransfer transfer() {
        return this;
    }

    @Override
    public void respond(ResponseHead answer, ByteBuffer document) {
        byte[] bytes = new byte[document.remaining()];
        document.get(bytes);
        complete(answer, bytes.length, AbortableInputStream.create(new ByteArrayInputStream(bytes)));
    }

    @Override
    public void respondHead(ResponseHead answer, long length) {
        complete(answer, length, null);
    }

    @Override
    public ResponseSink begin(ResponseHead answer, long length) {
        ResponsePipe pipe = new ResponsePipe();
        ResponsePipe.Reader reader = pipe.reader();
        complete(answer, length, AbortableInputStream.create(reader, reader::close));
        return pipe;
    }

    private void complete(ResponseHead answer, long length, @Nullable AbortableInputStream content) {
        SdkHttpResponse.Builder http =
                SdkHttpResponse.builder().statusCode(answer.status()).statusText(ResponseHead.reason(answer.status()));
        answer.headers().forEach(header -> http.appendHeader(header.name(), header.value()));
        if (length >= 0) {
            http.putHeader("Content-Length", Long.toString(length));
        }
        response.complete(HttpExecuteResponse.builder()
                .response(http.build())
                .responseBody(content)
                .build());
    }

    /** Releases the caller if the pipeline has ended without a response. */
    @Override
    public void close() {
        if (!response.isDone()) {
            response.completeExceptionally(new IOException("the request ended without a response"));
        }
    }

    @Override
    public long length() {
        return head.length();
    }

    @Override
    public @Nullable ByteBuffer read() throws IOException {
        long left = head.length() - read.get();
        if (left == 0) {
            return null;
        }
        int count = body.read(piece, 0, (int) Math.min(left, piece.length));
        if (count < 0) {
            throw new RequestBodyException(
                    RequestBodyException.Reason.INCOMPLETE, "the body is shorter than its length");
        }
        read.addAndGet(count);
        return ByteBuffer.wrap(piece, 0, count);
    }

    @Override
    public long bytesRead() {
        return read.get();
    }
}
