package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.xml.ObjectLockConfiguration;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.LockBounds;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Object Lock, which cannot be switched off again, and the default retention. A configuration is in effect by the time it is reported. */
record ObjectLockCodec(BucketService changes, LockBounds bounds, S3Acts acts)
        implements ConfigurationCodec<ObjectLock> {
    @Override
    public ObjectLock parse(ByteBuffer document, Request request) throws RequestException {
        return ObjectLockConfiguration.parse(document).lock();
    }

    @Override
    public @Nullable ObjectLock find(Bucket bucket) throws RequestException {
        changes.settle(bucket);
        ObjectLock lock = bucket.settings().partition().lock();
        return lock.enabled() ? lock : null;
    }

    @Override
    public void put(Bucket named, ObjectLock asked, Request request) throws RequestException {
        // The request has found the bucket before it read the body, unless its revision has been compared since.
        Bucket bucket = ExpectedRevision.of(request.headers()).isGiven()
                ? named
                : changes.find(named.id()).orElse(named);
        ObjectLock before = bucket.settings().partition().lock();
        if (before.enabled() && asked.equals(before)) {
            changes.settle(bucket);
            return;
        }
        bounds.require(bucket, asked);
        acts.run("PutObjectLockConfiguration", request, check -> {
            if (asked.isWeakerThan(before)) {
                check.protect(Act.WEAKEN_DEFAULT_RETENTION, bucket);
            }
            store(bucket, asked, request, !check.isProtected());
            return asked;
        });
    }

    private void store(Bucket bucket, ObjectLock asked, Request request, boolean keepsRetention)
            throws RequestException {
        if (!request.switches().get(Switch.VERSIONING) && bucket.versioning() != Versioning.ENABLED) {
            // Clients have no other way to switch it on.
            changes.set(bucket, new BucketSetting.Versions(Versioning.ENABLED));
        }
        try {
            changes.set(bucket, new BucketSetting.Locks(asked), keepsRetention, ExpectedRevision.of(request.headers()));
        } catch (RequestException e) {
            throw e.error() == RequestError.INVALID_BUCKET_STATE
                    ? new RequestException(
                            RequestError.INVALID_BUCKET_STATE,
                            "Versioning must be 'Enabled' on the bucket to apply a Object Lock configuration")
                    : e;
        }
    }

    @Override
    public ByteBuffer toXml(ObjectLock found) {
        return new ObjectLockConfiguration(found).toXml();
    }
}
