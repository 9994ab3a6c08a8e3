package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.repair.ChunkSource;
import io.coffer.common.time.WallClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Anti-entropy between current members, which should all have the same extents. It slowly compares each local member with the others, once per
 * period, and queues the missing chunks for repair. It never deletes. Used by one thread.
 *
 * <p>A chunk is queued only if the source still has it a while later, because a deletion reaches the members one after another.
 */
final class CrossCheck implements RepairStep {
    private static final Logger LOG = LoggerFactory.getLogger(CrossCheck.class);
    private static final int PAGE = 1000;
    private static final Duration BETWEEN_PAGES = Duration.ofMillis(200);
    private static final Duration IDLE = Duration.ofSeconds(10);

    /** The delay before a retry when another member could not be listed. */
    private static final Duration RETRY = Duration.ofMinutes(10);

    /** Younger extents are skipped, because they may never be acknowledged and are then collected as orphans. */
    private static final Duration SETTLED = Duration.ofHours(25);

    private static final Duration CONFIRM_AFTER = Duration.ofMinutes(1);

    private final RepairContext context;
    private final RepairQueue queue;
    private final RepairTally tally;
    private final Duration period;
    private final WallClock clock;
    private final RandomGenerator random;

    /** The time of the next check of each known member. */
    private final Map<VolumeOnDisk, Long> dueNanos = new HashMap<>();

    private final Queue<Suspect> suspects = new ArrayDeque<>();
    private @Nullable Check current;

    /** A volume's chunks on a disk of this node. */
    record VolumeOnDisk(DiskId disk, VolumeId volume) {}

    private record Suspect(ChunkAddress missing, ChunkSource source, long seenNanos) {}

    /** The state of one member's check, which goes through the other members in turn. */
    private static final class Check {
        final VolumeOnDisk volumeOnDisk;
        final int index;
        final Deque<ChunkSource> others = new ArrayDeque<>();

        @Nullable
        ExtentId after;

        boolean incomplete;

        Check(VolumeOnDisk volumeOnDisk, int index) {
            this.volumeOnDisk = volumeOnDisk;
            this.index = index;
        }
    }

    /** @param period the interval between two checks of a member */
    CrossCheck(
            RepairContext context,
            RepairQueue queue,
            RepairTally tally,
            Duration period,
            WallClock clock,
            RandomGenerator random) {
        this.context = context;
        this.queue = queue;
        this.tally = tally;
        this.period = period;
        this.clock = clock;
        this.random = random;
    }

    @Override
    public Duration step() {
        ClusterMap map = context.maps().get();
        if (!confirm(map)) {
            return IDLE; // the repair queue is full
        }
        Check check = current;
        if (check == null) {
            current = next(map).orElse(null);
            return current == null ? IDLE : Duration.ZERO;
        }
        Volume volume = map.volumes().get(check.volumeOnDisk.volume());
        if (volume == null || !isOwnAndCurrent(volume, check.index, check.volumeOnDisk.disk())) {
            current = null; // catching up compares it
            return Duration.ZERO;
        }
        ChunkSource other = check.others.peek();
        if (other == null) {
            end(check);
            return Duration.ZERO;
        }
        if (!other.isCurrent(volume)) {
            nextSource(check);
            return Duration.ZERO;
        }
        try {
            compare(volume, check, other);
        } catch (ChunkException e) {
            LOG.info(
                    "volume {} can't be cross-checked with disk {} now: {}",
                    volume.id().value(),
                    other.location().disk(),
                    e.getMessage());
            check.incomplete = true;
            nextSource(check);
        }
        return BETWEEN_PAGES;
    }

    private boolean isOwnAndCurrent(Volume volume, int index, DiskId disk) {
        Member member = volume.members().get(index);
        return member.isCurrent()
                && member.node().equals(context.node())
                && member.disk().equals(disk);
    }

    private Optional<Check> next(ClusterMap map) {
        long now = context.ticker().nanos();
        Map<VolumeOnDisk, Check> due = new HashMap<>();
        Set<VolumeOnDisk> known = new HashSet<>();
        for (Volume volume : map.volumes().values()) {
            for (int index = 0; index < volume.members().size(); index++) {
                VolumeOnDisk volumeOnDisk =
                        new VolumeOnDisk(volume.members().get(index).disk(), volume.id());
                if (isOwnAndCurrent(volume, index, volumeOnDisk.disk())) {
                    known.add(volumeOnDisk);
                    long from =
                            dueNanos.computeIfAbsent(volumeOnDisk, added -> now + random.nextLong(period.toNanos()));
                    if (from - now <= 0) {
                        due.put(volumeOnDisk, new Check(volumeOnDisk, index));
                    }
                }
            }
        }
        dueNanos.keySet().retainAll(known);
        Optional<Check> next = due.values().stream()
                .min(Comparator.comparingLong(check -> dueNanos.getOrDefault(check.volumeOnDisk, now) - now));
        next.ifPresent(check -> addOthers(map, check));
        return next;
    }

    private static void addOthers(ClusterMap map, Check check) {
        Volume volume = map.volumes().get(check.volumeOnDisk.volume());
        if (volume != null) {
            ChunkSource.of(volume, check.index).stream()
                    .filter(source -> source.isCurrent(volume))
                    .forEach(check.others::add);
        }
    }

    private void compare(Volume volume, Check check, ChunkSource other) throws ChunkException {
        ChunkPage page =
                context.copier().store(other).listVolume(other.location().disk(), volume.id(), check.after, PAGE);
        long bornBefore = clock.millis() - SETTLED.toMillis();
        for (ChunkDescriptor chunk : page.chunks()) {
            ExtentId extent = chunk.address().extent();
            ChunkAddress mine =
                    new ChunkAddress(check.volumeOnDisk.disk(), volume.id(), volume.epoch(), extent, check.index);
            if (chunk.address().index() == other.index()
                    && extent.birthMillis() < bornBefore
                    && !context.copier().isHere(mine)) {
                suspects.add(new Suspect(mine, other, context.ticker().nanos()));
            }
        }
        check.after = page.next();
        if (check.after == null) {
            nextSource(check);
        }
    }

    private static void nextSource(Check check) {
        check.others.remove();
        check.after = null;
    }

    private void end(Check check) {
        dueNanos.put(check.volumeOnDisk, context.ticker().nanos() + (check.incomplete ? RETRY : period).toNanos());
        if (!check.incomplete) {
            tally.crossChecked.increment();
        }
        current = null;
    }

    /** Queues the suspects that their sources still have, and returns whether there is room for more. */
    private boolean confirm(ClusterMap map) {
        long seenBefore = context.ticker().nanos() - CONFIRM_AFTER.toNanos();
        for (Suspect suspect = suspects.peek();
                suspect != null && suspect.seenNanos() - seenBefore <= 0;
                suspect = suspects.peek()) {
            if (isStillThere(map, suspect)) {
                if (!queue.add(suspect.missing(), false)) {
                    return false;
                }
                tally.missing.increment();
                LOG.warn(
                        "extent {} of volume {} is missing on disk {}, and is on disk {}",
                        suspect.missing().extent(),
                        suspect.missing().volume().value(),
                        suspect.missing().disk(),
                        suspect.source().location().disk());
            }
            suspects.remove();
        }
        return suspects.size() < RepairQueue.CAPACITY;
    }

    private boolean isStillThere(ClusterMap map, Suspect suspect) {
        Volume volume = map.volumes().get(suspect.missing().volume());
        try {
            return volume != null
                    && context.copier()
                            .store(suspect.source())
                            .has(suspect.source()
                                    .chunk(volume, suspect.missing().extent()));
        } catch (ChunkException e) {
            return true; // the repair will find out
        }
    }
}
