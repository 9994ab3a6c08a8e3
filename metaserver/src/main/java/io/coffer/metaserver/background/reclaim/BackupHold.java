package io.coffer.metaserver.background.reclaim;

import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.cluster.BackupMarks;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.KeptReply;
import io.coffer.common.metadata.reclaim.QueueReply;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.volume.UnusedVolumes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the {@link Reclaimer} which extents a restore of the newest backup may need, and counts their bytes. Used by one thread, except for
 * its metrics.
 */
public final class BackupHold implements Measured {
    private static final Logger LOG = LoggerFactory.getLogger(BackupHold.class);

    /** Small objects overflow before their class is full, so it drops its replaced copies while it still has this much room. */
    private static final int ABSORBING_FREE_PERCENT = 40;

    private final MetricSet metrics = new MetricSet();
    private final Calls calls;
    private final NamedValue<BackupMarks, MetadataUnavailableException> marks;
    private final NamedValue<DiskBackupState, MetadataUnavailableException> onDisks;
    private final NamedValue<BackupNotes, MetadataUnavailableException> notes;
    private final BackupRetention retention;
    private final Map<GroupId, Tally> tallies = new ConcurrentHashMap<>();
    private final LongAdder givenUpBytes = metrics.counter(
            "coffer.backup.given.up.bytes", "Data that were kept for the newest backup and deleted for lack of space");

    /** For each group, the mark of the last backup about which a warning was logged. */
    private final Map<GroupId, Long> warned = new HashMap<>();

    /** The bytes that were given up on each disk so recently that the cluster map may not show them as free. */
    private final Map<DiskId, Long> freed = new HashMap<>();

    private long freedMillis;

    /** Whether deleted objects have stayed because replaced copies were in their grace period. */
    private boolean awaitsReplaced;

    /** The time at which those copies were first found to be gone. */
    private long replacedGoneMillis;

    private final Map<Search, Position> positions = new HashMap<>();

    private record Search(GroupId group, Loss loss) {}

    /** The marks of one kind of backup, and the time of day of its newest one. */
    private record Dated(BackupMarks marks, long takenMillis) {}

    /** The extents that a shortage costs. */
    enum Loss {
        /** Replaced copies in a class that absorbs small objects. Dropping them is routine. */
        ABSORBED,
        /** Copies for which a restore finds later ones. */
        REPLACED,
        /** The bytes of deleted objects. */
        DELETED
    }

    /** A search in these volumes finds nothing that was due before this time. */
    private record Position(long mark, Set<VolumeId> volumes, long millis) {}

    record Choice(List<ExtentSlice> extents, Loss loss) {
        static final Choice NOTHING = new Choice(List.of(), Loss.DELETED);

        boolean isReplaced() {
            return loss != Loss.DELETED;
        }
    }

    /** The bytes of the extents that came due from a mark until a later time. */
    private record Tally(long mark, long untilMillis, long bytes) {}

    public BackupHold(Calls calls, BackupRetention retention) {
        this.calls = calls;
        this.marks = new NamedValue<>(
                calls.systemGroup(),
                ValueNames.BACKUP_MARKS,
                BackupMarks.NONE,
                BackupMarks::decode,
                BackupMarks::encode);
        this.onDisks = DiskBackupState.in(calls.systemGroup());
        this.notes = new NamedValue<>(
                calls.systemGroup(),
                ValueNames.BACKUP_NOTES,
                new BackupNotes(new UUID(0, 0), 0),
                BackupNotes::decode,
                BackupNotes::encode);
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
        return earliest(allMarks(), group, nowMillis);
    }

    /** The marks of the outside backups, and those of the backup on the data disks. */
    private List<Dated> allMarks() throws MetadataUnavailableException {
        DiskBackupState disks = onDisks.read().value();
        return List.of(outside(), new Dated(new BackupMarks(disks.marks(), Map.of()), disks.takenMillis()));
    }

    private Dated outside() throws MetadataUnavailableException {
        BackupMarks known = marks.read().value();
        return new Dated(
                known, known.finished().isEmpty() ? 0 : notes.read().value().lastMillis());
    }

    /** The queue's time jumps with a clock that is ahead, and stays there. So a backup is too old only if the {@link TrustedTime} agrees. */
    private OptionalLong earliest(List<Dated> all, GroupId group, long nowMillis) throws MetadataUnavailableException {
        long keptMillis = retention.keepDeleted().toMillis();
        LongStream.Builder valid = LongStream.builder();
        for (Dated one : all) {
            long after = nowMillis - keptMillis;
            if (one.takenMillis() != 0 && one.marks().earliest(group, 0).orElse(Long.MAX_VALUE) <= after) {
                long trusted = TrustedTime.limit(calls.systemGroup()) - keptMillis;
                after = one.takenMillis() > trusted ? Math.min(after, trusted) : after;
            }
            one.marks().earliest(group, after).ifPresent(valid);
        }
        return valid.build().min();
    }

    /** The latest due time of the extents that a shortage may cost. The backup on the data disks releases later ones by itself, unless it stalls. */
    long expendableUntil(GroupId group, long mark, long nowMillis) throws MetadataUnavailableException {
        return earliest(List.of(outside()), group, nowMillis).equals(OptionalLong.of(mark))
                ? nowMillis
                : nowMillis - DiskBackupState.STALLED_AFTER.toMillis();
    }

    /** The latest time until which a backup can have kept an extent with this due time. Thread-safe. */
    long latestEnd(GroupId group, long dueMillis) throws MetadataUnavailableException {
        return dueMillis
                + (mark(group, dueMillis).isPresent() ? retention.keepDeleted().toMillis() : 0);
    }

    /**
     * Chooses kept extents whose deletion ends a shortage of space; none if there is no shortage. Only extents on the disks that are short count.
     * The replaced copies of all groups go before any deleted object, and older extents before newer ones. Deleted objects also stay
     * if the replaced copies that are in their grace period will end the shortage.
     *
     * @param policies the names of the configured protection policies
     * @param nowMillis by this server's clock
     */
    Choice toGiveUp(GroupId group, long mark, int limit, ClusterMap map, List<String> policies, long nowMillis)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        // A clock that was set back ends the wait too.
        if (Math.abs(nowMillis - freedMillis) >= ReclaimLimits.FREED_SPACE_REPORTED.toMillis()) {
            freed.clear();
        }
        Predicate<Volume> isUnneeded = UnusedVolumes.unneeded(map, policies);
        Set<DiskClass> essential = map.policies().values().stream()
                .map(ProtectionPolicy::largeClass)
                .collect(Collectors.toSet());
        Predicate<Volume> absorbs =
                volume -> !volume.diskClass().isDefault() && !essential.contains(volume.diskClass());
        Choice urgent = toEndShortage(group, mark, limit, map, isUnneeded.or(absorbs), nowMillis);
        return urgent.extents().isEmpty() ? absorbed(group, mark, limit, map) : urgent;
    }

    /** Chooses the copies that packing has replaced in a class for small objects, so that it need not overflow until the next backup. */
    private Choice absorbed(GroupId group, long mark, int limit, ClusterMap map)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Set<String> kinds = map.policies().values().stream()
                .filter(policy -> !policy.smallClass().equals(policy.largeClass()))
                .map(policy -> policy.kindFor(0).toString())
                .collect(Collectors.toSet());
        Set<VolumeId> volumes = map.volumes().values().stream()
                .filter(volume ->
                        kinds.contains(volume.policy()) && 100 * map.leastFreeFraction(volume) < ABSORBING_FREE_PERCENT)
                .map(Volume::id)
                .collect(Collectors.toSet());
        return volumes.isEmpty()
                ? Choice.NOTHING
                : new Choice(
                        find(new Search(group, Loss.ABSORBED), mark, volumes, limit)
                                .extents(),
                        Loss.ABSORBED);
    }

    /** @param isUnneeded tests for volumes that writes can do without */
    private Choice toEndShortage(
            GroupId group, long mark, int limit, ClusterMap map, Predicate<Volume> isUnneeded, long nowMillis)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Map<DiskId, Long> expected = new HashMap<>();
        Set<DiskId> shortDisks = retention.shortDisks(map, isUnneeded, freed, expected);
        if (shortDisks.isEmpty()) {
            awaitsReplaced = false;
            return Choice.NOTHING;
        }
        Set<VolumeId> volumes = map.volumes().values().stream()
                .filter(volume -> isOn(volume, shortDisks))
                .map(Volume::id)
                .collect(Collectors.toSet());
        List<ExtentSlice> kept =
                find(new Search(group, Loss.REPLACED), mark, volumes, limit).extents();
        boolean isReplaced = !kept.isEmpty();
        if (!isReplaced) {
            kept = find(new Search(group, Loss.DELETED), mark, volumes, limit).extents();
            if (!kept.isEmpty()) {
                for (KeptReply replaced : replacedInAllGroups(map, volumes, nowMillis)) {
                    if (!replaced.extents().isEmpty()) {
                        // The leader of that group gives them up.
                        return Choice.NOTHING;
                    }
                    replaced.retiredBytes()
                            .forEach((volume, bytes) ->
                                    addChunks(expected, map.volumes().get(volume), bytes));
                }
            }
        }
        List<ExtentSlice> chosen = new ArrayList<>();
        Set<DiskId> stillShort = retention.shortDisks(map, isUnneeded, freed, expected);
        if (!isReplaced && !kept.isEmpty() && waitsForReplaced(map, stillShort, nowMillis)) {
            return Choice.NOTHING;
        }
        for (ExtentSlice extent : kept) {
            Volume volume = Objects.requireNonNull(map.volumes().get(extent.volume()));
            if (isOn(volume, stillShort)) {
                chosen.add(extent);
                addChunks(freed, volume, extent.extentLength());
                freedMillis = nowMillis;
                stillShort = retention.shortDisks(map, isUnneeded, freed, expected);
            }
        }
        return new Choice(chosen, isReplaced ? Loss.REPLACED : Loss.DELETED);
    }

    /** Another server may have deleted the awaited copies, and the map shows their space only later. A full disk cannot wait for that. */
    private boolean waitsForReplaced(ClusterMap map, Set<DiskId> stillShort, long nowMillis) {
        if (awaitsReplaced && !stillShort.isEmpty()) {
            replacedGoneMillis = nowMillis;
        }
        awaitsReplaced = stillShort.isEmpty();
        return awaitsReplaced
                || (Math.abs(nowMillis - replacedGoneMillis) < ReclaimLimits.FREED_SPACE_REPORTED.toMillis()
                        && map.disks().values().stream()
                                .noneMatch(disk -> disk.isFull() && stillShort.contains(disk.id())));
    }

    /** Adds the share of each member in some bytes of a volume. A tier has none. */
    private static void addChunks(Map<DiskId, Long> sums, @Nullable Volume volume, long bytes) {
        if (volume != null) {
            long chunkBytes = Math.ceilDiv(bytes, volume.scheme().readQuorum());
            volume.members().forEach(member -> sums.merge(member.disk(), chunkBytes, Long::sum));
        }
    }

    private static boolean isOn(Volume volume, Set<DiskId> disks) {
        return volume.members().stream().anyMatch(member -> disks.contains(member.disk()));
    }

    /** A group that does not answer cannot end the shortage, so it is not waited for. */
    private List<KeptReply> replacedInAllGroups(ClusterMap map, Set<VolumeId> volumes, long nowMillis)
            throws MetadataUnavailableException, InterruptedException {
        List<Dated> known = allMarks();
        List<KeptReply> replies = new ArrayList<>();
        for (GroupId group : map.bucketGroups()) {
            OptionalLong mark = earliest(known, group, nowMillis);
            try {
                replies.add(find(new Search(group, Loss.REPLACED), mark.orElse(Long.MAX_VALUE), volumes, 1));
            } catch (MetadataUnavailableException | RefusedException e) {
                LOG.debug("cannot query group {} for its replaced copies: {}", group.value(), e.getMessage());
            }
        }
        return replies;
    }

    /** Goes on where the last search has ended, so that a lasting shortage does not read the whole queue at every step. */
    private KeptReply find(Search search, long mark, Set<VolumeId> volumes, int limit)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Position last = positions.get(search);
        long from = last != null && last.mark() == mark && last.volumes().containsAll(volumes) ? last.millis() : mark;
        KeptReply part;
        do {
            part = calls.ask(
                    search.group(),
                    new ReclaimQuery.FindKept(mark, from, List.copyOf(volumes), search.loss() != Loss.DELETED, limit));
            from = part.nextMillis();
            positions.put(search, new Position(mark, volumes, from));
        } while (part.extents().isEmpty() && !part.complete());
        return part;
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
    void gaveUp(GroupId group, long mark, Choice choice) {
        clear(group);
        if (choice.loss() == Loss.ABSORBED) {
            return;
        }
        givenUpBytes.add(
                choice.extents().stream().mapToLong(ExtentSlice::extentLength).sum());
        if (!choice.isReplaced() && !Objects.equals(warned.put(group, mark), mark)) {
            LOG.warn(
                    "disks are nearly full, so group {} frees deleted data that it kept for the newest backup. A"
                            + " restore of that backup may lose objects that were deleted or overwritten since: make a new backup",
                    group.value());
        }
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
