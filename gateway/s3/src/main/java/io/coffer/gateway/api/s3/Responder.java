package io.coffer.gateway.api.s3;

import io.coffer.common.trace.Work;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.response.S3Response.Content;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends an operation's response together with the common headers. Thread-safe. */
final class Responder {
    private static final byte[] PROLOGUE =
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] SPACE = {' '};

    private final Duration slowInterval;

    Responder(S3Settings settings) {

        this.slowInterval = settings.slowInterval();
    }

    /**
     * Describes a response that was sent.
     *
     * @param status the status of the final result, even if the head was sent before the result was known
     */
    record Sent(int status, long bytes) {}

    /** @throws IOException if the client is gone, or a body that had begun couldn't be finished */
    Sent send(Exchange exchange, S3Response response, RequestFacts facts) throws IOException {
        boolean head = exchange.head().method().equals("HEAD");
        int status = response.status();
        switch (response.content()) {
            case Content.Empty() -> {
                if (head || status == 204 || status == 304) {
                    exchange.respondHead(head(response, facts, false), -1);
                } else {
                    exchange.respond(head(response, facts, false), ByteBuffer.allocate(0));
                }
                return new Sent(status, 0);
            }
            case Content.Length(long length) -> {
                exchange.respondHead(head(response, facts, false), length);
                return new Sent(status, 0);
            }
            case Content.Xml(ByteBuffer document) -> {
                if (head) {
                    // A HEAD response has neither the document nor its length.
                    exchange.respondHead(head(response, facts, true), -1);
                    return new Sent(status, 0);
                }
                long length = document.remaining();
                exchange.respond(head(response, facts, true), document);
                return new Sent(status, length);
            }
            case Content.Stream(long length, S3Response.Body body) -> {
                try (body;
                        ResponseSink sink = exchange.begin(head(response, facts, false), length)) {
                    body.writeTo(sink);
                }
                return new Sent(status, Math.max(0, length));
            }
            case Content.Slow slow -> {
                return sendSlow(exchange, response, slow, facts);
            }
        }
    }

    private ResponseHead head(S3Response response, RequestFacts facts, boolean xml) {
        Headers.Builder headers = CommonHeaders.begin(facts.ids(), facts.switches());
        headers.addAll(facts.answerHeaders());
        headers.addAll(ChecksumGate.shown(response.headers(), facts.switches()));
        if (response.content() instanceof Content.Empty) {
            CommonHeaders.describeEmpty(response, facts.switches(), headers);
        }
        if (xml && !response.headers().contains("Content-Type")) {
            headers.add("Content-Type", "application/xml");
        }
        return new ResponseHead(response.status(), headers.build());
    }

    /**
     * Runs the work on another thread, while the request's thread sends white space to keep the client waiting. It
     * waits for the work even if the client is gone, because unfinished work must keep its request slot.
     */
    private Sent sendSlow(Exchange exchange, S3Response response, Content.Slow slow, RequestFacts facts)
            throws IOException {
        CompletableFuture<S3Response> work = new CompletableFuture<>();
        Work caller = Work.current();
        Thread worker = Thread.ofVirtual().start(() -> {
            try (Work.Scope scope = caller.enter()) {
                work.complete(slow.document().make());
            } catch (Exception e) {
                work.complete(ErrorAnswers.of(e, facts));
            } catch (Error e) {
                work.completeExceptionally(e);
                throw e;
            }
        });
        try {
            Optional<Headers> early = Optional.empty();
            while (early.isEmpty()) {
                S3Response whole = await(work);
                if (whole != null) {
                    return send(exchange, whole, facts);
                }
                early = slow.early().get();
            }
            Headers.Builder known = new Headers.Builder();
            known.addAll(response.headers());
            known.addAll(early.get());
            try (ResponseSink sink =
                    exchange.begin(head(new S3Response(response.status(), known.build(), slow), facts, true), -1)) {
                sink.write(ByteBuffer.wrap(PROLOGUE));
                sink.flush();
                S3Response late = await(work);
                while (late == null) {
                    sink.write(ByteBuffer.wrap(SPACE));
                    sink.flush();
                    late = await(work);
                }
                ByteBuffer rest = afterPrologue(late);
                long length = (long) PROLOGUE.length + rest.remaining();
                sink.write(rest);
                sink.finish();
                return new Sent(late.status(), length);
            }
        } finally {
            join(worker);
        }
    }

    private @org.jspecify.annotations.Nullable S3Response await(CompletableFuture<S3Response> work) throws IOException {
        try {
            return work.get(slowInterval.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return null;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a slow answer failed with an error", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while a slow answer was made", e);
        }
    }

    private static void join(Thread worker) {
        try {
            worker.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The document without its XML declaration, which was sent with the first bytes. */
    private static ByteBuffer afterPrologue(S3Response made) {
        if (made.content() instanceof Content.Empty) {
            // SDKs take a body of status 200 that is not a whole document for a failure.
            return StandardCharsets.US_ASCII.encode("<Result/>");
        }
        if (!(made.content() instanceof Content.Xml(ByteBuffer document))) {
            throw new IllegalStateException("a slow answer must be a document");
        }
        ByteBuffer rest = document.slice();
        if (rest.remaining() >= PROLOGUE.length
                && rest.slice(0, PROLOGUE.length).equals(ByteBuffer.wrap(PROLOGUE))) {
            rest.position(PROLOGUE.length);
        }
        return rest;
    }
}
