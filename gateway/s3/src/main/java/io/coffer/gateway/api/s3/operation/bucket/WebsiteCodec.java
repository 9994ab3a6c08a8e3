package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.xml.WebsiteConfiguration;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** How a bucket is served as a website. */
record WebsiteCodec(BucketDocuments documents, BucketService changes) implements RemovableCodec<WebsiteConfiguration> {
    @Override
    public WebsiteConfiguration parse(ByteBuffer document, Request request) throws RequestException {
        return WebsiteConfiguration.parse(document);
    }

    @Override
    public @Nullable WebsiteConfiguration find(Bucket bucket) throws RequestException {
        return documents.find(bucket, DocumentKind.WEBSITE, WebsiteConfiguration.class, WebsiteConfiguration::parse);
    }

    @Override
    public void put(Bucket bucket, WebsiteConfiguration asked, Request request) throws RequestException {
        changes.store(bucket, DocumentKind.WEBSITE, asked.toXml(), ExpectedRevision.of(request.headers()));
    }

    @Override
    public void remove(Bucket bucket, Request request) throws RequestException {
        changes.store(bucket, DocumentKind.WEBSITE, null, ExpectedRevision.of(request.headers()));
    }

    @Override
    public ByteBuffer toXml(WebsiteConfiguration found) {
        return found.toXml();
    }
}
