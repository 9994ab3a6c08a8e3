package io.coffer.gateway.feature.address;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This gateway's view of the shared name, addresses and certificates, which stays in effect while the metadata are unavailable. It also records in the
 * cluster which addresses this host can hold, and which it holds. Thread-safe; one thread loads.
 */
public final class AddressWatch implements Measured {
    private static final Logger LOG = LoggerFactory.getLogger(AddressWatch.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final MetricSet metrics = new MetricSet();
    private final Signal wanted = new Signal();

    private final Dependencies dependencies;
    private final IssuedCertificates certificates;
    private final NamedValue<SharedAddresses, RequestException> value;

    private volatile SharedAddresses known = SharedAddresses.NONE;

    private volatile Optional<InetAddress> listen = Optional.empty();
    private volatile @Nullable AddressSignal signal;
    private volatile Set<String> held = Set.of();

    /** The last obstacles that were logged. Used by the loading thread. */
    private List<String> obstacles = List.of();

    public record Dependencies(
            MetadataService metadata,
            ClusterMapCache maps,
            Sealer sealer,
            Hosts hosts,
            LocalNetwork network,
            InstantSource clock) {}

    public AddressWatch(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.certificates = new IssuedCertificates(dependencies.metadata(), dependencies.sealer());
        this.value = SharedAddresses.stored(dependencies.metadata());
        metrics.include(new AddressMetrics(() -> known, address -> held.contains(address)));
    }

    /** Loads the name and the certificates now, so that the first request has them, and returns the job that follows their changes. */
    public Job loadAndFollow(NodeId self) {
        try {
            load(self);
        } catch (RequestException
                | RefusedException
                | GeneralSecurityException
                | IOException
                | IllegalArgumentException e) {
            LOG.warn("the shared addresses cannot be loaded yet: {}", e.getMessage());
        }
        return Job.every(JobKind.SHARED_ADDRESS_WATCH, INTERVAL, () -> load(self))
                .watching(Changes.Kind.SETTINGS)
                .wokenBy(wanted)
                .abandonedAfter(Duration.ZERO);
    }

    public void servesS3At(InetAddress bound) {
        listen = Optional.of(bound);
    }

    /** Makes this gateway a candidate for the addresses. Call it once, just before its ports open. */
    public void takePart(AddressSignal own) {
        var _ = own.linksChanged().listen(() -> {
            noteHeld(own.held());
            wanted.raise();
        });
        noteHeld(own.held());
        signal = own;
        wanted.raise();
    }

    private synchronized void noteHeld(Set<String> now) {
        if (!now.equals(held)) {
            held = now;
            LOG.info("this host now holds {}", now.isEmpty() ? "no shared address" : String.join(", ", now));
        }
    }

    void load(NodeId self) throws RequestException, RefusedException, GeneralSecurityException, IOException {
        SharedAddresses shared = value.read().value();
        known = shared;
        dependencies.hosts().share(shared.name());
        AddressSignal own = signal;
        if (own != null) {
            own.follow(shared.addresses().isEmpty() ? shared : report(self, shared));
        }
        certificates.load(shared);
    }

    private SharedAddresses report(NodeId self, SharedAddresses shared)
            throws RequestException, RefusedException, IOException {
        List<LocalNetwork.Link> links = dependencies.network().links();
        Map<String, SharedAddress.Candidate> offers = new HashMap<>();
        List<String> found = new ArrayList<>();
        for (SharedAddress one : shared.addresses()) {
            boolean holds = links.stream().anyMatch(link -> link.address().equals(one.address()));
            dependencies
                    .network()
                    .obstacle(one.address(), listen)
                    .ifPresentOrElse(
                            found::add,
                            () -> LocalNetwork.linkFor(one.address(), links)
                                    .ifPresent(link -> offers.put(
                                            one.address(), new SharedAddress.Candidate(self, link.address(), holds))));
        }
        if (!found.equals(obstacles)) {
            found.forEach(obstacle -> LOG.warn("this host stands aside: {}", obstacle));
            obstacles = found;
        }
        ClusterMap map = dependencies.maps().get();
        UnaryOperator<SharedAddress> change = one -> one.reported(
                self,
                Optional.ofNullable(offers.get(one.address())),
                map,
                dependencies.clock().millis());
        return shared.map(change).equals(shared)
                ? shared
                : value.update(current -> current.map(change)).value();
    }

    public IssuedCertificates certificates() {
        return certificates;
    }

    /** The reason why an address cannot become a shared one, as far as this host can tell. */
    public Optional<String> obstacleToNew(String address) throws IOException {
        // A metaserver has no signal, and cannot judge the gateways.
        return listen.isPresent() && signal == null
                ? Optional.of(
                        "shared addresses need gateways that run under the systemd units of this release, and this one does not: use a load balancer")
                : dependencies.network().obstacleToNew(address, listen);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
