package io.coffer.gateway.store.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.common.metadata.recovery.AbandonedPeriods;
import io.coffer.common.metadata.recovery.ActivityPage;
import io.coffer.common.metadata.recovery.ActivitySteps;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.DifferencesPage;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.RollbackProgress;
import io.coffer.common.metadata.recovery.RolledBackReply;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the recovery windows and views of buckets, which may be deleted, and reads their history. The caller has authorised the sender. Thread-safe; blocks. */
public final class RecoveryWindows {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryWindows.class);

    private final MetadataService metadata;
    private final BucketService buckets;

    public RecoveryWindows(MetadataService metadata, BucketService buckets) {
        this.metadata = metadata;
        this.buckets = buckets;
    }

    /** Returns the bucket once all its partitions know of the change. */
    public Bucket change(WindowCommand command) throws RefusedException, RequestException {
        Bucket changed = metadata.submit(command).bucket();
        buckets.settle(changed);
        return changed;
    }

    /** The history that all partitions have: the latest of their earliest moments and of their clocks, the first start of a rollback and of a deletion, and the sums. */
    public HistoryReply history(Bucket bucket) throws RefusedException, RequestException {
        return metadata.following(bucket, now -> {
            HistoryReply all = new HistoryReply(0, 0, Long.MAX_VALUE, 0, 0, Long.MAX_VALUE, 0, false);
            for (Partition partition : now.partitions()) {
                HistoryReply one = history(now, partition);
                all = new HistoryReply(
                        Math.max(all.earliestMicros(), one.earliestMicros()),
                        Math.max(all.clockMicros(), one.clockMicros()),
                        Math.min(all.rollbackMicros(), one.rollbackMicros()),
                        all.keptVersions() + one.keptVersions(),
                        all.keptBytes() + one.keptBytes(),
                        Math.min(all.openUntilMicros(), one.openUntilMicros()),
                        Math.max(all.lastClosedMicros(), one.lastClosedMicros()),
                        all.rollsBack() || one.rollsBack());
            }
            return all;
        });
    }

    private HistoryReply history(Bucket bucket, Partition partition) throws RefusedException, RequestException {
        return metadata.query(partition.group(), new HistoryQuery.GetHistory(MetadataService.ref(bucket, partition)));
    }

    /** The bucket at the moment to which an order takes a key. */
    public Bucket pastOf(Bucket bucket, RollbackOrder order, String key) throws RefusedException, RequestException {
        return metadata.following(bucket, now -> now.at(momentIn(now, MetadataService.partitionOf(now, key), order)));
    }

    private long momentIn(Bucket bucket, Partition partition, RollbackOrder order)
            throws RefusedException, RequestException {
        return order.undeletes()
                ? Math.max(order.momentMicros(), history(bucket, partition).lastClosedMicros() - 1)
                : order.momentMicros();
    }

    /** The activity of all partitions by step and actor, in the order of time. The steps are counted back from the exclusive end. */
    public List<BucketActivity> activity(Bucket bucket, long fromMinute, long toMinute, long stepMinutes)
            throws RefusedException, RequestException {
        return metadata.following(bucket, now -> {
            ActivitySteps all = new ActivitySteps(toMinute, stepMinutes);
            for (Partition partition : now.partitions()) {
                long from = fromMinute;
                do {
                    ActivityPage page = metadata.query(
                            partition.group(),
                            new HistoryQuery.ReadActivity(
                                    MetadataService.ref(now, partition), from, toMinute, stepMinutes));
                    page.minutes().forEach(all::add);
                    from = page.nextMinute();
                } while (from != 0);
            }
            return all.toList();
        });
    }

    /** The bucket as it is now, with the state of its window. The reply has one entry. */
    public WindowsReply state(BucketId bucket) throws RefusedException, RequestException {
        return metadata.query(new WindowQuery.GetWindow(bucket));
    }

    /** A page of the buckets whose windows have a state, from an id on. */
    public WindowsReply states(long start) throws RefusedException, RequestException {
        return metadata.query(new WindowQuery.ListWindows(start));
    }

    /** The waiting shortenings by bucket id. The window of a deleted bucket ends too, but no sooner than its kept data would have expired. */
    public Map<Long, WindowState.Shortening> shortenings() throws RefusedException, RequestException {
        Map<Long, WindowState.Shortening> waiting = new HashMap<>();
        long start = 0;
        do {
            WindowsReply page = states(start);
            for (WindowsReply.BucketWindow window : page.windows()) {
                if (window.bucket().isLive() && window.state().shortening() != null) {
                    waiting.put(window.bucket().id().value(), window.state().shortening());
                }
            }
            start = page.next();
        } while (start != 0);
        return waiting;
    }

    /** A page of the changes of a rollback in place. Its next key leads across partitions, and is empty after the last page. */
    public DifferencesPage differences(Bucket bucket, RollbackOrder order, String startKey, long below)
            throws RefusedException, RequestException {
        String from = KeyOrder.compare(startKey, order.prefix()) > 0 ? startKey : order.prefix();
        return metadata.following(bucket, now -> {
            Partition partition = MetadataService.partitionOf(now, from);
            DifferencesPage page = metadata.query(
                    partition.group(),
                    new HistoryQuery.FindDifferences(
                            MetadataService.ref(now.at(momentIn(now, partition, order)), partition),
                            order.prefix(),
                            order.oneKey(),
                            from,
                            below,
                            order.keepsDates()));
            boolean crosses = page.nextKey().isEmpty()
                    && !order.oneKey()
                    && partition.endKey().startsWith(order.prefix());
            return crosses ? new DifferencesPage(page.differences(), partition.endKey(), 0) : page;
        });
    }

    /** Makes changes of a rollback in place, and returns its progress with their outcomes. */
    public RollbackProgress rollBack(Bucket bucket, Rollback rollback, List<KeyDifference> differences)
            throws RefusedException, RequestException {
        AtomicReference<RollbackProgress> progress = new AtomicReference<>(rollback.progress());
        RollbackOrder order = rollback.order();
        metadata.inBatches(bucket, differences, KeyDifference::key, RollBackKeys.MAX_DIFFERENCES, (partition, some) -> {
            long moment = momentIn(bucket, partition, order);
            RolledBackReply reply = metadata.submitIn(
                    bucket,
                    partition,
                    ref -> new RollBackKeys(
                            ref,
                            rollback.id(),
                            moment,
                            bucket.owner(),
                            order.isOfOperator(),
                            some,
                            order.keepsDates()));
            progress.updateAndGet(before -> count(before, some, reply));
        });
        return Objects.requireNonNull(progress.get());
    }

    /** Changes the abandoned periods of a bucket, unless the rollback has ended. A late gateway must not overrule the next one. */
    public void changeAbandoned(Bucket bucket, Rollback rollback, UnaryOperator<AbandonedPeriods> change)
            throws RefusedException, RequestException {
        metadata.compareAndSet(() -> {
            BucketDocumentReply stored = buckets.stored(bucket, DocumentKind.ABANDONED_PERIODS);
            AbandonedPeriods before =
                    stored == null ? AbandonedPeriods.NONE : AbandonedPeriods.decode(stored.content());
            AbandonedPeriods after = change.apply(before);
            Rollback running = state(bucket.id()).windows().getFirst().state().running();
            return after.equals(before) || running == null || running.id() != rollback.id()
                    ? bucket
                    : buckets.replace(
                            bucket,
                            DocumentKind.ABANDONED_PERIODS,
                            after.periods().isEmpty() ? null : after.encode(),
                            stored == null ? 0 : stored.revision());
        });
    }

    /**
     * Voids the room that quotas had granted before an operator's rollback, which takes none and may have raised the use.
     *
     * @param atOnce whether the groups lose their room now, and not with the next survey of the quotas
     */
    public void voidGrants(Bucket bucket, RollbackOrder order, boolean atOnce)
            throws RefusedException, RequestException {
        if (!order.isInPlace() || !order.isOfOperator() || bucket.quotas().isEmpty()) {
            return;
        }
        metadata.submit(new QuotaCommand.BeginEpochs(bucket.id()));
        for (long id : atOnce ? bucket.quotas() : List.<Long>of()) {
            Quota quota = metadata.query(new QuotaQuery.GetQuota(id)).first().orElse(null);
            if (quota == null) {
                continue;
            }
            try {
                metadata.allowances().recall(quota);
            } catch (RefusedException | RequestException e) {
                // A group without any part in the rollback must not keep it from ending.
                LOG.warn(
                        "the unused allowance of quota {} will be recalled later, because a metadata group has failed: {}",
                        quota.name(),
                        e.getMessage());
            }
        }
    }

    private static RollbackProgress count(
            RollbackProgress before, List<KeyDifference> differences, RolledBackReply reply) {
        RollbackProgress sum = before;
        for (int i = 0; i < differences.size(); i++) {
            KeyDifference one = differences.get(i);
            if (reply.failed().contains(i)) {
                sum = sum.plusFailed(one.key());
            } else if (reply.overtaken().contains(i)) {
                sum = sum.plusOvertaken(one.key());
            } else {
                sum = sum.plusChange(one.restoredBytes());
            }
        }
        return sum;
    }
}
