package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.BackupMarks;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.QueueReply;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the {@link Reclaimer} which extents a restore of the newest backup may need, and counts their bytes. Used by one thread, except for
 * its metrics.
 */
public final class BackupHold implements Measured {
    private static final Logger LOG = LoggerFactory.getLogger(BackupHold.class);

    private final MetricSet metrics = new MetricSet();
    private final Calls calls;
    private final NamedValue<BackupMarks, MetadataUnavailableException> marks;
    private final BackupRetention retention;
    private final Map<GroupId, Tally> tallies = new ConcurrentHashMap<>();
    private final LongAdder givenUpBytes = metrics.counter(
            "coffer.backup.given.up.bytes", "Data that were kept for the newest backup and deleted for lack of space");

    /** For each group, the mark of the last backup about which a warning was logged. */
    private final Map<GroupId, Long> warned = new HashMap<>();

    /** The bytes that were given up on each disk so recently that the cluster map may not show them as free. */
    private final Map<DiskId, Long> freed = new HashMap<>();

    private long freedMillis;

    /** The bytes of the extents that came due from a mark until a later time. */
    private record Tally(long mark, long untilMillis, long bytes) {}

    BackupHold(Calls calls, BackupRetention retention) {
        this.calls = calls;
        this.marks = new NamedValue<>(
                calls.systemGroup(),
                ValueNames.BACKUP_MARKS,
                BackupMarks.NONE,
                BackupMarks::decode,
                BackupMarks::encode);
        this.retention = retention;
        metrics.gauge(
                "coffer.backup.kept.bytes",
                "Deleted and replaced data kept for the newest backup, without copies and parity, in the groups that this server leads",
                () -> tallies.values().stream().mapToLong(Tally::bytes).sum());
    }

    /** The due time from which a group's extents are kept; empty if none are. Both times are those of the group's queue. */
    OptionalLong mark(GroupId group, long nowMillis) throws MetadataUnavailableException {
        if (retention.keepDeleted().isZero()) {
            return OptionalLong.empty();
        }
        return marks.read()
                .value()
                .earliest(group, nowMillis - retention.keepDeleted().toMillis());
    }

    /** The latest time until which a backup can have kept an extent with this due time. Thread-safe. */
    long latestEnd(GroupId group, long dueMillis) throws MetadataUnavailableException {
        return dueMillis
                + (mark(group, dueMillis).isPresent() ? retention.keepDeleted().toMillis() : 0);
    }

    /**
     * Chooses the oldest kept extents whose deletion ends a shortage of space; none if there is no shortage.
     *
     * @param kept oldest first
     * @param policies the names of the configured protection policies
     * @param nowMillis by this server's clock
     */
    List<ExtentSlice> toGiveUp(List<ExtentSlice> kept, ClusterMap map, List<String> policies, long nowMillis) {
        // A clock that was set back ends the wait too.
        if (Math.abs(nowMillis - freedMillis) >= Limits.FREED_SPACE_REPORTED.toMillis()) {
            freed.clear();
        }
        Predicate<Volume> isUnneeded = UnusedVolumes.unneeded(map, policies);
        int count = 0;
        while (count < kept.size() && retention.isShortOfSpace(map, isUnneeded, freed)) {
            ExtentSlice extent = kept.get(count++);
            Volume volume = map.volumes().get(extent.volume());
            if (volume != null) {
                long chunkBytes =
                        Math.ceilDiv(extent.extentLength(), volume.scheme().readQuorum());
                volume.members().forEach(member -> freed.merge(member.disk(), chunkBytes, Long::sum));
            }
            freedMillis = nowMillis;
        }
        return kept.subList(0, count);
    }

    /** Adds the extents that have come due since the last count. */
    void count(GroupId group, long mark) throws MetadataUnavailableException, RefusedException, InterruptedException {
        Tally known = tallies.get(group);
        Tally before = known == null || known.mark() != mark ? new Tally(mark, mark, 0) : known;
        QueueReply more = calls.ask(group, new ReclaimQuery.MeasureQueue(before.untilMillis()));
        tallies.put(group, new Tally(mark, more.untilMillis(), before.bytes() + more.bytes()));
    }

    /** This server keeps nothing in the group. */
    void clear(GroupId group) {
        tallies.remove(group);
    }

    /** Notes that extents were deleted although a backup may name them. */
    void gaveUp(GroupId group, long mark, List<ExtentSlice> extents) {
        clear(group);
        givenUpBytes.add(extents.stream().mapToLong(ExtentSlice::extentLength).sum());
        if (!Objects.equals(warned.put(group, mark), mark)) {
            LOG.warn(
                    "disks are nearly full, so group {} gives up deleted data that it kept for the newest backup. A restore of that backup"
                            + " may lose objects that were deleted or overwritten since: make a new backup",
                    group.value());
        }
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
