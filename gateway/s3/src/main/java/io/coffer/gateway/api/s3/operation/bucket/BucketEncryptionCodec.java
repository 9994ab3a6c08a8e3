package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.xml.EncryptionConfiguration;
import io.coffer.gateway.store.bucket.BucketService;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The default encryption of a bucket's new objects, and the blocked kinds of encryption. Existing objects do not change. If the bucket has no
 * setting but the store encrypts by default, that default is reported.
 */
record BucketEncryptionCodec(ObjectEncryption encryption, BucketService changes)
        implements SettingCodec<BucketEncryption> {
    @Override
    public BucketEncryption parse(ByteBuffer document, Request request) throws RequestException {
        return EncryptionConfiguration.parse(document).encryption();
    }

    @Override
    public @Nullable BucketEncryption find(Bucket bucket) throws RequestException {
        return encryption.of(bucket).orElse(null);
    }

    /** The store's default is no part of the revision. */
    @Override
    public String revisionIn(Bucket bucket, @Nullable BucketEncryption found) {
        BucketEncryption stored = bucket.settings().encryption();
        return stored == null ? Revisions.NONE : revision(stored);
    }

    @Override
    public BucketSetting setting(@Nullable BucketEncryption value) {
        return new BucketSetting.Encrypted(value);
    }

    @Override
    public void check(Bucket bucket, BucketEncryption asked, Request request) throws RequestException {
        if (asked.method() != null) {
            encryption.requireOffered();
        }
    }

    @Override
    public ByteBuffer toXml(BucketEncryption found) {
        return new EncryptionConfiguration(found).toXml();
    }
}
