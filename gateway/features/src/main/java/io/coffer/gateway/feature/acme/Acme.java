package io.coffer.gateway.feature.acme;

import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.outbound.OutboundGuard;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebClient;
import io.coffer.gateway.feature.acme.AcmeCertificate.PendingOrder;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;

/** Wires ACME for one gateway, and looks up the answers to HTTP challenges, which needs no settings. Thread-safe. */
public final class Acme implements Measured {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    /** A chain has a few kilobytes, and must fit into a named value. */
    private static final int MAX_ANSWER_BYTES = 128 << 10;

    private final MetricSet metrics = new MetricSet();
    private final OrderStep.Counters counters = new OrderStep.Counters(
            metrics.counter("coffer.acme.orders", "Orders that this gateway has placed with the ACME authority"),
            metrics.counter("coffer.acme.certificates", "Certificates that this gateway has received by ACME"),
            metrics.counter("coffer.acme.failures", "Failed attempts of this gateway to get a certificate by ACME"));
    private final LongAdder answered =
            metrics.counter("coffer.acme.challenges", "Requests for HTTP challenges that this gateway has answered");

    private final Dependencies dependencies;
    private final AcmeLedger ledger;
    private final AcmeSecrets secrets;
    private final Recent<String, AcmeState> recent;
    private final AcmeWatch watch;
    private volatile Configured configured = new Configured(new AcmeSettings(), Trust.SYSTEM);

    private record Configured(AcmeSettings settings, Trust trust) {}

    public record Dependencies(
            MetadataService metadata,
            ClusterMapCache maps,
            Sealer sealer,
            Domains domains,
            OutboundGuard guard,
            InstantSource clock) {}

    public Acme(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.ledger = new AcmeLedger(dependencies.metadata());
        this.secrets = new AcmeSecrets(dependencies.metadata(), dependencies.sealer());
        this.recent = new Recent<>(dependencies.clock());
        this.watch = new AcmeWatch(ledger, secrets);
    }

    /** Loads the stored certificates. It does not call the authority. The caller must then recreate the {@link #jobs}. */
    public void configure(AcmeSettings settings, Trust trust) {
        configured = new Configured(settings, trust);
        watch.configure(settings);
    }

    public AcmeWatch watch() {
        return watch;
    }

    /** Start them when the listeners are open, because the authority may call them. */
    public List<Job> jobs(NodeId self) {
        Configured now = configured;
        Job orders = orders(now.settings(), now.trust(), self).job();
        return now.settings().enabled() ? List.of(orders, watch.job()) : List.of(orders);
    }

    /** Reads the authority's directory. It registers no account, because a key for that may be valid only once. */
    public void test(AcmeSettings settings, Trust trust) throws IOException {
        AcmeSession session = new AcmeSession(
                settings.directory(), new WebClient(dependencies.guard(), trust, CALL_TIMEOUT, MAX_ANSWER_BYTES));
        try {
            session.resourceUrl(Resource.NEW_ORDER);
            if (session.getMetadata().isExternalAccountRequired()
                    && settings.eabKeyId().isEmpty()) {
                throw new IOException("the authority requires eab-key-id and eab-secret");
            }
        } catch (AcmeException | RuntimeException e) {
            Throwable cause = e.getCause() instanceof IOException failure ? failure : e;
            throw new IOException("the authority's directory cannot be read: " + cause.getMessage(), e);
        }
    }

    AcmeOrders orders(AcmeSettings settings, Trust trust, NodeId self) {
        return new AcmeOrders(
                dependencies,
                new OrderStep.Dependencies(
                        self.toString(),
                        settings,
                        ledger,
                        secrets,
                        new WebClient(dependencies.guard(), trust, CALL_TIMEOUT, MAX_ANSWER_BYTES),
                        new DnsHook(settings.dnsHook(), settings.dnsHookTimeout()),
                        dependencies.clock(),
                        counters));
    }

    public void reseal(Resealer resealer) throws RefusedException, RequestException {
        ledger.update(secrets::resealed);
        resealer.forEachId(ValueNames.ACME_CERTIFICATE, name -> resealer.value(ValueNames.ACME_CERTIFICATE + name));
    }

    /** The answer to an open HTTP challenge. Any number of calls costs one read of the metadata a second. */
    public Optional<String> answerTo(String token) throws RequestException {
        for (AcmeCertificate one : recent.get(ValueNames.ACME, ledger::read).certificates()) {
            PendingOrder order = one.order();
            if (order != null && !order.dns() && order.answer().startsWith(token + ".")) {
                answered.increment();
                return Optional.of(order.answer());
            }
        }
        return Optional.empty();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
