package io.coffer.gateway.api.s3;

import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.share.DocumentMemory;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestBody;
import io.coffer.gateway.store.object.ObjectLimits;
import io.coffer.gateway.store.payload.ObjectBodies;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.payload.PayloadCheck;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Checks a request's body against its operation's limits, before reading it if the head allows that. Thread-safe. */
final class BodyPolicies {

    /** The limit for a body that the operation does not expect. Such a body is read only to verify its signature. */
    static final long MAX_IGNORED_BYTES = 64L << 10;

    /** The check for a signed request without a body: the SHA-256 of no bytes. */
    private static final PayloadCheck NOTHING =
            new PayloadCheck.Sha256("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");

    private final DocumentMemory documents;

    BodyPolicies(DocumentMemory documents) {
        this.documents = documents;
    }

    /** @param place gives a document's memory back when the request is answered */
    ObjectBody open(BodyPolicy policy, RequestBody body, Request request, Admission.Place place)
            throws RequestException, IOException {
        Headers headers = request.headers();
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        // A read without a body has its payload hash ignored, as at Amazon.
        PayloadCheck check = reads && body.length() == 0 ? PayloadCheck.UNSIGNED : request.payload();
        ObjectBody opened = ObjectBodies.open(body, check, headers);
        switch (policy) {
            case BodyPolicy.Data(int framingBytes, boolean needsLength) -> {
                // Without either header there is no body, and nobody can tell that from one that was lost.
                boolean announced = headers.contains("content-length") || headers.contains("transfer-encoding");
                if ((needsLength && opened.length() < 0) || !announced) {
                    throw new RequestException(RequestError.MISSING_CONTENT_LENGTH);
                }
                ObjectLimits.checkPutSize(opened.length() - framingBytes);
            }
            case BodyPolicy.Document(int maxBytes) -> {
                requireAtMost(opened.length(), maxBytes);
                DocumentMemory.Share memory = documents.share(Party.of(request.identity()));
                place.holds(memory);
                return new WatchedBody(opened, (piece, received) -> {
                    requireAtMost(received, maxBytes);
                    memory.take(piece.remaining());
                });
            }
            case BodyPolicy.None() -> {
                if (body.length() != 0 || !(check.equals(PayloadCheck.UNSIGNED) || check.equals(NOTHING))) {
                    ignore(opened);
                }
            }
        }
        return opened;
    }

    /** Reads to the verified end, so that a signature over a body holds even where the body doesn't matter. */
    private static void ignore(ObjectBody body) throws RequestException, IOException {
        requireAtMost(body.length(), MAX_IGNORED_BYTES);
        long read = 0;
        for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
            read += piece.remaining();
            requireAtMost(read, MAX_IGNORED_BYTES);
        }
    }

    /** MaxMessageLengthExceeded. */
    static void requireAtMost(long length, long limit) throws RequestException {
        if (length > limit) {
            throw new RequestException(RequestError.MAX_MESSAGE_LENGTH_EXCEEDED)
                    .with("MaxMessageLengthBytes", Long.toString(limit));
        }
    }
}
