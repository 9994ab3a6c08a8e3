package io.coffer.metaserver;

import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogRun;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.command.CommandBatch;
import io.coffer.metaserver.command.Outcome;
import io.coffer.metaserver.command.TestBatches;
import io.coffer.metaserver.cut.LogSource;
import io.coffer.metaserver.machine.GroupMachine;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.query.MapListener;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.store.StoreResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The groups of {@link LogBackupSim}, with real rules and rows, on three servers in simulated time. The servers stand on a line, so no detour is
 * faster than a direct message. Their clocks differ and drift, some messages are very late, and leaders move. It records every entry with its times.
 */
final class LoggedCluster implements Ticker, AutoCloseable {
    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final long MICRO = 1000;
    private static final long MILLI = 1000 * MICRO;

    final List<Server> servers = new ArrayList<>();
    final NavigableMap<GroupId, Group> groups = new TreeMap<>();
    final List<Applied> history = new ArrayList<>();
    private final Path directory;
    private final Random random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::number));
    private long eventCount;
    private long nanos;

    private record Event(long nanos, long number, Runnable action) {}

    /** A command that was sent, applied and acknowledged at these times. */
    record Applied(GroupId group, LogRun.Entry entry, long sent, long applied, long acknowledged) {
        boolean isIn(LogPositions positions) {
            return entry.index() <= positions.get(group);
        }
    }

    /** A group with its log, and with a hash of its rows after each entry. */
    final class Group {
        final TestGroup state;
        final List<Applied> log = new ArrayList<>();
        final Map<Long, Integer> rows = new HashMap<>();
        final long start;
        Server leader;
        long ledSince = nanos;

        Group(GroupId id, Server leader) {
            this.state = TestGroup.existing(directory.resolve("live-" + id.value()), id);
            this.leader = leader;
            this.start = LogPositions.start(id);
            rows.put(start, state.rows().hashCode());
        }

        long last() {
            return start + log.size();
        }
    }

    /** A metaserver. It has the logs of all groups. */
    final class Server implements LogSource {
        final NodeId id = new NodeId(new UUID(9, servers.size()));
        private final long place;
        private final double drift = random.nextDouble(-4e-5, 4e-5);
        private long offset = random.nextLong(-1000_000 * MILLI, 1000_000 * MILLI);

        Server(long place) {
            this.place = place;
        }

        private long clockAt(long time) {
            return time + offset + (long) (time * drift);
        }

        /** Its clock begins again, and so do its leaderships. */
        void reboot() {
            offset = random.nextLong(-1000_000 * MILLI, 1000_000 * MILLI);
            groups.values().stream().filter(group -> group.leader == this).forEach(group -> group.ledSince = nanos);
        }

        @Override
        public Ends ends(OptionalLong untilNanos, Progress progress) throws IOException {
            travel();
            long until = untilNanos.orElse(clockAt(nanos));
            Map<GroupId, Long> positions = new HashMap<>();
            groups.forEach((name, group) -> {
                if (group.leader == this && clockAt(group.ledSince) <= until) {
                    positions.put(
                            name,
                            group.start
                                    + group.log.stream()
                                            .filter(one -> clockAt(one.applied) <= until)
                                            .count());
                }
            });
            Ends ends = new Ends(
                    clockAt(nanos),
                    LogPositions.of(positions),
                    positions.containsKey(GroupId.SYSTEM) ? listed() : Set.of(),
                    9);
            travel();
            return ends;
        }

        @Override
        public List<LogRun> read(List<LogRun> ranges) throws IOException {
            travel();
            List<LogRun> runs = new ArrayList<>();
            for (LogRun range : ranges) {
                // A follower lags, and a leader's answer has a limited size.
                boolean leads = groups.get(range.group()).leader == this;
                long through = random.nextLong(range.after() + (leads ? 1 : 0), range.through() + 1);
                if (through > range.after()) {
                    runs.add(run(range.group(), range.after(), through));
                }
            }
            return runs;
        }

        private void travel() throws IOException {
            pass(delay(servers.getFirst(), this));
            if (this != servers.getFirst() && random.nextInt(200) == 0) {
                throw new IOException("a message was lost");
            }
        }
    }

    /** @param span the time that a message takes from the first server to the last, at best */
    LoggedCluster(Path directory, Random random, long span) {
        this.directory = directory;
        this.random = random;
        for (long place : new long[] {0, random.nextLong(span + 1), span}) {
            servers.add(new Server(place));
        }
    }

    @Override
    public long nanos() {
        return nanos;
    }

    long millis() {
        return START_MILLIS + nanos / MILLI;
    }

    private long delay(Server from, Server to) {
        return Math.abs(from.place - to.place)
                + 20 * MICRO
                + random.nextLong(random.nextInt(8) == 0 ? 30 * MILLI : 100 * MICRO);
    }

    Server anyServer() {
        return servers.get(random.nextInt(servers.size()));
    }

    void after(long delay, Runnable action) {
        events.add(new Event(nanos + delay, eventCount++, action));
    }

    void pass(long time) {
        long until = nanos + time;
        while (!events.isEmpty() && events.peek().nanos <= until) {
            Event next = events.remove();
            nanos = next.nanos;
            next.action.run();
        }
        nanos = until;
    }

    void found(GroupId id) {
        groups.put(id, new Group(id, anyServer()));
    }

    void moveLeader(GroupId id) {
        groups.get(id).leader = anyServer();
        groups.get(id).ledSince = nanos;
    }

    /** The members of a group copy its state at the entry that pauses it. */
    private void fork(Group parent, GroupId child) {
        String path = directory.resolve("live-" + child.value()).toString();
        parent.state.machine().checkpoint(path);
        try (StoreResources resources = new StoreResources(8 << 20, 4 << 20)) {
            GroupMachine.open(child, path, resources, MapListener.NONE, NodeVersions.NONE)
                    .close();
        }
        groups.put(child, new Group(child, parent.leader));
    }

    /** Sends a command from the place of a server, and goes on with its outcome when that has come back. */
    void send(Server from, GroupId id, Command<?> command, Consumer<Outcome> then) {
        long sent = nanos;
        Group group = groups.get(id);
        Server leader = group.leader;
        long commit = random.nextLong(600 * MICRO, 3 * MILLI);
        after(delay(from, leader) + commit, () -> {
            if (group.leader != leader) {
                send(leader, id, command, outcome -> after(delay(leader, from), () -> then.accept(outcome)));
                return;
            }
            long back = delay(leader, from);
            Outcome outcome = apply(id, command, sent, nanos + back);
            after(back, () -> then.accept(outcome));
        });
    }

    /** Applies a command at once, to prepare the cluster. */
    @SuppressWarnings("unchecked") // a command's type parameter is the type of its reply
    <R extends Reply> R execute(GroupId id, Command<R> command) {
        return (R) ((Outcome.Applied) apply(id, command, nanos, nanos)).reply();
    }

    private Outcome apply(GroupId id, Command<?> command, long sent, long acknowledged) {
        Group group = groups.get(id);
        CommandBatch batch = TestBatches.of(
                millis() * 1000, 0, List.of(new CommandBatch.Envelope(RequestId.create(millis(), random), command)));
        Applied applied = new Applied(
                id, new LogRun.Entry(2, group.last() + 1, TestBatches.encode(batch)), sent, nanos, acknowledged);
        Outcome outcome = group.state
                .machine()
                .applyBatch(2, applied.entry.index(), batch)
                .getFirst();
        group.log.add(applied);
        history.add(applied);
        group.rows.put(group.last(), group.state.rows().hashCode());
        group.state
                .machine()
                .forking()
                .filter(child -> !groups.containsKey(child))
                .ifPresent(child -> fork(group, child));
        return outcome;
    }

    <R extends Reply> R ask(GroupId id, Query<R> query) {
        try {
            return groups.get(id).state.ask(query);
        } catch (RefusedException e) {
            throw new AssertionError(e);
        }
    }

    Set<GroupId> listed() {
        return Set.copyOf(ask(GroupId.SYSTEM, new ClusterQuery.GetClusterMap())
                .map()
                .groups()
                .keySet());
    }

    LogRun run(GroupId id, long after, long through) {
        Group group = groups.get(id);
        return new LogRun(
                id,
                after,
                through,
                group.log.subList((int) (after - group.start), (int) (through - group.start)).stream()
                        .map(Applied::entry)
                        .toList());
    }

    SequencedMap<NodeId, LogSource> sources() {
        SequencedMap<NodeId, LogSource> sources = new LinkedHashMap<>();
        servers.forEach(server -> sources.put(server.id, server));
        return sources;
    }

    @Override
    public void close() {
        groups.values().forEach(group -> group.state.close());
    }
}
