package io.coffer.common.backup.log;

import static com.google.common.base.Verify.verify;

import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.id.GroupId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entries that lead from the images of a backup to the latest state that the cluster really had and that its log reaches without a gap.
 *
 * <p>That state is a cut, or the union of the {@link Stops} after it. Immutable.
 *
 * <p>Invariant: the end is never before the images, and the segments have every entry between the two.
 */
public final class LogChain {
    private static final Logger LOG = LoggerFactory.getLogger(LogChain.class);

    private final BackupSummary images;
    private final LogCut end;
    private final List<Segment> segments;
    private final boolean leavesStopsOut;

    private record Segment(BackupLog log, String name) {
        /** Reads the segment. An unreadable stop is skipped, because each stop is written to several disks. */
        void read(LogRun.Sink runs, Consumer<LogEnd> ends) throws IOException {
            try {
                log.read(
                        name,
                        run -> {
                            try {
                                runs.add(run);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        ends);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            } catch (IOException e) {
                if (!name.startsWith(BackupLog.STOPS)) {
                    throw e;
                }
                LOG.warn("{} in {} cannot be read: {}", name, log.target(), e.getMessage());
            }
        }
    }

    /** Takes the entries of a chain. Each group's come in their order, and a child's after the entry that has forked it. */
    @FunctionalInterface
    public interface Replay {
        void apply(GroupId group, LogRun.Entry entry) throws IOException;
    }

    private LogChain(BackupSummary images, LogCut end, List<Segment> segments, boolean leavesStopsOut) {
        this.leavesStopsOut = leavesStopsOut;
        this.images = images;
        this.end = end;
        this.segments = List.copyOf(segments);
    }

    /** The chain that leaves the images as they are. */
    public static LogChain none(BackupSummary images) {
        return new LogChain(
                images,
                new LogCut(images.time().toEpochMilli(), images.point().clusterVersion(), positionsOf(images)),
                List.of(),
                false);
    }

    public static LogPositions positionsOf(BackupSummary images) {
        return new LogPositions(images.point().appliedIndexes());
    }

    /**
     * Reads a log, and finds how far it leads.
     *
     * @param others the locations of the same generation whose stops count, which may include this one. One that fails is passed over
     */
    public static LogChain find(BackupSummary images, BackupLog log, List<BackupLog> others) throws IOException {
        Reach reach = new Reach(positionsOf(images));
        List<Segment> segments = new ArrayList<>(segmentsOf(log, BackupLog.LOG));
        AtomicReference<LogCut> cut = new AtomicReference<>(none(images).end);
        for (Segment segment : segments) {
            segment.read(reach::extend, end -> {
                if (reach.has(end.positions())
                        && !end.positions().isBehind(cut.get().positions())) {
                    cut.set(end.cut());
                }
            });
        }
        Stops stops = new Stops(cut.get());
        LogCut end = cut.get();
        int used = segments.size();
        for (Segment segment : stopsIn(others)) {
            segments.add(segment);
            segment.read(
                    run -> {
                        reach.extend(run);
                        stops.note(run);
                    },
                    stops::note);
            // The hosts may have started and stopped several times. So an earlier set of stops can be complete although
            // the last one is not.
            Optional<LogCut> complete = stops.unionIfComplete().filter(union -> reach.has(union.positions()));
            if (complete.isPresent()) {
                end = complete.get();
                used = segments.size();
            }
        }
        verify(!end.positions().isBehind(positionsOf(images)), "the chain ends before its images");
        verify(reach.has(end.positions()), "the chain has a gap before its end");
        return new LogChain(images, end, segments.subList(0, used), stops.haveCommandsAfter(end.positions()));
    }

    private static List<Segment> segmentsOf(BackupLog log, String directory) throws IOException {
        return log.segments(directory).stream()
                .map(name -> new Segment(log, name))
                .toList();
    }

    /** In the order of their times. */
    private static List<Segment> stopsIn(List<BackupLog> locations) {
        List<Segment> stops = new ArrayList<>();
        for (BackupLog location : locations) {
            try {
                stops.addAll(segmentsOf(location, BackupLog.STOPS));
            } catch (IOException e) {
                LOG.warn(
                        "{} cannot be searched for the metaservers' last entries: {}",
                        location.target(),
                        e.getMessage());
            }
        }
        stops.sort(Comparator.comparing(Segment::name));
        return stops;
    }

    /** Whether stopped metaservers have left commands that the chain lacks, because the stops of others are missing. */
    public boolean leavesStopsOut() {
        return leavesStopsOut;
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
            segment.read(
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
