package io.coffer.metaserver.cut;

import static com.google.common.base.Verify.verify;

import io.coffer.common.backup.log.LogCut;
import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogRun;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the logs of all groups at one moment, and reads them. No command waits for it. Thread-safe.
 *
 * <p>Each leader names the last entry that it had applied at that moment, which is translated into its own clock. Invariants of a cut:
 *
 * <ol>
 *   <li>It has every command that was acknowledged before the moment, because the translation errs only towards later.
 *   <li>With a command, it has every command that was acknowledged before that one was sent. The translation errs by the travel time of one fast message
 *       to the leader, and a dependent command needs a message from the other leader and a commit. So a rename between two groups never has
 *       its deletion without its copy.
 *   <li>Whatever the clocks do, the system group is no earlier than any other, and the cut has exactly the groups of its cluster map. So it
 *       knows every volume, key and fork that the others name.
 * </ol>
 */
public final class LogCuts {
    /** The last attempt accepts a system group that has moved on, and a clock whose offset has only just been learned. */
    private static final int ATTEMPTS = 4;

    /** The most calls that only measure a server's clock before a question. */
    private static final int PROBES = 24;

    private final Supplier<SequencedMap<NodeId, LogSource>> servers;
    private final Executor threads;
    private final Ticker ticker;
    private final WallClock clock;
    private final Map<NodeId, ClockOffset> offsets = new ConcurrentHashMap<>();
    private volatile Set<GroupId> listed = Set.of(GroupId.SYSTEM);
    private volatile Set<NodeId> leaders = Set.of();

    /** One server's answer. It has no ends if the server has failed. */
    private record Answer(NodeId server, LogSource.@Nullable Ends ends, boolean isSharp) {}

    /** The answers for one moment. */
    private static final class Round {
        final Map<GroupId, Long> positions = new HashMap<>();
        final Map<GroupId, NodeId> leaders = new HashMap<>();
        boolean isSharp = true;
    }

    /**
     * @param servers all metaservers, this one first
     * @param threads ask them side by side
     */
    public LogCuts(
            Supplier<SequencedMap<NodeId, LogSource>> servers, Executor threads, Ticker ticker, WallClock clock) {
        this.servers = servers;
        this.threads = threads;
        this.ticker = ticker;
        this.clock = clock;
    }

    /** @throws IOException if a group has no leader */
    public LogCut take(LogSource.Progress progress) throws IOException {
        String problem = "";
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            Map<NodeId, LogSource> all = servers.get();
            Set<GroupId> groups = listed;
            long millis = clock.millis();
            Round round = askAll(all, groups, progress);
            List<GroupId> missing = groups.stream()
                    .filter(group -> !round.positions.containsKey(group))
                    .sorted()
                    .toList();
            if (!missing.isEmpty()) {
                problem = "metadata group " + missing.getFirst().value() + " has no leader";
                continue;
            }
            LogSource.Ends later = Objects.requireNonNull(all.get(round.leaders.get(GroupId.SYSTEM)))
                    .ends(OptionalLong.empty(), LogSource.Progress.UNKNOWN);
            if (!later.listed().equals(groups)) {
                listed = later.listed().isEmpty() ? groups : later.listed();
                problem = "metadata groups were founded or split meanwhile, or have changed their leaders";
                continue;
            }
            long system = later.positions().get(GroupId.SYSTEM);
            boolean hasMoved = !Objects.equals(round.positions.put(GroupId.SYSTEM, system), system);
            if ((round.isSharp && !hasMoved) || attempt == ATTEMPTS) {
                verify(round.positions.keySet().equals(later.listed()), "the cut differs from its cluster map");
                leaders = Set.copyOf(round.leaders.values());
                return new LogCut(millis, later.version(), LogPositions.of(round.positions));
            }
        }
        throw new IOException(problem);
    }

    /** Returns as soon as every group has a position, so that a silent server delays nothing. */
    private Round askAll(Map<NodeId, LogSource> all, Set<GroupId> groups, LogSource.Progress progress)
            throws InterruptedIOException {
        offsets.keySet().retainAll(all.keySet());
        long moment = ticker.nanos();
        BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
        all.forEach((server, source) -> threads.execute(() -> answers.add(ask(server, source, moment, progress))));
        Round round = new Round();
        for (int left = all.size(); left > 0 && round.positions.size() < groups.size(); left--) {
            Answer answer = next(answers);
            LogPositions led = answer.ends == null ? LogPositions.NONE : answer.ends.positions();
            for (GroupId group : led.groups()) {
                if (groups.contains(group) && round.positions.putIfAbsent(group, led.get(group)) == null) {
                    round.leaders.put(group, answer.server);
                    round.isSharp &= answer.isSharp;
                }
            }
        }
        return round;
    }

    private static Answer next(BlockingQueue<Answer> answers) throws InterruptedIOException {
        try {
            return answers.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the backup was given up");
        }
    }

    private Answer ask(NodeId server, LogSource source, long moment, LogSource.Progress progress) {
        ClockOffset offset = offsets.computeIfAbsent(server, _ -> new ClockOffset());
        try {
            for (int probe = 0; probe < PROBES && !offset.isSharpAt(ticker.nanos()); probe++) {
                var _ = askAndTime(source, offset, OptionalLong.empty(), LogSource.Progress.UNKNOWN);
            }
            long until = offset.latestAt(moment);
            LogSource.Ends ends = askAndTime(source, offset, OptionalLong.of(until), progress);
            // The answer is dropped if the offset has grown meanwhile. The moment was then too early, and could miss
            // acknowledged commands.
            boolean wasEarly = offset.latestAt(moment) - until > ClockOffset.TOLERANCE.toNanos();
            return new Answer(server, wasEarly ? null : ends, offset.isSharpAt(ticker.nanos()));
        } catch (IOException | RuntimeException e) {
            return new Answer(server, null, false);
        }
    }

    private LogSource.Ends askAndTime(
            LogSource source, ClockOffset offset, OptionalLong until, LogSource.Progress progress) throws IOException {
        long sent = ticker.nanos();
        LogSource.Ends ends = source.ends(until, progress);
        offset.note(sent, ends.nowNanos(), ticker.nanos());
        return ends;
    }

    /**
     * Reads the entries between two positions. A new group comes after all older ones, so a child follows the entry that has forked it.
     *
     * @throws LogGapException if the entries are purged
     */
    public void read(LogPositions from, LogPositions to, LogRun.Sink sink) throws IOException {
        List<LogRun> ranges = from.rangesTo(to);
        readAll(
                ranges.stream()
                        .filter(range -> range.after() != LogPositions.start(range.group()))
                        .toList(),
                sink);
        for (LogRun range : ranges) {
            if (range.after() == LogPositions.start(range.group())) {
                readAll(List.of(range), sink);
            }
        }
    }

    /** This server is asked first, then the leaders of the last cut, and then the others, which may be down. */
    private void readAll(List<LogRun> ranges, LogRun.Sink sink) throws IOException {
        SortedMap<GroupId, LogRun> left = new TreeMap<>();
        ranges.forEach(range -> left.put(range.group(), range));
        SequencedMap<NodeId, LogSource> all = servers.get();
        Set<NodeId> first = new HashSet<>(leaders);
        first.add(all.sequencedKeySet().getFirst());
        List<NodeId> order = new ArrayList<>(all.keySet());
        order.sort(Comparator.comparing(server -> !first.contains(server)));
        IOException failure = null;
        for (NodeId server : order) {
            while (!left.isEmpty()) {
                List<LogRun> runs = List.of();
                try {
                    runs = Objects.requireNonNull(all.get(server)).read(List.copyOf(left.values()));
                } catch (IOException e) {
                    failure = first.contains(server) ? e : failure;
                }
                if (runs.isEmpty()) {
                    break;
                }
                for (LogRun run : runs) {
                    sink.add(run);
                    left.computeIfPresent(
                            run.group(),
                            (group, range) -> run.through() < range.through()
                                    ? new LogRun(group, run.through(), range.through(), List.of())
                                    : null);
                }
            }
        }
        if (!left.isEmpty()) {
            throw failure != null
                    ? failure
                    : new LogGapException("no metaserver has the entries of metadata group "
                            + left.firstKey().value() + " that it lacks");
        }
    }
}
