package io.coffer.gateway.store.metadata;

import io.coffer.common.concurrent.Activity;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.identity.IdentityChangesReply;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Follows the system group's log of changes, so that one query confirms all cached buckets and their layouts. Without it, a gateway would ask that
 * group's leader for each bucket in use every second. Thread-safe.
 */
final class BucketWatch {
    /** The mark of an answer that the watch cannot confirm. */
    static final long UNWATCHED = -1;

    /** With more changed buckets than this, the watch forgets them and confirms only later answers. */
    static final int MAX_CHANGED = 10_000;

    private final MetadataService metadata;
    private final ReentrantLock following = new ReentrantLock();

    /** By folded name: the round that has brought the bucket's last change. */
    private final Map<String, Long> changed = new ConcurrentHashMap<>();

    /** {@link #changed} has the changes of all later rounds. */
    private volatile long completeFrom = Long.MAX_VALUE;

    /** The position in the log. Guarded by the lock. */
    private long revision = -1;

    private volatile long lastRound;
    private volatile long confirmedMillis;

    /** Whether a bucket was needed since the last round. An idle gateway does not poll. */
    private volatile boolean needed;

    final Activity needs = new Activity(Ticker.SYSTEM);

    BucketWatch(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** Returns the last round, whose changes every lookup from now on includes. */
    long mark() {
        noteNeed();
        return lastRound;
    }

    /** Whether a bucket that was looked up after the mark was still the same at most a second ago. */
    boolean confirms(String foldedName, long mark, long nowMillis) {
        noteNeed();
        // The reads are in the opposite order to the writes of a round.
        long age = nowMillis - confirmedMillis;
        return age >= 0
                && age < BucketCache.MAX_AGE_MILLIS
                && changed.getOrDefault(foldedName, UNWATCHED) <= mark
                && mark >= completeFrom;
    }

    private void noteNeed() {
        if (!needed) {
            needed = true;
            needs.note();
        }
    }

    void follow() throws RefusedException, RequestException {
        following.lock();
        try {
            if (needed) {
                needed = false;
                round();
            }
        } finally {
            following.unlock();
        }
    }

    private void round() throws RefusedException, RequestException {
        IdentityLog.Answer answer = metadata.identityLog().askUnlessRecent(revision);
        IdentityChangesReply log = answer.changes();
        long round = lastRound + 1;
        if (!log.complete() || changed.size() > MAX_CHANGED) {
            completeFrom = round;
            changed.clear();
        } else {
            log.subjects().stream()
                    .flatMap(subject -> Subjects.bucketNamedBy(subject).stream())
                    .forEach(name -> changed.put(BucketName.parse(name).folded(), round));
        }
        revision = log.revision();
        lastRound = round;
        confirmedMillis = answer.askedMillis();
    }
}
