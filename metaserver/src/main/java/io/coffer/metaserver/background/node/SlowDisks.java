package io.coffer.metaserver.background.node;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.step.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the disks that are much slower than the others of their class in the cluster map, and removes the mark once they have recovered. A verdict must last
 * before it counts; docs/internals/decisions/0042-slow-disks.md explains the thresholds. Used by one thread.
 */
final class SlowDisks {
    private static final Logger LOG = LoggerFactory.getLogger(SlowDisks.class);

    /** A slow disk takes this many times as long as its peers. */
    private static final int FACTOR = 5;

    private static final long LEAST_MICROS = 30_000;

    /** Fewer faster peers than this may be SSDs beside hard disks, so the disk must then be slower than any healthy hard disk. */
    private static final int MANY_PEERS = 3;

    private static final long LEAST_MICROS_AMONG_FEW = 100_000;

    private static final long SLOW_AFTER_NANOS = Duration.ofSeconds(30).toNanos();
    private static final long RECOVERED_AFTER_NANOS = Duration.ofMinutes(1).toNanos();

    /** A disk that is slow again within this time has relapsed, which doubles the time that its next recovery must last. */
    private static final long RELAPSE_NANOS = Duration.ofHours(1).toNanos();

    private static final int MAX_DOUBLINGS = 6;

    /** A report covers no more than this. */
    private static final long REPORT_NANOS = Duration.ofSeconds(10).toNanos();

    private final Calls calls;
    private final Ticker ticker;
    private final Map<DiskId, Track> tracks = new HashMap<>();
    private long reviewedNanos;

    private static final class Track {
        /** The last known access time. */
        long micros;

        /** For how long the reports have contradicted the map. Idle time neither counts nor interrupts. */
        long contradictedNanos;

        @Nullable
        Long recoveredNanos;

        int doublings;
    }

    SlowDisks(Calls calls, Ticker ticker) {
        this.calls = calls;
        this.ticker = ticker;
        this.reviewedNanos = ticker.nanos();
    }

    /** @param statuses the latest reports of all nodes */
    void review(ClusterMap map, List<DiskStatus> statuses)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        long now = ticker.nanos();
        long elapsed = Math.min(now - reviewedNanos, REPORT_NANOS);
        reviewedNanos = now;
        tracks.keySet().retainAll(map.disks().keySet());
        for (DiskClass diskClass : map.diskClasses()) {
            review(map, diskClass, statuses, now, elapsed);
        }
    }

    private void review(ClusterMap map, DiskClass diskClass, List<DiskStatus> statuses, long now, long elapsed)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<Disk> measured = new ArrayList<>();
        List<Disk> suspects = new ArrayList<>();
        for (DiskStatus status : statuses) {
            Disk disk = map.disks().get(status.disk());
            if (disk != null
                    && disk.diskClass().equals(diskClass)
                    && status.accessMicros() > 0
                    && disk.isInUse(map.nodes().get(disk.node()))) {
                Track track = track(disk);
                track.micros = status.accessMicros();
                if (disk.slow() || track.micros >= LEAST_MICROS) {
                    suspects.add(disk);
                } else {
                    track.contradictedNanos = 0;
                }
                measured.add(disk);
            }
        }
        if (suspects.isEmpty()) {
            return;
        }
        Times active = times(measured);
        Times remembered = Times.of(tracks.entrySet().stream()
                .filter(entry -> !map.hasOtherClass(entry.getKey(), diskClass))
                .map(Map.Entry::getValue));
        Map<NodeId, List<Disk>> byNode = measured.stream().collect(Collectors.groupingBy(Disk::node));
        for (Disk disk : suspects) {
            Track track = track(disk);
            boolean slow = disk.slow()
                    ? isStillSlow(track.micros, remembered)
                    : isSlow(track.micros, active, byNode.getOrDefault(disk.node(), List.of()));
            track.contradictedNanos = slow == disk.slow() ? 0 : track.contradictedNanos + elapsed;
            if (track.contradictedNanos >= (slow ? SLOW_AFTER_NANOS : RECOVERED_AFTER_NANOS << track.doublings)) {
                mark(disk, slow, now);
            }
        }
    }

    /** Only peers that are working now count, and those of the same node must agree: otherwise the machine is slow, not the disk. */
    private boolean isSlow(long micros, Times active, List<Disk> ofNode) {
        int faster = active.atMost(micros / FACTOR);
        if (micros < (faster >= MANY_PEERS ? LEAST_MICROS : LEAST_MICROS_AMONG_FEW)) {
            return false;
        }
        Times siblings = times(ofNode);
        return faster > 0
                && 3 * faster >= 2 * active.peers()
                && 2 * siblings.atMost(micros / FACTOR) >= siblings.peers();
    }

    /** The thresholds are half as high. Idle peers count with their last figures, because only the slow disk is probed. */
    private static boolean isStillSlow(long micros, Times remembered) {
        return micros >= LEAST_MICROS / 2 && 2 * remembered.atMost(2 * micros / FACTOR) >= remembered.peers();
    }

    private void mark(Disk disk, boolean slow, long now)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Track track = track(disk);
        calls.submit(GroupId.SYSTEM, new NodeCommand.SetDiskSlow(disk.id(), slow));
        track.contradictedNanos = 0;
        if (slow) {
            boolean relapsed = track.recoveredNanos != null && now - track.recoveredNanos < RELAPSE_NANOS;
            track.doublings = relapsed ? Math.min(track.doublings + 1, MAX_DOUBLINGS) : 0;
            LOG.warn(
                    "disk {} ({}) is much slower than its peers, with {} ms for an access, and is avoided",
                    disk.id(),
                    disk.path(),
                    track.micros / 1000);
        } else {
            track.recoveredNanos = now;
            LOG.info("disk {} ({}) is no longer slow", disk.id(), disk.path());
        }
    }

    private Track track(Disk disk) {
        return tracks.computeIfAbsent(disk.id(), _ -> new Track());
    }

    private Times times(List<Disk> disks) {
        return Times.of(disks.stream().map(this::track));
    }

    /** The access times of some disks, including the one that is judged. */
    private static final class Times {
        private final long[] sorted;

        private Times(long[] sorted) {
            this.sorted = sorted;
        }

        static Times of(Stream<Track> tracks) {
            // Doubled, so that a search for an odd number ends between two values.
            return new Times(
                    tracks.mapToLong(track -> 2 * track.micros).sorted().toArray());
        }

        int peers() {
            return sorted.length - 1;
        }

        int atMost(long micros) {
            return -Arrays.binarySearch(sorted, 2 * micros + 1) - 1;
        }
    }
}
