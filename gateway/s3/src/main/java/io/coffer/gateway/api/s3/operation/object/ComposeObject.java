package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.NewObjects;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.EntityTags;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.ComposeRequest;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.SealRenewals;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Concatenates objects of a bucket into a new one: {@code PUT ?compose} of the Kontenum and Wasabi dialect. Only the bytes of sources in other
 * partitions are copied, and the response can then begin before the composition ends.
 */
public final class ComposeObject implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "ComposeObject",
            Route.of("PUT", Route.Kind.OBJECT, "compose"),
            Set.of("s3:PutObject"),
            BodyPolicy.document(S3Limits.MAX_LONG_DOCUMENT_BYTES));

    private static final Set<String> READ = Set.of("s3:GetObject");
    private static final Set<String> READ_VERSION = Set.of("s3:GetObjectVersion");

    private final ObjectService objects;
    private final Buckets buckets;
    private final NewObjects described;
    private final AccessCheck access;
    private final SealRenewals seals;
    private final ExpiryHeaders expiry;

    public ComposeObject(
            ObjectService objects,
            Buckets buckets,
            NewObjects described,
            AccessCheck access,
            ExpiryHeaders expiry,
            SealRenewals seals) {
        this.objects = objects;
        this.buckets = buckets;
        this.described = described;
        this.access = access;
        this.seals = seals;
        this.expiry = expiry;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        Headers headers = request.headers();
        PlainWrites.check(request);
        UnofferedHeaders.refuse(headers);
        ObjectAttributes plain = request.write().attributes();
        WriteCondition condition = request.write().condition();
        ComposeRequest document = ComposeRequest.parse(Documents.readRequired(request));
        Bucket bucket = buckets.of(request);
        NewObject object = described.of(request, bucket, plain, condition);
        Optional<CompleteReply> reply =
                withSources(request, bucket, document, sources -> objects.compose(object, sources));
        return reply.isPresent()
                ? response(object, reply.get())
                : S3Response.slow(() -> response(
                        object,
                        withSources(
                                request,
                                bucket,
                                document,
                                sources -> objects.transfers().compose(object, sources, seals))));
    }

    @FunctionalInterface
    private interface Composition<R> {
        R of(List<ComposeSource> sources) throws RequestException, IOException;
    }

    /** A permission that depends on a source's ACL or tags holds for one version, so it is decided again if that version is replaced meanwhile. */
    private <R> R withSources(Request request, Bucket bucket, ComposeRequest document, Composition<R> composition)
            throws RequestException, IOException {
        List<ComposeSource> sources = sources(request, bucket, document);
        for (int decisions = 1; decisions <= Permit.MAX_DECISIONS; decisions++) {
            try {
                return composition.of(sources);
            } catch (RequestException e) {
                List<ComposeSource> now =
                        e.error() == RequestError.NO_SUCH_VERSION ? sources(request, bucket, document) : sources;
                if (now.equals(sources)) {
                    throw e;
                }
                sources = now;
            }
        }
        throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
    }

    private List<ComposeSource> sources(Request request, Bucket bucket, ComposeRequest document)
            throws RequestException {
        List<ComposeSource> sources = new ArrayList<>(document.components().size());
        for (ComposeRequest.Component component : document.components()) {
            sources.add(source(request, bucket, component));
        }
        return sources;
    }

    private S3Response response(NewObject object, CompleteReply reply) throws RequestException {
        Headers.Builder response = Appends.response(reply, object.encryption());
        expiry.ofObject(
                object.bucket(),
                object.key(),
                reply.size(),
                object.attributes().tags(),
                reply.modifiedMillis(),
                response);
        return S3Response.empty(200, response.build());
    }

    private ComposeSource source(Request request, Bucket bucket, ComposeRequest.Component component)
            throws RequestException {
        Keys.check(component.name());
        Permit permit = access.require(new AccessQuestion(
                request,
                component.versionId() == null ? READ : READ_VERSION,
                new Target.ObjectTarget(bucket.name(), component.name()),
                bucket,
                component.versionId()));
        if (permit instanceof Permit.Nothing) {
            // The permit does not cover a version that is written meanwhile.
            throw new RequestException(RequestError.NO_SUCH_KEY).with("Key", component.name());
        }
        String etag = component.etag() == null
                ? ""
                : String.join(",", EntityTags.parse(component.etag()).strongValues());
        return new ComposeSource(component.name(), permit.selector(VersionIds.of(component.versionId())), etag);
    }
}
