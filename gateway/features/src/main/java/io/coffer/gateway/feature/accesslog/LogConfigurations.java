package io.coffer.gateway.feature.accesslog;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.gateway.access.log.AccessLog;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.xml.BucketLoggingStatus;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and changes where the access logs of buckets go. Thread-safe. */
public final class LogConfigurations {
    private static final Logger LOG = LoggerFactory.getLogger(LogConfigurations.class);

    /** About the room that an object with one line needs. */
    private static final Quantity SMALL_LOG = new Quantity(1024, 1, 1);

    private final MetadataService metadata;
    private final BucketService changes;
    private final LogTargets targets;
    private final LogUploads uploads;

    LogConfigurations(MetadataService metadata, BucketService changes, LogTargets targets, LogUploads uploads) {
        this.metadata = metadata;
        this.changes = changes;
        this.targets = targets;
        this.uploads = uploads;
    }

    /** Null if the bucket has no logging. */
    public BucketLoggingStatus.@Nullable Stored find(Bucket bucket) throws RequestException {
        return targets.stored(bucket);
    }

    /** The reason why a line of the bucket's log could not be delivered now; empty if it could. */
    public String failure(Bucket bucket, BucketLoggingStatus.Stored logging) throws RequestException {
        if (!targets.isOffered(bucket)) {
            return "No request is recorded, because the profile setting features.logging is off.";
        }
        try {
            Bucket target = targets.require(
                    LogRoute.of(bucket, logging), metadata.idClock().millis());
            metadata.allowances().requireRoom(target, SMALL_LOG);
            return "";
        } catch (RequestException e) {
            if (e.error() == RequestError.QUOTA_EXCEEDED) {
                return "Lines are dropped, because a quota of the target bucket is full. Raise it, or delete old logs.";
            }
            return e.error() == RequestError.INVALID_TARGET_BUCKET_FOR_LOGGING
                    ? String.valueOf(e.getMessage())
                    : WorkStop.reasonOf(e);
        }
    }

    /** Switches logging on, or sends it elsewhere, if the request's sender may. */
    public void put(Bucket bucket, BucketLoggingStatus asked, Request request) throws RequestException {
        ByteBuffer document = targets.accept(bucket, asked, request).toXml();
        deliverBeforeChange(bucket);
        changes.store(bucket, DocumentKind.LOGGING, document, ExpectedRevision.of(request.headers()));
    }

    public void switchOff(Bucket bucket, ExpectedRevision expected) throws RequestException {
        if (AccessLog.isOn(bucket)) {
            deliverBeforeChange(bucket);
            changes.store(bucket, DocumentKind.LOGGING, null, expected);
        }
    }

    /** After the change nobody would look for what a dead gateway has left in the old target. A target in trouble does not prevent the change. */
    private void deliverBeforeChange(Bucket bucket) {
        try {
            deliver(bucket, Long.MAX_VALUE, new HashSet<>());
        } catch (RequestException e) {
            LOG.debug("the access log of {} cannot be completed now: {}", bucket.name(), e.getMessage());
        }
    }

    /** A prefix in a target bucket, which many sources may share. */
    record Destination(BucketId target, String prefix) {}

    /**
     * Completes the objects under the prefix of a bucket's log that were due before some time, and returns their number.
     *
     * @param visited the destinations to skip, to which this one is added
     */
    int deliver(Bucket source, long dueBeforeMillis, Set<Destination> visited) throws RequestException {
        BucketLoggingStatus.Stored logging = find(source);
        if (logging == null) {
            return 0;
        }
        Bucket target = metadata.bucket(logging.target());
        String prefix = LogRoute.of(source, logging).prefix();
        return target.owner().equals(source.owner()) && visited.add(new Destination(target.id(), prefix))
                ? uploads.completeDue(target, prefix, dueBeforeMillis)
                : 0;
    }
}
