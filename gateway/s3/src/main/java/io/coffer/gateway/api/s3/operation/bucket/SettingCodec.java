package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.store.bucket.BucketService;
import org.jspecify.annotations.Nullable;

/** A configuration that is kept as one of a bucket's settings. */
interface SettingCodec<T> extends RemovableCodec<T> {
    BucketService changes();

    /** @param value null where the configuration is taken back */
    BucketSetting setting(@Nullable T value);

    /** Refuses what can't hold for a bucket. */
    default void check(Bucket bucket, T asked, Request request) throws RequestException {}

    @Override
    default void put(Bucket bucket, T asked, Request request) throws RequestException {
        check(bucket, asked, request);
        changes().set(bucket, setting(asked), false, ExpectedRevision.of(request.headers()));
    }

    @Override
    default void remove(Bucket bucket, Request request) throws RequestException {
        changes().set(bucket, setting(null), false, ExpectedRevision.of(request.headers()));
    }
}
