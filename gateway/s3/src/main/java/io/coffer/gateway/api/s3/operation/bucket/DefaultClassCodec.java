package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.NewObjectClasses;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.xml.DefaultStorageClassConfiguration;
import io.coffer.gateway.store.bucket.BucketService;
import java.nio.ByteBuffer;

/** The default storage class of a bucket. A bucket without the document has STANDARD. */
record DefaultClassCodec(NewObjectClasses classes, BucketService changes)
        implements ConfigurationCodec<DefaultStorageClassConfiguration> {
    @Override
    public DefaultStorageClassConfiguration parse(ByteBuffer document, Request request) throws RequestException {
        return DefaultStorageClassConfiguration.parse(document);
    }

    @Override
    public DefaultStorageClassConfiguration find(Bucket bucket) throws RequestException {
        return new DefaultStorageClassConfiguration(classes.defaultOf(bucket).orElse(StorageClasses.STANDARD));
    }

    @Override
    public void put(Bucket bucket, DefaultStorageClassConfiguration asked, Request request) throws RequestException {
        if (asked.name().equals(StorageClasses.STANDARD)) {
            changes.store(bucket, DocumentKind.DEFAULT_STORAGE_CLASS, null, ExpectedRevision.of(request.headers()));
            return;
        }
        if (!StorageClasses.isLabel(asked.name())) {
            classes.catalog().require(bucket, asked.name());
        }
        changes.store(
                bucket, DocumentKind.DEFAULT_STORAGE_CLASS, asked.toXml(), ExpectedRevision.of(request.headers()));
    }

    @Override
    public ByteBuffer toXml(DefaultStorageClassConfiguration found) {
        return found.toXml();
    }
}
