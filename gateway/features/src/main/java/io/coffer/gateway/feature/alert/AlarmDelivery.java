package io.coffer.gateway.feature.alert;

import io.coffer.common.cluster.Node;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.peer.Omission;
import io.coffer.gateway.store.peer.Peers;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends alarms to the destinations of this gateway, and reports on those of all gateways. Thread-safe, except for the job's step. */
public final class AlarmDelivery implements Measured {
    /** The delay between two looks at the alarms, and so between two attempts. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The order of an election: a gateway that can send, then the one that has sent so far, then the first by name. */
    private static final Comparator<State> SENDER_FIRST = Comparator.comparing(
                    (State state) -> !state.failure().isEmpty())
            .thenComparing(state -> !state.hasUnstored())
            .thenComparing(State::node);

    private final MetricSet metrics = new MetricSet();
    private final MetadataService metadata;
    private final Supplier<Optional<ClusterHealth.Latest>> alarms;
    private final Peers peers;
    private final InstantSource clock;
    private final AlarmTimes times = new AlarmTimes();
    private final Peers.Topic<Question, Answer> topic;

    /** The channels of all destinations that were ever configured, by their names, so that a change of the settings forgets nothing. */
    private final Map<String, Channel> known = new ConcurrentHashMap<>();

    /** The last accepted test for each name. New settings are tested before they have a channel. */
    private final Map<String, AcceptedTest> tests = new ConcurrentHashMap<>();

    private final Farewells farewells;

    private volatile String store = "";
    private volatile List<Channel> channels = List.of();

    /**
     * The configuration of one gateway.
     *
     * @param store the name of the store in messages
     */
    public record Settings(
            String store, Duration criticalAfter, Duration warningAfter, List<Destination> destinations) {
        public static final Settings NONE = new Settings("", Duration.ZERO, Duration.ZERO, List.of());
    }

    /**
     * One destination on one gateway.
     *
     * @param sentMillis when it last accepted a message of this process; 0 if it has not
     * @param failure the failure of the last attempt; empty after a success
     * @param standingIn whether the gateway cannot store the ledger, and takes part in elections
     * @param hasUnstored whether it has sent messages that the ledger lacks
     * @param announced the ids of the alarms that the destination knows, as far as this gateway can tell
     * @param source the source of its settings; null for the host
     * @param warning see {@link Destination#warning}
     */
    public record State(
            String node,
            String destination,
            String address,
            long sentMillis,
            String failure,
            boolean standingIn,
            boolean hasUnstored,
            Set<String> announced,
            @Nullable String source,
            String warning) {}

    /** The destinations of the gateways that have answered. */
    public record States(List<State> states, List<Omission> omissions) {}

    private record AcceptedTest(String place, long millis) {}

    record Question() {}

    record Answer(List<State> states) {}

    public AlarmDelivery(
            Settings settings,
            Supplier<Optional<ClusterHealth.Latest>> alarms,
            MetadataService metadata,
            Peers peers,
            InstantSource clock) {
        this.metadata = metadata;
        this.alarms = alarms;
        this.peers = peers;
        this.clock = clock;
        this.farewells = new Farewells(peers);
        this.topic = peers.serve(new Peers.Topic<>(
                "alarm-destinations", Question.class, Answer.class, _ -> new Answer(own()), Runnable::run));
        configure(settings, false);
    }

    /**
     * Replaces the destinations and the delays. The caller must then recreate the {@link #job}.
     *
     * @param fromCluster whether the settings are stored in the cluster, rather than on this host
     */
    public void configure(Settings settings, boolean fromCluster) {
        List<Channel> next = new ArrayList<>();
        for (Destination destination : settings.destinations()) {
            Channel channel = known.computeIfAbsent(
                    destination.name(),
                    _ -> new Channel(destination, settings.store(), peers.self(), metadata, metrics));
            channel.redirect(destination, settings.store(), fromCluster);
            next.add(channel);
        }
        times.setDelays(settings.criticalAfter(), settings.warningAfter());
        store = settings.store();
        channels = List.copyOf(next);
        noteTests();
    }

    private void noteTests() {
        for (Channel channel : channels) {
            AcceptedTest test = tests.get(channel.state().destination());
            if (test != null) {
                channel.noteTest(test.place(), test.millis());
            }
        }
    }

    /** Has the job tell the present destination of this name, if there is one, that the next {@link #configure} changes or removes it. */
    public void announceChange(String name, String author) {
        channels.stream()
                .filter(channel -> channel.state().destination().equals(name))
                .forEach(channel -> farewells.add(channel.farewell(author, clock.millis())));
    }

    /** Sends a test message to a destination that need not be in use. */
    public void test(Destination destination, String storeName) throws IOException {
        long now = clock.millis();
        destination.send(new Message(storeName, peers.self().name(), now, List.of(), List.of(), 0));
        tests.put(destination.name(), new AcceptedTest(destination.place(), now));
        noteTests();
    }

    /** Empty without destinations. Each change of the settings restarts it, so it begins at once and finishes its step. Otherwise frequent changes would silence it. */
    public Optional<Job> job() {
        return channels.isEmpty() && farewells.isEmpty()
                ? Optional.empty()
                : Optional.of(Job.every(JobKind.ALARM_DELIVERY, INTERVAL, this::step)
                        .firstAfter(Duration.ZERO)
                        .uninterrupted()
                        .abandonedAfter(Destination.TIMEOUT));
    }

    /** A failing destination does not keep the others from their messages. It fails the job afterwards, which is an alarm too. */
    synchronized void step() throws IOException {
        ClusterHealth.Latest latest = alarms.get().orElse(null);
        if (latest == null) {
            return;
        }
        long now = clock.millis();
        times.observe(latest, now);
        List<String> failures = new ArrayList<>();
        for (Channel channel : channels) {
            try {
                channel.step(times, latest.complete(), message -> isElected(channel.state(), message), now);
            } catch (IOException e) {
                failures.add(e.getMessage());
            }
        }
        farewells.step(times.due(), now);
        if (!failures.isEmpty()) {
            throw new IOException(String.join("; ", failures));
        }
    }

    /** A gateway that reaches no other elects itself, because a repeated message is better than none. So does each one while all of them fail. */
    private boolean isElected(State own, Message message) {
        List<String> began = message.began().stream().map(Notice::id).toList();
        for (State other : states().states()) {
            // The sender may have reached the metadata again, which this gateway has yet to notice.
            boolean hasSent = message.ended().isEmpty() && other.announced().containsAll(began);
            boolean precedes = other.standingIn() && other.failure().isEmpty() && SENDER_FIRST.compare(other, own) < 0;
            boolean isSame =
                    other.destination().equals(own.destination()) && Objects.equals(other.source(), own.source());
            if (isSame && (hasSent || precedes)) {
                return false;
            }
        }
        return true;
    }

    /** Sends a test message to each destination of this gateway, and returns their states afterwards. */
    public List<State> test() {
        List<State> states = new ArrayList<>();
        for (Channel channel : channels) {
            try {
                channel.send(new Message(store, peers.self().name(), clock.millis(), List.of(), List.of(), 0));
            } catch (IOException e) {
                // The state has the reason.
            }
            states.add(channel.state());
        }
        return states;
    }

    public States states() {
        Peers.Answers<Answer> answers = peers.ask(topic, peers.of(Set.of(Node.Role.GATEWAY)), _ -> new Question());
        return new States(
                answers.given().values().stream()
                        .flatMap(answer -> answer.states().stream())
                        .sorted(Comparator.comparing(State::node))
                        .toList(),
                answers.omissions());
    }

    private List<State> own() {
        return channels.stream().map(Channel::state).toList();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
