package io.coffer.gateway.store.residency;

import io.coffer.common.cluster.Sites;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Pages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Refuses the new rules that lead out of a bucket's sites, and stops and finds the existing ones. A rule can become one at any time, as by a conversion of
 * either bucket, so only a survey finds them all. Thread-safe; blocks.
 */
public final class Residency {
    private static final int MAX_ALLOWANCES = 500;

    /** The alarm takes the result of a survey for this time for each bucket that it has listed. */
    private static final Duration KEPT_PER_BUCKET = Duration.ofMillis(10);

    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final Subscriptions subscriptions;
    private final NamedValue<List<Allowance>, RequestException> allowances;
    private volatile Survey latest = new Survey(List.of(), 0, 0);

    private record Survey(List<Exit> exits, long millis, long buckets) {}

    public Residency(MetadataService metadata, ClusterMapCache maps, Subscriptions subscriptions) {
        this.metadata = metadata;
        this.maps = maps;
        this.subscriptions = subscriptions;
        this.allowances =
                new NamedValue<>(metadata, ValueNames.SITE_ALLOWANCES, List.of(), Allowance::decode, Allowance::encode);
    }

    /** InvalidRequest if the rules send objects out of the bucket's sites that its present rules do not send, and no operator has allowed that. */
    public void require(Bucket source, RemoteBucket to, List<ReplicationRule> rules) throws RequestException {
        Exit exit = exit(source, to).orElse(null);
        if (exit == null || exit.isAllowedBy(allowances())) {
            return;
        }
        List<ReplicationRule> present = subscriptions.of(source).replication().destinations().stream()
                .filter(one -> one.bucket().equals(to))
                .flatMap(one -> one.rules().stream())
                .toList();
        if (!rules.stream().allMatch(rule -> present.stream().anyMatch(old -> sendsNoMore(rule, old)))) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The bucket's protection policy keeps its objects in %s, and %s may store them elsewhere. An operator can allow that with '%s'."
                            .formatted(exit.sites().inWords(), to, exit.allowingCommand()));
        }
    }

    /** Throws a {@link WorkStop} if the destination may store objects outside the bucket's sites, and no operator allows that now. */
    public void requireStillAllowed(Bucket source, RemoteBucket to) throws RequestException {
        Exit exit = exit(source, to).orElse(null);
        if (exit != null && !exit.isAllowedBy(allowances())) {
            throw WorkStop.because(
                    "the objects may not leave the sites of their protection policy until an operator runs '"
                            + exit.allowingCommand() + "'");
        }
    }

    private static boolean sendsNoMore(ReplicationRule rule, ReplicationRule old) {
        return !rule.enabled()
                || (old.enabled()
                        && old.filter().equals(rule.filter())
                        && old.selection().equals(rule.selection()));
    }

    /** Empty if the destination keeps the objects in the sites of the source, or is a missing bucket of this cluster. */
    private Optional<Exit> exit(Bucket source, RemoteBucket to) throws RequestException {
        Sites sites = sitesOf(source);
        return sites.isAny() || (to.isLocal() && isWithin(sites, source, to.bucket()))
                ? Optional.empty()
                : Optional.of(new Exit(source, sites, to));
    }

    private boolean isWithin(Sites sites, Bucket source, String name) throws RequestException {
        Optional<Bucket> local = localDestination(source, name);
        return local.isEmpty() || sites.include(sitesOf(local.get()));
    }

    /** The bucket of this cluster that has this name in the rules of the source. */
    public Optional<Bucket> localDestination(Bucket source, String name) throws RequestException {
        try {
            return Optional.of(
                    metadata.again(metadata.bucket(name, subscriptions.buckets().tenantOf(source))));
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_BUCKET) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public Sites sitesOf(Bucket bucket) throws RequestException {
        return maps.sitesOf(bucket.policy());
    }

    public List<Allowance> allowances() throws RequestException {
        return allowances.read().value();
    }

    /** Also drops the allowances of deleted buckets. */
    public void allow(Allowance added) throws RefusedException, RequestException {
        allowances.update(all -> {
            List<Allowance> next = new ArrayList<>();
            for (Allowance one : all) {
                if (!one.equals(added) && (one.bucket() == 0 || sourceOf(one).isPresent())) {
                    next.add(one);
                }
            }
            if (next.size() >= MAX_ALLOWANCES) {
                throw new RefusedException(
                        Refusal.INVALID_ARGUMENT,
                        "there are already " + MAX_ALLOWANCES + " allowances; replace some by one for their sites");
            }
            next.add(added);
            return List.copyOf(next);
        });
    }

    public void revoke(List<Allowance> revoked) throws RefusedException, RequestException {
        allowances.update(
                all -> all.stream().filter(one -> !revoked.contains(one)).toList());
    }

    /** Empty if it applies to every bucket, or its bucket is gone. */
    public Optional<Bucket> sourceOf(Allowance allowance) throws RequestException {
        return allowance.bucket() == 0
                ? Optional.empty()
                : subscriptions.buckets().find(new BucketId(allowance.bucket()));
    }

    /** The rules and write-backs that lead out of their bucket's sites without an allowance. It lists all buckets if any policy names sites. */
    public List<Exit> unallowed() throws RequestException {
        return withoutAllowance(survey());
    }

    /** The same by a recent survey. */
    public List<Exit> recentlyUnallowed() throws RequestException {
        Survey known = latest;
        boolean isRecent =
                Math.abs(metadata.idClock().millis() - known.millis()) < KEPT_PER_BUCKET.toMillis() * known.buckets();
        return withoutAllowance(isRecent ? known : survey());
    }

    private List<Exit> withoutAllowance(Survey survey) throws RequestException {
        List<Allowance> all = survey.exits().isEmpty() ? List.of() : allowances();
        return survey.exits().stream().filter(exit -> !exit.isAllowedBy(all)).toList();
    }

    private Survey survey() throws RequestException {
        List<Exit> exits = new ArrayList<>();
        LongAdder buckets = new LongAdder();
        if (maps.get().policies().values().stream()
                .anyMatch(policy -> !policy.sites().isAny())) {
            Pages.forEach(subscriptions.buckets().pages(null), bucket -> {
                buckets.increment();
                if (bucket.state() == Bucket.State.ACTIVE && !sitesOf(bucket).isAny()) {
                    for (ReplicationDestination one :
                            subscriptions.of(bucket).replication().destinations()) {
                        if (one.rules().stream().anyMatch(ReplicationRule::enabled)) {
                            exit(bucket, one.bucket()).ifPresent(exits::add);
                        }
                    }
                }
            });
        }
        Survey made = new Survey(List.copyOf(exits), metadata.idClock().millis(), buckets.sum());
        latest = made;
        return made;
    }
}
