package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.TagSet;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.Tagging;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The three calls of S3 Control for tags. They work on the same tags as PutBucketTagging, but change single ones. Thread-safe. */
public final class ResourceTags {
    /** The header in which a call of S3 Control names the owner of its resource. */
    public static final String ACCOUNT = "x-amz-account-id";

    private static final int OK = 200;
    private static final int NO_CONTENT = 204;

    private final Buckets buckets;
    private final BucketService changes;
    private final TaggingCodec stored;
    private final AccessCheck access;

    public ResourceTags(Buckets buckets, BucketDocuments documents, BucketService changes, AccessCheck access) {
        this.access = access;
        this.buckets = buckets;
        this.changes = changes;
        this.stored = new TaggingCodec(documents, changes);
    }

    /** Amazon's words for a missing permission. Terraform looks for them, and then uses S3's own calls for tags. */
    public static String notAuthorized(String action) {
        return "The caller is not authorized to perform: " + action;
    }

    public List<Operation> operations() {
        return List.of(
                operation("ListTagsForResource", "GET", BodyPolicy.NONE, (bucket, _) -> list(bucket)),
                operation("TagResource", "POST", BodyPolicy.document(S3Limits.MAX_LIST_BYTES), this::tag),
                operation("UntagResource", "DELETE", BodyPolicy.NONE, this::untag));
    }

    private Operation operation(String name, String method, BodyPolicy body, ConfigurationOperation.Work work) {
        // Policies may examine the tags in a body, so such a call is authorised after it is read.
        OperationSpec spec = new OperationSpec(
                name,
                Route.of(method, Route.Kind.CONTROL),
                Set.of("s3:" + name),
                body,
                body instanceof BodyPolicy.Document);
        return new ConfigurationOperation(spec, buckets, (bucket, request) -> {
            if (!bucket.owner().value().equals(request.headers().first(ACCOUNT))) {
                throw new RequestException(RequestError.ACCESS_DENIED)
                        .because(ACCOUNT + " names another account than the bucket's owner, " + bucket.owner());
            }
            return work.of(bucket, request);
        });
    }

    private S3Response list(Bucket bucket) throws RequestException {
        Tagging found = stored.find(bucket);
        return S3Response.xml(OK, Headers.EMPTY, (found == null ? new Tagging(TagSet.EMPTY) : found).toControlXml());
    }

    private S3Response tag(Bucket bucket, Request request) throws RequestException, IOException {
        Tagging added = Tagging.parseControl(Documents.readRequired(request));
        access.require(new AccessQuestion(request, Set.of("s3:TagResource"), request.target(), bucket, null)
                .withBucketTags(added.tags().tags()));
        request.notes().chargeDeferred();
        return change(bucket, tags -> tags.putAll(added.tags().tags()));
    }

    private S3Response untag(Bucket bucket, Request request) throws RequestException {
        List<String> keys = request.query().all("tagKeys");
        if (keys.isEmpty()) {
            throw RequestException.invalidArgument("At least one key of a tag is required", "tagKeys", null);
        }
        return change(bucket, tags -> keys.forEach(tags::remove));
    }

    private S3Response change(Bucket bucket, Consumer<Map<String, String>> change) throws RequestException {
        changes.change(bucket, DocumentKind.TAGGING, before -> {
            Map<String, String> tags = new LinkedHashMap<>(
                    before == null
                            ? Map.of()
                            : Tagging.parseStored(before).tags().tags());
            change.accept(tags);
            List<TagSet.Tag> after = tags.entrySet().stream()
                    .map(tag -> new TagSet.Tag(tag.getKey(), tag.getValue()))
                    .toList();
            return after.isEmpty() ? null : new Tagging(TagSet.of(TagSet.Kind.BUCKET, after)).toXml();
        });
        return S3Response.empty(NO_CONTENT, Headers.EMPTY);
    }
}
