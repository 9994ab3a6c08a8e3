package io.coffer.gateway.feature.acme;

import io.coffer.common.cluster.Node;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.domain.Domain;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The job that orders certificates. One gateway works for the cluster, and stays the orderer until the cluster map shows it as down. Gateways
 * whose settings differ during a rolling restart therefore do not undo each other's work.
 */
final class AcmeOrders {
    private static final Duration BUSY = Duration.ofMillis(200);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration LONGEST_SLEEP = Duration.ofSeconds(5);
    private static final Duration DISABLED = Duration.ofMinutes(1);

    private final Acme.Dependencies cluster;
    private final OrderStep.Dependencies dependencies;
    private final AcmeSettings settings;
    private final AcmeLedger ledger;
    private final String self;

    AcmeOrders(Acme.Dependencies cluster, OrderStep.Dependencies dependencies) {
        this.cluster = cluster;
        this.dependencies = dependencies;
        this.settings = dependencies.settings();
        this.ledger = dependencies.ledger();
        this.self = dependencies.self();
    }

    Job job() {
        return Job.of(JobKind.ACME_ORDERS, this::step, BUSY, settings.enabled() ? IDLE : DISABLED)
                .watching(Changes.Kind.SETTINGS)
                .awakeWhile(settings::enabled, LONGEST_SLEEP)
                .firstAfter(Duration.ofSeconds(2));
    }

    Step.Progress step() throws RefusedException, RequestException, GeneralSecurityException {
        try {
            if (!settings.enabled()) {
                resign();
                return Step.Progress.DONE;
            }
            return claim() ? work() : Step.Progress.DONE;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.STALE_EPOCH) {
                return Step.Progress.DONE;
            }
            throw e;
        }
    }

    /** Ends the alarms about certificates that nobody renews any more. A gateway that has the settings takes them up again. */
    private void resign() throws RefusedException, RequestException {
        String orderer = ledger.read().orderer();
        if (!orderer.isEmpty() && (orderer.equals(self) || mayReplace(orderer))) {
            ledger.updateAs(orderer, state -> state.withOrderer("").changeAll(one -> one.withRetired(true)));
        }
    }

    private boolean claim() throws RefusedException, RequestException {
        String orderer = ledger.read().orderer();
        if (orderer.equals(self)) {
            return true;
        }
        if (!mayReplace(orderer)) {
            return false;
        }
        ledger.updateAs(orderer, state -> state.withOrderer(self));
        return true;
    }

    /** The map of a single-node deployment has no gateways. */
    private boolean mayReplace(String orderer) throws RequestException {
        List<Node> gateways = cluster.maps().get().nodes().values().stream()
                .filter(node -> node.role() == Node.Role.GATEWAY)
                .toList();
        List<String> up = gateways.stream()
                .filter(node -> node.state() == Node.State.UP)
                .map(node -> node.id().toString())
                .toList();
        return gateways.isEmpty() || (up.contains(self) && !up.contains(orderer));
    }

    private Step.Progress work() throws RefusedException, RequestException, GeneralSecurityException {
        long now = dependencies.clock().millis();
        AcmeState known = ledger.read();
        List<String> all = wanted(known);
        List<String> wanted = all.stream().limit(AcmeState.MAX_CERTIFICATES).toList();
        String key = known.account().key().isEmpty()
                ? dependencies.secrets().newKey()
                : known.account().key();
        AcmeState state = ledger.updateAs(self, stored -> withNames(withDirectory(stored, key, now), wanted, now));

        boolean full = state.certificates().size() >= AcmeState.MAX_CERTIFICATES;
        for (AcmeCertificate one : state.certificates()) {
            if (one.retired() && (full || now >= Math.max(one.expiresMillis(), one.waitMillis()))) {
                forget(one);
                return Step.Progress.MORE;
            }
        }
        // Orders that have begun come first, so that few challenges are open at a time.
        Optional<AcmeCertificate> due = state.certificates().stream()
                .filter(one -> !one.retired() && one.nextMillis() <= now)
                .min(Comparator.comparing((AcmeCertificate one) -> one.order() == null)
                        .thenComparingLong(AcmeCertificate::nextMillis));
        if (due.isPresent()) {
            new OrderStep(dependencies, state.account(), due.get()).run();
            return Step.Progress.MORE;
        }
        if (all.size() > wanted.size()) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT,
                    "ACME manages at most " + AcmeState.MAX_CERTIFICATES + " certificates, so "
                            + (all.size() - wanted.size()) + " custom domains get none, such as " + all.getLast());
        }
        return Step.Progress.DONE;
    }

    /** At the limit, the configured names come first, and then the domains that are served already. */
    private List<String> wanted(AcmeState state) throws RequestException {
        Set<String> names = new LinkedHashSet<>(settings.names());
        if (settings.customDomains()) {
            Set<String> domains = new LinkedHashSet<>();
            cluster.domains().all().values().stream()
                    .filter(domain -> !domain.hasCertificate())
                    .map(Domain::name)
                    .forEach(domains::add);
            state.certificates().stream()
                    .filter(one -> !one.retired() && domains.contains(one.name()))
                    .forEach(one -> names.add(one.name()));
            names.addAll(domains);
        }
        return List.copyOf(names);
    }

    /** Another authority replaces all certificates, as after a trial with a staging server. */
    private AcmeState withDirectory(AcmeState state, String key, long now) {
        return state.account().directory().equals(settings.directory())
                ? state
                : state.with(new AcmeState.Account(settings.directory(), key, "", ""))
                        .changeAll(one -> one.with(null).withFailures(0, "").dueAt(now));
    }

    private static AcmeState withNames(AcmeState state, List<String> wanted, long now) {
        Set<String> missing = new LinkedHashSet<>(wanted);
        List<AcmeCertificate> all = new ArrayList<>();
        state.certificates().forEach(one -> all.add(one.withRetired(!missing.remove(one.name()))));
        missing.stream()
                .limit(Math.max(0, AcmeState.MAX_CERTIFICATES - all.size()))
                .forEach(name -> all.add(AcmeCertificate.wanted(name, now)));
        return state.with(all);
    }

    /** The entry goes first, because one that names an erased certificate could become wanted again. */
    private void forget(AcmeCertificate retired) throws RefusedException, RequestException {
        if (retired.order() != null) {
            dependencies.hook().withdraw(retired.name(), retired.order());
        }
        ledger.updateAs(
                self,
                state -> state.with(state.certificates().stream()
                        .filter(one -> !one.name().equals(retired.name()))
                        .toList()));
        dependencies.secrets().eraseCertificate(retired.name());
    }
}
