package io.coffer.gateway.feature.address;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.address.SharedAddresses;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.time.Ticker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the root service {@code coffer-address} twice a second which addresses this host may hold, and at which priority. That service stops keepalived
 * when the file is missing or no longer changes. Layout: {@code docs/internals/formats/shared-addresses.md}. Thread-safe.
 *
 * <p>It never waits for the metadata, so that it also works while the cluster has no majority.
 */
public final class AddressSignal implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AddressSignal.class);

    static final String SIGNAL_FILE = "addresses";

    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration UNUSED_INTERVAL = Duration.ofHours(1);

    /** The other hosts need this time to learn of a new candidate. Until then it would hear no holder, and take the address. */
    static final Duration INTRODUCTION = Duration.ofSeconds(5);

    /** Every move breaks connections, so the load is spread only to a gateway that has served for this time. */
    static final Duration SETTLING = Duration.ofSeconds(20);

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RELEASE_POLL = Duration.ofMillis(100);

    /** The rank of a holder that keeps its address, above that of any preference. */
    private static final int KEEPER_RANK = SharedAddress.MAX_CANDIDATES + 1;

    /** The priorities are further apart than there are candidates, so fitness always counts for more than preference. */
    private enum Fitness {
        NOT_SERVING(50),
        SERVING(100),
        SETTLED(150);

        final int priority;

        Fitness(int priority) {
            this.priority = priority;
        }
    }

    private final NodeId self;
    private final FileSystem runtime;
    private final LocalNetwork network;
    private final Ticker ticker;
    private final Signal planChanged = new Signal();
    private final Signal linksChanged = new Signal();

    private volatile SharedAddresses plan = SharedAddresses.NONE;
    private volatile @Nullable BooleanSupplier serving;
    private volatile BooleanSupplier leftOut = () -> false;

    // Guarded by this.
    private List<LocalNetwork.Link> links = List.of();
    private long unplannedNanos;
    private long unfitNanos;
    private long beat;
    private boolean closed;

    /** @param runtime a directory in memory, which the root service reads */
    public AddressSignal(NodeId self, FileSystem runtime, LocalNetwork network, Ticker ticker) {
        this.self = self;
        this.runtime = runtime;
        this.network = network;
        this.ticker = ticker;
        this.unplannedNanos = ticker.nanos();
        this.unfitNanos = unplannedNanos;
    }

    public Job job() {
        return Job.every(
                        JobKind.SHARED_ADDRESS_SIGNAL,
                        () -> plan.addresses().isEmpty() ? UNUSED_INTERVAL : INTERVAL,
                        this::send)
                .firstAfter(Duration.ZERO)
                .wokenBy(planChanged);
    }

    /** Tells that the ports of the gateway are open, and how to find out whether it can serve. Until then the host takes no address. */
    public void listens(BooleanSupplier canServe) {
        serving = canServe;
    }

    /** Tells how to find out, without waiting, that the cluster goes on without this host. The others may then no longer tell it who holds an address. */
    public void standAsideWhile(BooleanSupplier isLeftOut) {
        leftOut = isLeftOut;
    }

    /** Is raised when an address has come or gone on this host. */
    Signal linksChanged() {
        return linksChanged;
    }

    /** The shared addresses that this host had at the last look. */
    synchronized Set<String> held() {
        return links.stream()
                .map(LocalNetwork.Link::address)
                .filter(address -> plan.find(address).isPresent())
                .collect(Collectors.toSet());
    }

    /** Takes the cluster's state. One thread calls it. */
    void follow(SharedAddresses next) {
        if (!next.equals(plan)) {
            synchronized (this) {
                if (plan.addresses().isEmpty()) {
                    unplannedNanos = ticker.nanos();
                }
                plan = next;
            }
            planChanged.raise();
        }
    }

    synchronized void send() throws IOException {
        SharedAddresses shared = plan;
        List<LocalNetwork.Link> now = shared.addresses().isEmpty() ? List.of() : network.links();
        if (!now.equals(links)) {
            links = now;
            linksChanged.raise();
        }
        Fitness fitness = fitness();
        String lines = shared.addresses().stream()
                .flatMap(address -> line(shared, address, fitness).stream())
                .collect(Collectors.joining());
        if (lines.isEmpty()) {
            unplannedNanos = ticker.nanos();
        }
        if (closed || serving == null || leftOut.getAsBoolean() || !hasPassed(unplannedNanos, INTRODUCTION)) {
            runtime.deleteRecursively(SIGNAL_FILE);
        } else {
            beat++;
            runtime.replace(SIGNAL_FILE, (beat + "\n" + lines).getBytes(StandardCharsets.US_ASCII));
        }
    }

    private Fitness fitness() {
        BooleanSupplier canServe = serving;
        if (canServe != null && canServe.getAsBoolean()) {
            return hasPassed(unfitNanos, SETTLING) ? Fitness.SETTLED : Fitness.SERVING;
        }
        unfitNanos = ticker.nanos();
        return Fitness.NOT_SERVING;
    }

    private boolean hasPassed(long sinceNanos, Duration time) {
        return ticker.nanos() - sinceNanos >= time.toNanos();
    }

    /** The position of this host in the preference of an address; negative if it is no candidate. */
    private int place(SharedAddresses shared, SharedAddress address) {
        return shared.preference(address).stream()
                .map(SharedAddress.Candidate::node)
                .toList()
                .indexOf(self);
    }

    /** A holder keeps one address against every host that serves no better. Its further addresses follow the preference, which spreads the load. */
    private int priority(SharedAddresses shared, SharedAddress address, Fitness fitness) {
        Set<String> held = held();
        boolean keeps = shared.addresses().stream()
                .filter(one -> held.contains(one.address()))
                .min(Comparator.comparingInt(one -> place(shared, one)))
                .equals(Optional.of(address));
        return keeps
                ? (fitness == Fitness.SERVING ? Fitness.SETTLED : fitness).priority + KEEPER_RANK
                : fitness.priority + SharedAddress.MAX_CANDIDATES - place(shared, address);
    }

    private Optional<String> line(SharedAddresses shared, SharedAddress address, Fitness fitness) {
        List<SharedAddress.Candidate> order = shared.preference(address);
        int place = place(shared, address);
        int priority = priority(shared, address, fitness);
        return LocalNetwork.linkFor(address.address(), links)
                .filter(link -> place >= 0 && order.get(place).source().equals(link.address()))
                .map(link -> Stream.concat(
                                Stream.of(
                                        address.address(),
                                        link.device(),
                                        "" + address.routerId(),
                                        "" + priority,
                                        link.address()),
                                // A successor may have the address of a host that is not removed yet.
                                order.stream()
                                        .map(SharedAddress.Candidate::source)
                                        .filter(peer -> !peer.equals(link.address()))
                                        .distinct()
                                        .sorted())
                        .collect(Collectors.joining(" ", "", "\n")));
    }

    /** Gives up the addresses for good, and waits a few seconds at most until they have left this host. */
    @Override
    public void close() {
        try {
            synchronized (this) {
                if (closed) {
                    return;
                }
                closed = true;
                runtime.deleteRecursively(SIGNAL_FILE);
            }
            long begun = ticker.nanos();
            while (holdsAny() && !hasPassed(begun, RELEASE_TIMEOUT)) {
                Thread.sleep(RELEASE_POLL);
            }
        } catch (IOException e) {
            LOG.warn("cannot release the shared addresses: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean holdsAny() throws IOException {
        SharedAddresses shared = plan;
        return !shared.addresses().isEmpty()
                && network.links().stream()
                        .anyMatch(link -> shared.find(link.address()).isPresent());
    }
}
