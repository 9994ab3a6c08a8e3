package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.xml.CorsConfiguration;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The origins from which browsers may use a bucket. */
record CorsCodec(BucketDocuments documents, BucketService changes) implements RemovableCodec<CorsConfiguration> {
    @Override
    public CorsConfiguration parse(ByteBuffer document, Request request) throws RequestException {
        return CorsConfiguration.parse(document);
    }

    @Override
    public @Nullable CorsConfiguration find(Bucket bucket) throws RequestException {
        return documents.find(bucket, DocumentKind.CORS, CorsConfiguration.class, CorsConfiguration::parse);
    }

    @Override
    public void put(Bucket bucket, CorsConfiguration asked, Request request) throws RequestException {
        changes.store(bucket, DocumentKind.CORS, asked.toStoredXml(), ExpectedRevision.of(request.headers()));
    }

    @Override
    public void remove(Bucket bucket, Request request) throws RequestException {
        changes.store(bucket, DocumentKind.CORS, null, ExpectedRevision.of(request.headers()));
    }

    @Override
    public ByteBuffer toXml(CorsConfiguration found) {
        return found.toXml();
    }
}
