package io.coffer.gateway.store.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.tier.LockSettings;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refuses a new lock that binds space for longer than the store or a backup target allow. The error is InvalidRequest. Thread-safe. */
public final class LockBounds {
    /** A client's clock may be as far ahead as its signature. */
    private static final Duration SKEW = Duration.ofMinutes(15);

    private static final int DAYS_OF_A_YEAR = 365;

    private final MetadataService metadata;
    private final BucketDocuments documents;
    private final LockSettings settings;
    private volatile @Nullable Duration ofCluster;

    public LockBounds(MetadataService metadata, BucketDocuments documents, LockSettings settings) {
        this.metadata = metadata;
        this.documents = documents;
        this.settings = settings;
    }

    /** The settings of this host. */
    public LockSettings settings() {
        return settings;
    }

    /** Applies the longest retention that the cluster stores, or null for none. That of the host takes precedence. */
    public void configure(@Nullable Duration stored) {
        ofCluster = stored;
    }

    /** The reason why no bucket takes a retention of this length, with its remedy; empty if the store allows it. */
    public Optional<String> objectionTo(Duration retention) {
        Duration longest = settings.longestRetention().orElse(ofCluster);
        if (longest == null || retention.compareTo(longest) <= 0) {
            return Optional.empty();
        }
        return Optional.of(
                "A retention in this store can last at most %s, which is the setting %s %s"
                        .formatted(
                                Durations.print(longest),
                                LockSettings.LONGEST_RETENTION,
                                settings.longestRetention().isPresent()
                                        ? "in the configuration of this host."
                                        : "of the cluster. 'coffer admin config set locks longest-retention=LENGTH' changes that."));
    }

    public void require(Bucket bucket, ObjectAttributes attributes) throws RequestException {
        VersionLock lock = attributes.lock();
        if (lock.mode() != null || lock.hold()) {
            require(bucket, until(lock.untilMillis()), lock.hold(), lock.holdDuration());
        }
    }

    public void require(Bucket bucket, VersionChange change) throws RequestException {
        if (change instanceof VersionChange.LegalHold(boolean hold)) {
            require(bucket, Duration.ZERO, hold, null);
        } else if (change instanceof VersionChange.Retention retention) {
            require(
                    bucket,
                    until(retention.untilMillis()),
                    false,
                    retention.eventHold() == null ? null : retention.eventHold().duration());
        }
    }

    /** @param bucket null if it is being created */
    public void require(@Nullable Bucket bucket, ObjectLock lock) throws RequestException {
        ObjectLock.DefaultRetention usual = lock.defaultRetention();
        if (usual != null) {
            require(bucket, lengthOf(usual), false, usual.eventHold());
        }
    }

    /** Whether the default retention of a bucket keeps to a backup target's longest lock, where zero stands for none. */
    public static boolean admits(Duration longest, Bucket bucket) {
        ObjectLock.DefaultRetention usual = bucket.settings().partition().lock().defaultRetention();
        return longest.isZero()
                || usual == null
                || (usual.eventHold() == null && lengthOf(usual).compareTo(longest) <= 0);
    }

    /** The shortest bound of the store that contradicts neither the default retention of a bucket nor its longest lock as a backup target. */
    public Duration neededBy(Bucket bucket) throws RequestException {
        KnownTarget target = KnownTarget.of(bucket, documents);
        long millis = target == null ? 0 : target.longestLockMillis();
        ObjectLock.DefaultRetention usual = bucket.settings().partition().lock().defaultRetention();
        if (usual != null) {
            // A replica carries the date at which its retention ends, so the leap days count.
            long days = lengthOf(usual).toDays() + Math.ceilDiv(usual.years(), 4);
            long afterRelease =
                    usual.eventHold() == null ? 0 : usual.eventHold().nominalDays();
            millis = Math.max(
                    millis, Duration.ofDays(Math.max(days, afterRelease)).toMillis());
        }
        return Duration.ofMillis(millis);
    }

    private static Duration lengthOf(ObjectLock.DefaultRetention usual) {
        return Duration.ofDays(usual.days() + (long) DAYS_OF_A_YEAR * usual.years());
    }

    private Duration until(long millis) {
        return Duration.ofMillis(millis - metadata.dateClock().millis()).minus(SKEW);
    }

    private void require(
            @Nullable Bucket bucket, Duration retention, boolean legalHold, @Nullable HoldDuration eventHold)
            throws RequestException {
        boolean holds = legalHold || eventHold != null;
        if (holds && !settings.allowHolds()) {
            throw refusal("A hold has no end, and the setting locks.allow-holds of the hosts forbids it.");
        }
        Duration afterRelease = Duration.ofDays(eventHold == null ? 0 : eventHold.nominalDays());
        Optional<String> objection = objectionTo(retention.compareTo(afterRelease) > 0 ? retention : afterRelease);
        if (objection.isPresent()) {
            throw refusal(objection.get());
        }
        KnownTarget target = bucket == null ? null : KnownTarget.of(bucket, documents);
        Duration ofTarget = Duration.ofMillis(target == null ? 0 : target.longestLockMillis());
        if (bucket != null && !ofTarget.isZero() && (holds || retention.compareTo(ofTarget) > 0)) {
            throw refusal(
                    "A lock in this backup target must end within %s%s. 'coffer admin backup-target %s --accept --longest-lock %s' changes that."
                            .formatted(
                                    Durations.print(ofTarget),
                                    holds ? ", and a hold has no end" : "",
                                    bucket.qualifiedName(),
                                    holds ? "off" : "LENGTH"));
        }
    }

    private static RequestException refusal(String message) {
        return new RequestException(RequestError.INVALID_REQUEST, message);
    }
}
