package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.NamedPrincipals;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Remotes;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Starts, runs, checks and stops the pairing of this cluster. Thread-safe. */
public final class Pairs implements Measured {
    private static final Duration FOLLOW_EVERY = Duration.ofMillis(500);

    /** The interval without a pairing, and while the other site does not answer. */
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

    final LocalSite site;
    final PairSetup setup;
    final PairComparison comparison;

    private final MetricSet metrics = new MetricSet();
    private final Dependencies dependencies;
    private final PairAnswers answers;
    private final Signal wakes = new Signal();
    private volatile @Nullable PairSender sender;

    public record Dependencies(
            MetadataService metadata,
            BucketService buckets,
            KeyStore masterKeys,
            Remotes remotes,
            AccountKeys accounts,
            NamedPrincipals principals,
            SecretSealer sealer,
            SwitchSource switches,
            ObjectFlow objects,
            Safeguards safeguards,
            Devices devices,
            LockBounds locks,
            InstantSource clock,
            SecureRandom secrets) {}

    /**
     * The terms of a new pairing.
     *
     * @param peer the other site, with the key of one of its FULL operators, which is not stored
     * @param admin the same at its admin address
     * @param address the S3 address at which the other site reaches this one
     * @param ca the certificates that the other site trusts for this address; empty for the public authorities
     * @param merges whether buckets with the same name, owner and region, and tenants with the same name, are joined
     * @param code a one-time code of the owner of the other site's key; empty for none
     */
    public record Terms(Remote peer, Remote admin, String address, String ca, boolean merges, String code) {}

    /** All that one site has not yet sent to the other. */
    public record Unsent(PairProgress items, ObjectFlow.Backlog objects) {}

    /** @param there null if the other site does not answer */
    public record Status(
            String peer,
            String endpoint,
            long sinceMillis,
            String error,
            Unsent here,
            @Nullable Unsent there) {}

    /** @param differences the first of them */
    public record Comparison(int items, int different, List<PairProgress.Problem> differences) {}

    public Pairs(Dependencies dependencies) {
        this.dependencies = dependencies;
        Items items = new Items(dependencies);
        site = new LocalSite(dependencies, items);
        comparison = new PairComparison(dependencies, items, site);
        setup = new PairSetup(dependencies, items, site, comparison, wakes);
        answers = new PairAnswers(site, setup, dependencies, items);
        gauge(
                "coffer.pair.waiting.items",
                "Identities and buckets whose changes are not yet sent to the other site",
                PairProgress::waiting);
        gauge(
                "coffer.pair.refused.items",
                "Identities and buckets whose changes the other site refuses",
                PairProgress::refused);
        gauge(
                "coffer.pair.unreachable",
                "1 while the other site of the pair does not answer",
                progress -> progress.error().isEmpty() ? 0 : 1);
        gauge(
                "coffer.pair.behind.seconds",
                "The time for which identities or buckets have been waiting or refused",
                progress -> progress.behindSinceMillis() == 0
                        ? 0
                        : Math.max(0, dependencies.clock().millis() - progress.behindSinceMillis()) / 1000.0);
    }

    private void gauge(String name, String description, ToDoubleFunction<PairProgress> value) {
        metrics.gauge(name, description, () -> {
            PairSender running = sender;
            return running == null ? 0 : value.applyAsDouble(running.progress());
        });
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    public void reseal(Resealer resealer) throws RefusedException, RequestException {
        Pairing.stored(dependencies.metadata()).update(known -> known.map(pairing -> pairing.resealed(resealer)));
    }

    public PairAnswers answers() {
        return answers;
    }

    public Job job(WorkAssignment.Source share) {
        return Job.of(JobKind.PAIRING, () -> step(share), () -> Duration.ZERO, this::idleDelay)
                .wokenBy(wakes)
                .watching(Changes.Kind.SETTINGS)
                .awakeWhile(() -> sender != null)
                .stopping(() ->
                        Optional.ofNullable(sender).map(PairSender::stopped).orElse(""))
                .abandonedAfter(Duration.ofSeconds(1));
    }

    private Duration idleDelay() {
        PairSender running = sender;
        return running == null || !running.progress().error().isEmpty() ? LOOK_EVERY : FOLLOW_EVERY;
    }

    private Step.Progress step(WorkAssignment.Source share)
            throws PairException, RefusedException, RemoteException, RequestException {
        Pairing pairing = share.get().test(0) ? site.stored.read().value().orElse(null) : null;
        PairSender running = sender;
        if (pairing == null) {
            sender = null;
            return Step.Progress.DONE;
        }
        if (running == null || !running.pairing().equals(pairing)) {
            running = site.sender(pairing, site.line());
            sender = running;
        }
        return running.step() ? Step.Progress.MORE : Step.Progress.DONE;
    }

    /** Pairs this cluster with another one. If the two are paired already, their keys and addresses are renewed. */
    public void start(Terms terms) throws PairException, RefusedException, RemoteException, RequestException {
        setup.start(terms);
    }

    /** Ends the pairing here, and at the other site if it answers. Returns why it did not; empty if it did, or if there was no pairing. */
    public Optional<String> stop(ActCheck check) throws RefusedException, RequestException {
        return setup.stop(check);
    }

    /** Asks the other site too; empty without a pairing. */
    public Optional<Status> status() throws RefusedException, RequestException {
        Pairing pairing = site.stored.read().value().orElse(null);
        if (pairing == null) {
            return Optional.empty();
        }
        Unsent there = null;
        String error = "";
        try {
            there = site.unlessRestored(pairing, site.line())
                    .call(PairCalls.STATUS, new PairCalls.Question(site.self(), pairing.id(), List.of()), Unsent.class);
        } catch (RemoteException e) {
            error = String.valueOf(e.getMessage());
        }
        return Optional.of(new Status(
                pairing.peer().cluster(),
                dependencies
                        .remotes()
                        .find(LocalSite.REMOTE)
                        .map(Remote::endpoint)
                        .orElse(""),
                pairing.sinceMillis(),
                error,
                site.unsent(pairing),
                there));
    }

    /** Does not call the other site. */
    public boolean isPaired() throws RequestException {
        return site.stored.read().value().isPresent();
    }

    /** Compares the current state of all items of both sites, whatever their ledgers say. */
    public Comparison compare() throws PairException, RefusedException, RemoteException, RequestException {
        return comparison.compare(site.line());
    }
}
