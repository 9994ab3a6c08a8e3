package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.header.TagSet;
import io.coffer.gateway.core.xml.Tagging;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The tags of a bucket. An empty set is the same as no configuration. */
record TaggingCodec(BucketDocuments documents, BucketService changes) implements RemovableCodec<Tagging> {
    @Override
    public Tagging parse(ByteBuffer document, Request request) throws RequestException {
        return Tagging.parse(document, TagSet.Kind.BUCKET);
    }

    @Override
    public @Nullable Tagging find(Bucket bucket) throws RequestException {
        return documents.find(bucket, DocumentKind.TAGGING, Tagging.class, Tagging::parseStored);
    }

    @Override
    public void put(Bucket bucket, Tagging asked, Request request) throws RequestException {
        if (asked.tags().tags().isEmpty()) {
            remove(bucket, request);
        } else {
            changes.store(bucket, DocumentKind.TAGGING, asked.toXml(), ExpectedRevision.of(request.headers()));
        }
    }

    @Override
    public void remove(Bucket bucket, Request request) throws RequestException {
        changes.store(bucket, DocumentKind.TAGGING, null, ExpectedRevision.of(request.headers()));
    }

    @Override
    public ByteBuffer toXml(Tagging found) {
        return found.toXml();
    }

    @Override
    public String revision(Tagging stored) {
        return stored.tags().tags().isEmpty() ? Revisions.NONE : Revisions.of(stored.toXml());
    }
}
