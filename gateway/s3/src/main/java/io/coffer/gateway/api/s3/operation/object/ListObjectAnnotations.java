package io.coffer.gateway.api.s3.operation.object;

import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.XmlWriter;
import io.coffer.gateway.store.object.ObjectService;
import java.util.Set;

/**
 * Answers that a version has no annotations. The SDKs ask after a copy in parts. The answer reveals only that the version exists, so the right to read
 * it is enough, which every copier has.
 */
public final class ListObjectAnnotations implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "ListObjectAnnotations",
            Route.of("GET", Route.Kind.OBJECT, "annotation"),
            Set.of("s3:GetObject"),
            BodyPolicy.NONE);

    private static final String ROOT = "ListObjectAnnotationsOutput";

    private final ObjectVersions versions;

    public ListObjectAnnotations(ObjectService objects, Buckets buckets) {
        this.versions = new ObjectVersions(objects, buckets);
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        // Only this parameter tells the two operations apart.
        if (request.query().contains("annotationName")) {
            throw new RequestException(
                            RequestError.NOT_IMPLEMENTED, "GetObjectAnnotation is not offered by this server")
                    .with("Operation", "GetObjectAnnotation");
        }
        ObjectVersions.Found found = versions.get(request, ObjectVersions.version(request));
        Headers.Builder headers = new Headers.Builder();
        String version = found.headers().first("x-amz-version-id");
        if (version != null) {
            headers.add("x-amz-object-version-id", version);
        }
        XmlWriter xml = new XmlWriter()
                .root(ROOT)
                .element("Annotations", "")
                .element("Bucket", found.bucket().name())
                .element("Key", request.key())
                .element("AnnotationCount", 0);
        return S3Response.xml(200, headers.build(), xml.close(ROOT).document());
    }
}
