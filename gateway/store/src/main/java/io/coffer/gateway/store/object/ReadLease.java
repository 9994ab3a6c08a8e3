package io.coffer.gateway.store.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the bytes of versions that are read for long, in case they are replaced or deleted meanwhile. The metadata keep such bytes for a grace period
 * of 15 minutes, which each renewal starts again. Only progress renews it, so a short read makes no call, and a stalled or dead reader holds no space.
 * Used by the reading thread.
 */
final class ReadLease {
    private static final Logger LOG = LoggerFactory.getLogger(ReadLease.class);

    /** Leaves 12 minutes of the grace period for a pause of the reader, or for further attempts after a failed renewal. */
    private static final Duration RENEWAL = Duration.ofMinutes(3);

    private final MetadataService metadata;
    private final Ticker ticker;
    private final Bucket bucket;
    private final List<ObjectVersion> versions;
    private long renewedNanos;

    ReadLease(MetadataService metadata, Ticker ticker, Bucket bucket, List<ObjectVersion> versions) {
        this.metadata = metadata;
        this.ticker = ticker;
        this.bucket = bucket;
        this.versions = versions;
        this.renewedNanos = ticker.nanos();
    }

    /** Notes that the reader goes on. It blocks while it renews the lease, and never fails, because the versions probably still exist. */
    void noteProgress() {
        long now = ticker.nanos();
        if (now - renewedNanos < RENEWAL.toNanos()) {
            return;
        }
        renewedNanos = now;
        try {
            if (metadata.hasReached(KnownVersions.RELEASE_0_6)) {
                for (ObjectVersion version : versions) {
                    String key = version.key();
                    metadata.submit(
                            bucket,
                            key,
                            partition -> new ReclaimCommand.ProlongGrace(
                                    partition, key, version.version().sequence()));
                }
            }
        } catch (RefusedException | RequestException e) {
            LOG.info("cannot renew the lease of a long read in bucket {}: {}", bucket.qualifiedName(), e.getMessage());
        }
    }
}
