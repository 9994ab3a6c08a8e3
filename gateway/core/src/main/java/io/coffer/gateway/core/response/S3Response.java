package io.coffer.gateway.core.response;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.ResponseSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The response of an operation; the pipeline adds request ids, Server and Date.
 *
 * @param refusedPart for the audit log: why a part of the request was refused although the request succeeded; null if none was
 */
public record S3Response(
        int status,
        Headers headers,
        Content content,
        @Nullable RequestException refusedPart) {
    public S3Response(int status, Headers headers, Content content) {
        this(status, headers, content, null);
    }

    public S3Response withRefusedPart(RequestException refusal) {
        return new S3Response(status, headers, content, refusal);
    }

    /** A response without a body. */
    public static S3Response empty(int status, Headers headers) {
        return new S3Response(status, headers, new Content.Empty());
    }

    /** A successful response with a document that is not XML. */
    public static S3Response binary(byte[] body) {
        Headers headers = new Headers.Builder()
                .add("Content-Type", "application/octet-stream")
                .build();
        return new S3Response(200, headers, new Content.Xml(ByteBuffer.wrap(body)));
    }

    /** A whole XML document, {@code <?xml …?>} included. */
    public static S3Response xml(int status, Headers headers, ByteBuffer document) {
        return new S3Response(status, headers, new Content.Xml(document));
    }

    /** A response whose making may take long, and of which no header is known before. */
    public static S3Response slow(SlowDocument document) {
        return new S3Response(200, Headers.EMPTY, new Content.Slow(document));
    }

    /** A body. */
    public sealed interface Content {
        record Empty() implements Content {}

        record Xml(ByteBuffer document) implements Content {}

        /** The length a GET would have, for HEAD. */
        record Length(long length) implements Content {}

        /** Bytes that are produced while they are sent. */
        record Stream(long length, Body body) implements Content {}

        /**
         * An XML document whose making takes long (CompleteMultipartUpload, CopyObject): the head goes out with 200 and white
         * space at intervals, unless the document is there within the first interval; an error is then sent as a document,
         * and a response without a body as an empty element.
         *
         * @param early gives further headers for a head that precedes the document; empty to delay the head by another interval
         */
        record Slow(SlowDocument document, Supplier<Optional<Headers>> early) implements Content {
            public Slow(SlowDocument document) {
                this(document, () -> Optional.of(Headers.EMPTY));
            }
        }
    }

    /**
     * Writes exactly the announced length and finishes the sink; what it throws closes the connection. Whoever has a body closes
     * it, sent or not.
     */
    @FunctionalInterface
    public interface Body extends AutoCloseable {
        void writeTo(ResponseSink sink) throws IOException;

        /** Gives back what was read ahead. */
        @Override
        default void close() {}
    }

    /** The work behind a slow answer; returns the response it would be if it had been fast (status, headers and XML). */
    @FunctionalInterface
    public interface SlowDocument {
        S3Response make() throws RequestException, IOException;
    }
}
