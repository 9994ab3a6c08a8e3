package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.api.bridge.Variation;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.http.BodyTransfer;
import io.coffer.gateway.core.http.DelegatingExchange;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestBody;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One request of the S3 pipeline in the name of a call's sender. It has only the headers that are named here. Used by the request's thread, once. */
final class S3Call implements DelegatingExchange {
    private static final int FIRST_ERROR = 400;

    private final Call call;
    private final String method;
    private final @Nullable Bucket bucket;
    private final StringBuilder target;
    private final Headers.Builder headers = new Headers.Builder();
    private String name = "";
    private RequestBody body;
    private BodyTransfer transfer;
    private Receiver receiver = (_, _) -> MemorySink.discarding();
    private boolean relayed;

    private @Nullable RequestHead head;
    private @Nullable ResponseHead answer;
    private @Nullable Request authorized;

    /** Takes the bytes of an object. */
    @FunctionalInterface
    interface Receiver {
        ResponseSink begin(ResponseHead head, long length) throws IOException;
    }

    private S3Call(Call call, String method, @Nullable Bucket bucket, String path) {
        this.call = call;
        this.method = method;
        this.bucket = bucket;
        this.target = new StringBuilder(UriEncoding.path(path));
        MemoryBody nothing = new MemoryBody(new byte[0]);
        this.body = nothing;
        this.transfer = nothing;
        passing("User-Agent", "Referer", "Origin", "traceparent");
        if (call.client().link()) {
            // Policies and logs take a request with this parameter for a presigned link.
            parameter("X-Amz-Algorithm", "AWS4-HMAC-SHA256");
        }
    }

    /** A request for the list of buckets, or for a bucket that does not exist yet. */
    static S3Call of(Call call, String method, String path) {
        return new S3Call(call, method, null, path);
    }

    /** @param key empty for the bucket itself */
    static S3Call of(Call call, String method, Bucket bucket, String key) {
        return new S3Call(call, method, bucket, "/" + bucket.name() + (key.isEmpty() ? "" : "/" + key));
    }

    S3Call parameter(String parameter, String value) {
        target.append(target.indexOf("?") < 0 ? '?' : '&')
                .append(parameter)
                .append('=')
                .append(UriEncoding.component(value));
        return this;
    }

    S3Call header(String header, String value) {
        headers.add(header, value);
        return this;
    }

    S3Call headers(Headers more) {
        headers.addAll(more);
        return this;
    }

    /** Passes on those of these headers that the client has sent. */
    S3Call passing(String... names) {
        Stream.of(names).forEach(one -> headers.addIfPresent(one, call.headers().first(one)));
        return this;
    }

    /** Gives the operation another name in logs, metrics and events. */
    S3Call named(String operation) {
        name = operation;
        return this;
    }

    S3Call sending(RequestBody given, BodyTransfer progress) {
        body = given;
        transfer = progress;
        return given.length() < 0
                ? header("Transfer-Encoding", "chunked")
                : header("Content-Length", Long.toString(given.length()));
    }

    S3Call sending(byte[] bytes) {
        MemoryBody given = new MemoryBody(bytes);
        return sending(given, given);
    }

    S3Call into(Receiver given) {
        receiver = given;
        return this;
    }

    /** Sends the client the successful answer of a step, which must have Swift's form. */
    void relay(Variation.Step step) throws RequestException {
        relayed = true;
        run(step);
    }

    /** The answer of a step that leaves it to its caller to answer the client. */
    S3Response withheld() {
        relayed = false;
        return S3Response.empty(200, Headers.EMPTY);
    }

    S3Call run() throws RequestException {
        return run(Variation.Step.UNCHANGED);
    }

    S3Call run(Variation.Step step) throws RequestException {
        Client client = call.client();
        if (client.only() != null && (bucket == null || !bucket.id().equals(client.only()))) {
            throw new RequestException(RequestError.ACCESS_DENIED)
                    .because("the key of the link belongs to another container");
        }
        head = new RequestHead(method, target.toString(), 1, headers.build(), body.length(), true, false);
        Variation variation = new Variation(bucket == null ? "" : bucket.tenant(), name, (request, operation) -> {
            requireSameOwner(request.authorizedBucket(), client);
            authorized = request;
            request.notes().willJoinSegments();
            return step.run(request, operation);
        });
        try {
            call.dependencies
                    .bridge()
                    .handle(new S3Bridge.Sender(AuditEvent.Api.SWIFT, peer(), client::identity), this, variation);
        } catch (RequestException e) {
            throw call.refusedByPipeline(e);
        }
        if (answer == null) {
            throw new RequestException(RequestError.INTERNAL_ERROR);
        }
        return this;
    }

    /** Another bucket may have taken the name since it was looked up. */
    private void requireSameOwner(@Nullable Bucket found, Client client) throws RequestException {
        if (bucket != null
                && found != null
                && (!found.owner().equals(bucket.owner())
                        || (client.only() != null && !found.id().equals(bucket.id())))) {
            throw new RequestException(RequestError.NO_SUCH_BUCKET);
        }
    }

    /** The version that a GET or HEAD has found. NoSuchKey for Veeam's system files, which S3 generates and Swift does not have. */
    ObjectVersion version() throws RequestException {
        ObjectVersion version = Objects.requireNonNull(authorized).notes().version();
        if (version == null) {
            throw new RequestException(RequestError.NO_SUCH_KEY);
        }
        return version;
    }

    /** The ETag in the answer, without quotes. */
    String etag() {
        return Texts.unquoted(
                Objects.toString(Objects.requireNonNull(answer).headers().first("ETag"), ""));
    }

    @Override
    public Exchange exchange() {
        return call.exchange;
    }

    @Override
    public RequestHead head() {
        return Objects.requireNonNull(head);
    }

    @Override
    public RequestBody body() {
        return body;
    }

    @Override
    public BodyTransfer transfer() {
        return transfer;
    }

    @Override
    public void respond(ResponseHead given, ByteBuffer bytes) throws IOException {
        if (isForClient(given)) {
            exchange().respond(call.answer(given.status(), given.headers()), bytes);
        }
    }

    @Override
    public void respondHead(ResponseHead given, long length) throws IOException {
        if (isForClient(given)) {
            exchange().respondHead(call.answer(given.status(), given.headers()), length);
        }
    }

    @Override
    public ResponseSink begin(ResponseHead given, long length) throws IOException {
        return isForClient(given)
                ? exchange().begin(call.answer(given.status(), given.headers()), length)
                : receiver.begin(given, length);
    }

    private boolean isForClient(ResponseHead given) {
        answer = given;
        call.learn(given.headers());
        return relayed && given.status() < FIRST_ERROR;
    }
}
