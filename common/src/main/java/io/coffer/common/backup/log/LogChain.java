package io.coffer.common.backup.log;

import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.id.GroupId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The entries that lead from the images of a backup to the latest state that the cluster really had and that its log reaches without a gap.
 *
 * <p>That state is a cut, or the union of the stops after it. The stops count only if each group's last leader has left one, because a command is
 * acknowledged by its leader: they then have every acknowledged command, and with it everything that the command depends on. Immutable.
 */
public final class LogChain {
    private final BackupSummary images;
    private final LogCut end;
    private final List<Segment> segments;

    private record Segment(BackupLog log, String name) {}

    /** Takes the entries of a chain. Each group's come in their order, and a child's after the entry that has forked it. */
    @FunctionalInterface
    public interface Replay {
        void apply(GroupId group, LogRun.Entry entry) throws IOException;
    }

    private LogChain(BackupSummary images, LogCut end, List<Segment> segments) {
        this.images = images;
        this.end = end;
        this.segments = List.copyOf(segments);
    }

    /** The chain that leaves the images as they are. */
    public static LogChain none(BackupSummary images) {
        return new LogChain(
                images,
                new LogCut(images.time().toEpochMilli(), images.point().clusterVersion(), positionsOf(images)),
                List.of());
    }

    public static LogPositions positionsOf(BackupSummary images) {
        return new LogPositions(images.point().appliedIndexes());
    }

    /**
     * Reads a log, and finds how far it leads.
     *
     * @param others the locations of the same generation whose stops count, which may include this one
     */
    public static LogChain find(BackupSummary images, BackupLog log, List<BackupLog> others) throws IOException {
        Reach reach = new Reach(positionsOf(images));
        List<Segment> used = new ArrayList<>(segmentsOf(log, BackupLog.LOG));
        LogCut[] last = {none(images).end};
        for (Segment segment : used) {
            log.read(segment.name, reach::extend, end -> {
                if (reach.has(end.positions()) && !end.positions().isBehind(last[0].positions())) {
                    last[0] = end.cut();
                }
            });
        }
        LogChain toCut = new LogChain(images, last[0], used);

        List<Segment> ofStops = new ArrayList<>();
        for (BackupLog other : others) {
            ofStops.addAll(segmentsOf(other, BackupLog.STOPS));
        }
        ofStops.sort(Comparator.comparing(Segment::name));
        List<LogEnd> stops = new ArrayList<>();
        for (Segment segment : ofStops) {
            segment.log.read(segment.name, reach::extend, stops::add);
        }
        LogCut union = stops.stream()
                .filter(stop -> toCut.end.positions().isBehind(stop.positions()))
                .map(LogEnd::cut)
                .reduce(toCut.end, LogChain::union);
        used.addAll(ofStops);
        return reach.has(union.positions()) && areFinal(stops, union.positions())
                ? new LogChain(images, union, used)
                : toCut;
    }

    private static List<Segment> segmentsOf(BackupLog log, String directory) throws IOException {
        return log.segments(directory).stream()
                .map(name -> new Segment(log, name))
                .toList();
    }

    private static LogCut union(LogCut one, LogCut other) {
        return new LogCut(
                Math.max(one.millis(), other.millis()),
                Math.max(one.version(), other.version()),
                one.positions().latest(other.positions()));
    }

    private static boolean areFinal(List<LogEnd> stops, LogPositions positions) {
        return positions.groups().stream()
                .allMatch(group -> stops.stream()
                        .anyMatch(stop ->
                                stop.led().contains(group) && stop.positions().get(group) == positions.get(group)));
    }

    public LogCut end() {
        return end;
    }

    /** The summary of the images, with the time and the point of the chain's end. */
    public BackupSummary summary() {
        return new BackupSummary(
                images.id(),
                Instant.ofEpochMilli(end.millis()),
                images.cluster(),
                new ClusterPoint(
                        images.point().release(), end.version(), end.positions().indexes()),
                images.files(),
                images.bytes(),
                images.newBytes());
    }

    /** The number of entries, including Raft's own. */
    public long length() {
        return positionsOf(images).rangesTo(end.positions()).stream()
                .mapToLong(range -> range.through() - range.after())
                .sum();
    }

    /** @throws DamagedException if the log no longer leads to the end that was found */
    public void replay(Replay replay) throws IOException {
        Reach reach = new Reach(positionsOf(images));
        for (Segment segment : segments) {
            segment.log.read(
                    segment.name,
                    run -> {
                        long had = reach.get(run.group());
                        reach.extend(run);
                        long through =
                                Math.min(reach.get(run.group()), end.positions().get(run.group()));
                        for (LogRun.Entry entry : run.entries()) {
                            if (entry.index() > had && entry.index() <= through) {
                                replay.apply(run.group(), entry);
                            }
                        }
                    },
                    _ -> {});
        }
        if (!reach.has(end.positions())) {
            throw new DamagedException("the log of the backup " + images.id() + " cannot be read again");
        }
    }

    /** The last entry of each group up to which the runs so far have no gap. */
    private static final class Reach {
        private final Map<GroupId, Long> indexes;

        Reach(LogPositions images) {
            indexes = new HashMap<>(images.indexes());
        }

        long get(GroupId group) {
            return indexes.getOrDefault(group, LogPositions.start(group));
        }

        void extend(LogRun run) {
            if (run.after() <= get(run.group())) {
                indexes.put(run.group(), Math.max(get(run.group()), run.through()));
            }
        }

        boolean has(LogPositions positions) {
            return positions.groups().stream().allMatch(group -> get(group) >= positions.get(group));
        }
    }
}
