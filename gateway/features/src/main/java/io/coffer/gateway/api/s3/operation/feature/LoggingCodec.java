package io.coffer.gateway.api.s3.operation.feature;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.bucket.ConfigurationCodec;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.xml.BucketLoggingStatus;
import io.coffer.gateway.feature.accesslog.LogConfigurations;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Where the access log of a bucket goes. Every bucket has this configuration; it is empty while logging is off. */
record LoggingCodec(LogConfigurations logs) implements ConfigurationCodec<Optional<BucketLoggingStatus>> {
    @Override
    public Optional<BucketLoggingStatus> parse(ByteBuffer document, Request request) throws RequestException {
        return BucketLoggingStatus.parse(document);
    }

    @Override
    public Optional<BucketLoggingStatus> find(Bucket bucket) throws RequestException {
        return Optional.ofNullable(logs.find(bucket)).map(BucketLoggingStatus.Stored::status);
    }

    @Override
    public void put(Bucket bucket, Optional<BucketLoggingStatus> asked, Request request) throws RequestException {
        if (asked.isPresent()) {
            logs.put(bucket, asked.get(), request);
        } else {
            logs.switchOff(bucket, ExpectedRevision.of(request.headers()));
        }
    }

    @Override
    public ByteBuffer toXml(Optional<BucketLoggingStatus> found) {
        return found.map(BucketLoggingStatus::toXml).orElseGet(BucketLoggingStatus::offXml);
    }
}
