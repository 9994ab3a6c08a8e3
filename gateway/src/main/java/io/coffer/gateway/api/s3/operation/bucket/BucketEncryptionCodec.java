package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.xml.EncryptionConfiguration;
import io.coffer.gateway.store.object.BucketChanges;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * How a bucket's new objects are encrypted where their writers say nothing, and which writers are refused; what is there stays as it is.
 * It is told also where nobody has set it, but the store encrypts.
 */
record BucketEncryptionCodec(ObjectEncryption encryption, BucketChanges changes)
        implements SettingCodec<BucketEncryption> {
    @Override
    public BucketEncryption parse(ByteBuffer document, Request request) throws RequestException {
        return EncryptionConfiguration.parse(document).encryption();
    }

    @Override
    public @Nullable BucketEncryption find(Bucket bucket) throws RequestException {
        return encryption.of(bucket).orElse(null);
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
