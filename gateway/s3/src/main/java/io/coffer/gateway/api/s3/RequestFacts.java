package io.coffer.gateway.api.s3;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switches;
import org.jspecify.annotations.Nullable;

/**
 * Collects the facts about a request for its response, the logs and the metrics. Each step notes its own, so they are known however
 * early the request fails. Used by the request's thread.
 */
final class RequestFacts {
    /** The operation's name while none was found. */
    static final String NO_OPERATION = "None";

    private final RequestIds.Ids ids;
    private @Nullable Request request;
    private @Nullable AccessQuestion question;
    private @Nullable String bucket;
    private @Nullable Bucket foundBucket;
    private String operation = NO_OPERATION;
    private @Nullable String attempted;
    private Identity identity = Identity.ANONYMOUS;
    private @Nullable RequestException refusal;
    private @Nullable RequestException refusedPart;
    private S3Audit.@Nullable Change change;
    private Headers answerHeaders = Headers.EMPTY;

    private Switches switches = Switches.DEFAULT;

    RequestFacts(RequestIds.Ids ids) {
        this.ids = ids;
    }

    void parsed(Request decoded) {
        this.request = decoded;
    }

    void authenticated(Identity who) {
        this.identity = who;
    }

    /** Notes the bucket that the request turned out to mean, and returns it. */
    Bucket found(Bucket meant) {
        this.bucket = meant.qualifiedName();
        this.foundBucket = meant;
        return meant;
    }

    /** Null unless the request's bucket exists. */
    @Nullable
    Bucket foundBucket() {
        return foundBucket;
    }

    /** Notes the name of the bucket that the request wants to create. */
    void creates(BucketName name) {
        this.bucket = name.toString();
    }

    void governedBy(Switches known) {
        this.switches = known;
    }

    /** The most specific ones that are known so far: of the cluster, then of the sender's account, then of the bucket. */
    Switches switches() {
        return switches;
    }

    void routed(String name) {
        this.operation = name;
    }

    /** Notes what is about to be decided, with the request and its bucket. */
    void asked(@Nullable AccessQuestion access) {
        this.question = access;
    }

    void changes(S3Audit.Change administrative) {
        this.change = administrative;
    }

    void failedWith(RequestException failure) {
        this.refusal = failure;
    }

    void refusedInPart(@Nullable RequestException part) {
        this.refusedPart = part;
    }

    /** Sets the headers that every answer to the request has, whether it succeeds or not. */
    void answeredWith(Headers headers) {
        this.answerHeaders = headers;
    }

    RequestIds.Ids ids() {
        return ids;
    }

    /** Null if the request could not be decoded. */
    @Nullable
    Request request() {
        return request;
    }

    /** Null if the request was answered before its access was decided. */
    @Nullable
    AccessQuestion question() {
        return question;
    }

    Headers answerHeaders() {
        return answerHeaders;
    }

    String resource() {
        return request == null ? "/" : request.resource();
    }

    /** The {@link #resource} for logs. Once the bucket is found it has its one qualified name here, however the client spelt it. */
    String target() {
        String sent = request == null ? null : request.target().bucketName();
        return bucket == null || sent == null || bucket.equals(sent)
                ? resource()
                : '/' + bucket + resource().substring(1 + sent.length());
    }

    /** The qualified name of the bucket once it is found, and until then the name that was sent. */
    @Nullable
    String bucket() {
        return bucket != null || request == null ? bucket : request.target().bucketName();
    }

    String operation() {
        return operation;
    }

    void attempted(String name) {
        this.attempted = name;
    }

    /** The operation's name in the audit log, which a request has even if it was refused before it was routed. */
    String auditedOperation() {
        return attempted == null ? operation : attempted;
    }

    /** The access key that a sender has named without proving it; empty for none. */
    String claimedKey() {
        return refusal == null || identity instanceof Identity.Signed
                ? ""
                : refusal.details().getOrDefault("AWSAccessKeyId", "");
    }

    Identity identity() {
        return identity;
    }

    @Nullable
    RequestError error() {
        return refusal == null ? null : refusal.error();
    }

    @Nullable
    RequestException refusal() {
        return refusal;
    }

    /** Why the request, or a part of it, was refused; empty if nothing was. */
    String why() {
        RequestException cause = refusal == null ? refusedPart : refusal;
        return cause == null ? "" : cause.reason();
    }

    /** See {@link io.coffer.gateway.core.response.S3Response#refusedPart}. */
    @Nullable
    RequestException refusedPart() {
        return refusedPart;
    }

    /** Null unless the request is an administrative change. */
    S3Audit.@Nullable Change change() {
        return change;
    }
}
