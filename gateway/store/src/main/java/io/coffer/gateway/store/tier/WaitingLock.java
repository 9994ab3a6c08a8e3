package io.coffer.gateway.store.tier;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GroupRotation;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A new lock that may not protect its bytes yet, because those may lie in a remote tier.
 *
 * @param name the bucket and the key
 */
public record WaitingLock(String name, Duration waited) {

    static final TierQuery.ListNewLocks OLDEST = new TierQuery.ListNewLocks(new ListRevisits(null, 1));

    private static final Duration USUAL_WAIT = Duration.ofMinutes(1);

    /** The oldest lock in those of the groups that answer; null unless it has waited too long. No job takes part in the answer. */
    public static @Nullable WaitingLock overdue(MetadataService metadata, List<GroupId> groups)
            throws RefusedException, RequestException {
        List<Revisit> oldest = metadata.survey().ask(groups, _ -> OLDEST).values().stream()
                .flatMap(reply -> reply.revisits().stream())
                .sorted(Comparator.comparingLong(Revisit::sequence))
                .toList();
        for (Revisit lock : oldest) {
            // A group's clock stays ahead after the time was set back, and must not delay the alarm.
            Duration waited = Duration.ofMillis(
                            metadata.idClock().millis() - TimeUnit.MICROSECONDS.toMillis(lock.sequence()))
                    .abs();
            if (waited.compareTo(USUAL_WAIT.plus(GroupRotation.restAfter(groups.size()))) < 0) {
                continue;
            }
            try {
                String bucket = metadata.query(new BucketQuery.GetBucketById(lock.bucket(), true))
                        .bucket()
                        .qualifiedName();
                return new WaitingLock(bucket + "/" + lock.key(), waited);
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.NO_SUCH_BUCKET) {
                    throw e;
                }
            }
        }
        return null;
    }
}
