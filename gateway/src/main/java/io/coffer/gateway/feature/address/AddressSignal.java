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
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
 * Tells the root service {@code coffer-address} every second which addresses this host may hold, and at which priority. That service stops keepalived
 * when the file is missing or no longer changes. Layout: {@code docs/internals/formats/shared-addresses.md}. Thread-safe.
 *
 * <p>It never waits for the metadata, and begins with the plan of the last run, so that it also works while the cluster has no majority.
 */
public final class AddressSignal implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AddressSignal.class);

    static final String SIGNAL_FILE = "addresses";
    static final String PLAN_FILE = "shared-addresses";
    private static final int MAX_PLAN_BYTES = 64 << 10;

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration UNUSED_INTERVAL = Duration.ofHours(1);

    /** The other hosts need this time to learn of a new candidate. Until then it would hear no holder, and take the address. */
    static final Duration INTRODUCTION = Duration.ofSeconds(5);

    /** A node that was removed learns so within this time, and must not act on its old plan. */
    static final Duration LONG_START = Duration.ofSeconds(15);

    /** Every move breaks connections, so an address returns only to a gateway that has served for this time. */
    static final Duration SETTLING = Duration.ofSeconds(20);

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RELEASE_POLL = Duration.ofMillis(100);

    /** The priorities are further apart than there are candidates, so fitness always counts for more than preference. */
    private enum Fitness {
        STARTING(0),
        NOT_SERVING(50),
        SERVING(100),
        SETTLED(150);

        final int priority;

        Fitness(int priority) {
            this.priority = priority;
        }
    }

    private final NodeId self;
    private final FileSystem home;
    private final FileSystem runtime;
    private final LocalNetwork network;
    private final Ticker ticker;
    private final long startNanos;
    private final Signal planChanged = new Signal();
    private final Signal linksChanged = new Signal();

    private volatile SharedAddresses plan = SharedAddresses.NONE;
    private volatile @Nullable BooleanSupplier serving;

    // Guarded by this.
    private List<LocalNetwork.Link> links = List.of();
    private long unplannedNanos;
    private long unfitNanos;
    private long beat;
    private boolean closed;

    /**
     * @param home keeps the plan across restarts
     * @param runtime a directory in memory, which the root service reads
     */
    public AddressSignal(NodeId self, FileSystem home, FileSystem runtime, LocalNetwork network, Ticker ticker) {
        this.self = self;
        this.home = home;
        this.runtime = runtime;
        this.network = network;
        this.ticker = ticker;
        this.startNanos = ticker.nanos();
        this.unplannedNanos = startNanos;
        this.unfitNanos = startNanos;
        try {
            if (home.exists(PLAN_FILE)) {
                plan = SharedAddresses.decode(ByteBuffer.wrap(home.readSmall(PLAN_FILE, MAX_PLAN_BYTES)));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("the shared addresses are unknown until the metaservers answer: {}", e.getMessage());
        }
    }

    public Job job() {
        return Job.every(
                        JobKind.SHARED_ADDRESS_SIGNAL,
                        () -> plan.addresses().isEmpty() ? UNUSED_INTERVAL : INTERVAL,
                        this::send)
                .firstAfter(Duration.ZERO)
                .wokenBy(planChanged);
    }

    /** Tells that the gateway opens its ports, and how to find out whether it can serve. */
    void listens(BooleanSupplier canServe) {
        serving = canServe;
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
    void follow(SharedAddresses stored) throws IOException {
        // The holders are left out, so that a move writes nothing to the disk.
        SharedAddresses next = stored.map(one -> new SharedAddress(
                one.address(),
                one.routerId(),
                0,
                one.candidates().stream()
                        .map(other -> new SharedAddress.Candidate(other.node(), other.source(), false))
                        .toList()));
        if (!next.equals(plan)) {
            synchronized (this) {
                if (plan.addresses().isEmpty()) {
                    unplannedNanos = ticker.nanos();
                }
                plan = next;
            }
            planChanged.raise();
            ByteBuffer encoded = next.encode();
            byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            home.replace(PLAN_FILE, bytes);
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
        if (closed
                || !hasPassed(unplannedNanos, INTRODUCTION)
                || (fitness == Fitness.STARTING && !hasPassed(startNanos, LONG_START))) {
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
        return canServe == null ? Fitness.STARTING : Fitness.NOT_SERVING;
    }

    private boolean hasPassed(long sinceNanos, Duration time) {
        return ticker.nanos() - sinceNanos >= time.toNanos();
    }

    private Optional<String> line(SharedAddresses shared, SharedAddress address, Fitness fitness) {
        List<SharedAddress.Candidate> order = shared.preference(address);
        int place = order.stream().map(SharedAddress.Candidate::node).toList().indexOf(self);
        int priority = fitness.priority + SharedAddress.MAX_CANDIDATES - place;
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
            LOG.warn("can't give up the shared addresses: {}", e.getMessage());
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
