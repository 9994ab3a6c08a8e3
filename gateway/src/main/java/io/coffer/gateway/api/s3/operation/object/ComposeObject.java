package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.Limits;
import io.coffer.gateway.api.s3.operation.ObjectErrors;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.EntityTags;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.ComposeRequest;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.WriteEncryption;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Makes an object of others of the bucket, one behind the other, without copying their bytes: {@code PUT ?compose} of the Kontenum and
 * Wasabi dialect. What the others are is decided in the moment in which the object is made.
 */
public final class ComposeObject implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "ComposeObject",
            Route.of("PUT", Route.Kind.OBJECT, "compose"),
            Set.of("s3:PutObject"),
            BodyPolicy.document(Limits.MAX_LONG_DOCUMENT_BYTES));

    private static final Set<String> READ = Set.of("s3:GetObject");
    private static final Set<String> READ_VERSION = Set.of("s3:GetObjectVersion");

    private final MetadataService metadata;
    private final Buckets buckets;
    private final AccessLists lists;
    private final AccessCheck access;
    private final ObjectEncryption encryption;
    private final ExpiryHeaders expiry;

    public ComposeObject(
            MetadataService metadata,
            Buckets buckets,
            AccessLists lists,
            AccessCheck access,
            ObjectEncryption encryption,
            ExpiryHeaders expiry) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.lists = lists;
        this.access = access;
        this.encryption = encryption;
        this.expiry = expiry;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        Headers headers = request.headers();
        String key = request.key();
        PlainWrites.check(request);
        UnofferedHeaders.refuse(headers);
        ObjectAttributes plain = request.write().attributes();
        WriteCondition condition = request.write().condition();
        ComposeRequest document = ComposeRequest.parse(Documents.readRequired(request));
        Bucket bucket = buckets.of(request);
        AccessLists.Written written = lists.ofWrite(request, bucket);
        WriteEncryption chosen = encryption.ofWrite(request, bucket);
        ObjectAttributes attributes = written.onto(plain).withEncryption(chosen.encryption());
        List<ComposeSource> sources = new ArrayList<>(document.components().size());
        for (ComposeRequest.Component component : document.components()) {
            sources.add(source(request, bucket, component));
        }
        try {
            CompleteReply reply = metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.ComposeObject(
                            partition, key, written.owner(), sources, attributes, condition, bucket.versioning()));
            Headers.Builder response = Appends.response(reply, chosen);
            expiry.ofObject(bucket, key, reply.size(), attributes.tags(), reply.modifiedMillis(), response);
            return S3Response.empty(200, response.build());
        } catch (RefusedException e) {
            throw refused(e, key, condition);
        }
    }

    private ComposeSource source(Request request, Bucket bucket, ComposeRequest.Component component)
            throws RequestException {
        Keys.check(component.name());
        SameGroup.require(bucket, request.key(), component.name());
        Permit permit = access.require(new AccessQuestion(
                request,
                component.versionId() == null ? READ : READ_VERSION,
                new Target.ObjectTarget(bucket.name(), component.name()),
                bucket,
                component.versionId()));
        if (permit instanceof Permit.Nothing) {
            // What comes in between was not decided about.
            throw new RequestException(RequestError.NO_SUCH_KEY).with("Key", component.name());
        }
        String etag = component.etag() == null
                ? ""
                : String.join(",", EntityTags.parse(component.etag()).strongValues());
        return new ComposeSource(component.name(), permit.selector(VersionIds.of(component.versionId())), etag);
    }

    /** What is missing or isn't as it should be is a source, except where the condition is on the object to be made. */
    private static RequestException refused(RefusedException refused, String key, WriteCondition condition) {
        return switch (refused.refusal()) {
            case NO_SUCH_KEY, NO_SUCH_VERSION, SOURCE_CONDITION_FAILED -> {
                RequestException error = ObjectErrors.refused(refused, key, condition);
                yield refused.detail().isEmpty() ? error : error.with("Key", refused.detail());
            }
            default -> ObjectErrors.refused(refused, key, condition);
        };
    }
}
