package io.coffer.gateway.feature.replication;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.replica.ReplicationRules;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.access.meter.Throttle;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.work.Author;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.feature.replication.link.CofferLink;
import io.coffer.gateway.feature.replication.link.Comparison;
import io.coffer.gateway.feature.replication.link.DestinationOwners;
import io.coffer.gateway.feature.replication.link.Link;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.transfer.Attempts;
import io.coffer.gateway.feature.replication.transfer.SetAside;
import io.coffer.gateway.feature.replication.transfer.TransferSlots;
import io.coffer.gateway.store.change.ChangeDispatcher;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.change.Turn;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sets, reports and runs the replication of buckets. The caller has authorised the sender. Thread-safe; blocks. */
public final class Replications implements Measured {
    private final ReplicationCounts counts = new ReplicationCounts();
    private final OwnSite site;
    private final RuleTrials trials;
    private final ChangeLogs logs;
    private final Bandwidths bandwidths;
    private final Supplier<RandomGenerator> random;
    private final Map<String, TransferSlots> slots = new ConcurrentHashMap<>();

    /** Divides the bandwidth of a remote among the gateways. */
    @FunctionalInterface
    public interface Bandwidths {
        /** This gateway's part; null if there is no limit. */
        @Nullable
        Throttle of(String remote, long bytesPerSecond);
    }

    public Replications(OwnSite site, ChangeLogs logs, Bandwidths bandwidths, Supplier<RandomGenerator> random) {
        this.site = site;
        this.trials = new RuleTrials(site);
        this.logs = logs;
        this.bandwidths = bandwidths;
        this.random = random;
    }

    public OwnSite site() {
        return site;
    }

    /** The rules of a bucket. They are in effect when they are returned. */
    public ReplicationRules of(Bucket bucket) throws RequestException {
        site.subscriptions().buckets().settle(bucket);
        return site.subscriptions().of(bucket).replication();
    }

    /** Replaces the whole configuration, except for the rule of a pair, and makes the sender its author. Unlike {@link #set}, which is for operators, it takes no used bucket of a shared remote. */
    public void replace(
            Bucket bucket, String role, Map<RemoteBucket, List<ReplicationRule>> rules, Request sender, ActCheck check)
            throws RequestException {
        ExpectedRevision expected = ExpectedRevision.of(sender.headers());
        change(bucket, role, Author.of(sender, site.metadata()), rules, to -> !to.isPaired(), expected, false, check);
    }

    /**
     * Adds a destination or replaces its rules for an operator, and keeps the other destinations. A new destination must answer, and must be able to take the
     * bucket's versions; the error is otherwise InvalidRequest with the cause.
     *
     * @param check null for the rule of a pair
     */
    public void set(Bucket bucket, RemoteBucket to, List<ReplicationRule> rules, @Nullable ActCheck check)
            throws RequestException {
        set(bucket, to, rules, ExpectedRevision.ANY, check);
    }

    /** @param expected the revision of the rules for this destination */
    public void set(
            Bucket bucket,
            RemoteBucket to,
            List<ReplicationRule> rules,
            ExpectedRevision expected,
            @Nullable ActCheck check)
            throws RequestException {
        List<ReplicationDestination> others = of(site.metadata().again(bucket)).configured().stream()
                .filter(one -> !one.bucket().equals(to))
                .toList();
        List<ReplicationRule> theirs =
                others.stream().flatMap(one -> one.rules().stream()).toList();
        // The rule of a pair is no part of the configuration that clients see.
        if (!to.isPaired() && theirs.stream().anyMatch(ReplicationRule::prefixOfRule)) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The bucket's replication rules have no Filter, so they allow only one destination.");
        }
        int place = theirs.stream()
                .mapToInt(rule -> Math.max(rule.place(), Objects.requireNonNullElse(rule.priority(), 0)) + 1)
                .max()
                .orElse(0);
        change(
                bucket,
                others.isEmpty() ? "" : others.getFirst().role(),
                null,
                Map.of(
                        to,
                        IntStream.range(0, rules.size())
                                .mapToObj(i -> rules.get(i).ranked(place + i))
                                .toList()),
                to::equals,
                expected,
                true,
                check);
    }

    /** Ends the replication to a destination, which keeps its replicas. */
    public void remove(Bucket bucket, RemoteBucket to) throws RequestException {
        change(bucket, "", null, Map.of(), to::equals, ExpectedRevision.ANY, false, null);
    }

    /** Removes the whole configuration, except for the rule of a pair. */
    public void removeAll(Bucket bucket, ExpectedRevision expected, ActCheck check) throws RequestException {
        change(bucket, "", null, Map.of(), to -> !to.isPaired(), expected, false, check);
    }

    private void change(
            Bucket given,
            String role,
            @Nullable Author author,
            Map<RemoteBucket, List<ReplicationRule>> wanted,
            Predicate<RemoteBucket> replaced,
            ExpectedRevision expected,
            boolean takesUsed,
            @Nullable ActCheck check)
            throws RequestException {
        Bucket bucket = site.metadata().again(given);
        expected.require(ReplicationDocuments.revisionOf(of(bucket), replaced));
        if (wanted.isEmpty() && of(bucket).configured().isEmpty()) {
            return;
        }
        if (!wanted.isEmpty() && bucket.versioning() != Versioning.ENABLED) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "Versioning must be 'Enabled' on the bucket to apply a replication configuration");
        }
        for (Map.Entry<RemoteBucket, List<ReplicationRule>> one : wanted.entrySet()) {
            site.residency().require(bucket, one.getKey(), one.getValue());
        }
        protect(check, bucket, of(bucket), wanted, replaced);
        site.owners().prepare();
        List<ReplicationDestination> known = of(bucket).destinations();
        List<ReplicationDestination> destinations = new ArrayList<>();
        List<ReplicationDestination> added = new ArrayList<>();
        for (Map.Entry<RemoteBucket, List<ReplicationRule>> one : wanted.entrySet()) {
            ReplicationDestination before = known.stream()
                    .filter(other -> other.bucket().equals(one.getKey()))
                    .findFirst()
                    .orElse(null);
            if (before != null && before.kind() == ReplicationDestination.Kind.WRITE_BACK) {
                throw new RequestException(
                        RequestError.INVALID_REQUEST,
                        "The bucket is adopting " + one.getKey() + ", so it cannot also replicate to it.");
            }
            destinations.add(
                    define(bucket, one.getKey(), role, one.getValue(), before).withAuthor(Author.encode(author)));
            if (before == null) {
                added.add(destinations.getLast());
            }
        }
        // Two buckets that choose at the same time may take the same id class, and at least one of them then sees that.
        Set<Integer> taken = idClassesOf(bucket, added);
        requireUnused(bucket, takesUsed ? List.of() : added);
        FormerMirrors mirrors = new FormerMirrors(site);
        for (int i = 0; i < destinations.size(); i++) {
            ReplicationDestination one = destinations.get(i);
            destinations.set(i, mirrors.with(one, trials.report(bucket, one, added.contains(one), takesUsed)));
        }
        claim(bucket, added);
        // A further round replaces the rules that the first has stored.
        for (ExpectedRevision revision = expected; ; revision = ExpectedRevision.ANY) {
            int idClass = store(bucket, destinations, replaced, revision, taken, check);
            if (check != null) {
                check.keepAlarms();
            }
            taken = idClassesOf(bucket, added);
            if (idClass == 0 || !taken.contains(idClass)) {
                return;
            }
        }
    }

    private static void protect(
            @Nullable ActCheck check,
            Bucket bucket,
            ReplicationRules present,
            Map<RemoteBucket, List<ReplicationRule>> wanted,
            Predicate<RemoteBucket> replaced)
            throws RequestException {
        List<String> reduced = present.configured().stream()
                .filter(one -> replaced.test(one.bucket())
                        && ReplicationRule.maySendLess(wanted.getOrDefault(one.bucket(), List.of()), one.rules()))
                .map(one -> one.bucket().toString())
                .sorted()
                .toList();
        if (check != null && !reduced.isEmpty()) {
            check.protect(Act.STOP_REPLICATION, bucket, reduced);
        }
    }

    private void requireUnused(Bucket bucket, List<ReplicationDestination> added) throws RequestException {
        for (ReplicationDestination one : added) {
            try {
                site.owners().requireUnused(bucket.owner(), one.bucket());
            } catch (RemoteException e) {
                throw unusable(one.bucket(), e);
            }
        }
    }

    /** The claims precede the rules, so no rule exists without one. All checks precede the claims, so a refusal leaves none. */
    private void claim(Bucket bucket, List<ReplicationDestination> added) throws RequestException {
        for (ReplicationDestination one : added) {
            try {
                site.owners().claim(bucket.owner(), one.bucket());
            } catch (RemoteException e) {
                throw unusable(one.bucket(), e);
            }
        }
    }

    private ReplicationDestination define(
            Bucket bucket,
            RemoteBucket to,
            String role,
            List<ReplicationRule> rules,
            @Nullable ReplicationDestination before)
            throws RequestException {
        long now = site.metadata().idClock().millis();
        List<ReplicationRule> dated = rules.stream()
                .map(rule -> rule.with(
                        rule.place(),
                        (before == null ? Stream.<ReplicationRule>empty() : before.rules().stream())
                                .filter(old -> old.enabled() && old.filter().equals(rule.filter()))
                                .mapToLong(ReplicationRule::sinceMillis)
                                .min()
                                .orElse(now)))
                .toList();
        if (before != null) {
            return new ReplicationDestination(to, before.kind(), before.generation(), role, dated)
                    .with(before.trial())
                    .requiringEncryption(before.requiresEncryption());
        }
        ReplicationDestination.Generation generation = new ReplicationDestination.Generation(now, false);
        // The sites of a pair are upgraded one after the other, and both create buckets meanwhile.
        boolean encrypted = !to.isLocal() && !to.isPaired() && site.metadata().hasReached(KnownVersions.RELEASE_0_6);
        ReplicationDestination coffer = new ReplicationDestination(
                        to, ReplicationDestination.Kind.COFFER, generation, role, dated)
                .requiringEncryption(encrypted);
        try {
            try {
                Link.to(site, bucket, coffer).check();
                return coffer;
            } catch (RemoteException e) {
                if (!CofferLink.isOfOtherStore(e)) {
                    throw e;
                }
            }
            ReplicationDestination foreign = new ReplicationDestination(
                            to, ReplicationDestination.Kind.FOREIGN, generation, role, dated)
                    .requiringEncryption(encrypted);
            Link link = Link.to(site, bucket, foreign);
            try {
                link.check();
            } catch (RemoteException e) {
                // The trial names this permission together with the others.
                if (!e.isDenial() || !DestinationOwners.isOwnable(to)) {
                    throw e;
                }
            }
            return foreign;
        } catch (IOException e) {
            throw unusable(to, e);
        }
    }

    static RequestException unusable(RemoteBucket to, IOException cause) {
        return new RequestException(
                RequestError.INVALID_REQUEST, "The destination " + to + " cannot be used: " + Attempts.describe(cause));
    }

    private Set<Integer> idClassesOf(Bucket bucket, List<ReplicationDestination> destinations) throws RequestException {
        Set<Integer> taken = new HashSet<>();
        for (ReplicationDestination destination : destinations) {
            try {
                if (destination.kind() == ReplicationDestination.Kind.COFFER) {
                    taken.add(Link.to(site, bucket, destination).check().idClass());
                }
            } catch (IOException e) {
                throw unusable(destination.bucket(), e);
            }
        }
        return taken.size() < Subscription.ID_CLASSES ? taken : Set.of();
    }

    /** Returns the bucket's id class. */
    private int store(
            Bucket bucket,
            List<ReplicationDestination> destinations,
            Predicate<RemoteBucket> replaced,
            ExpectedRevision expected,
            Set<Integer> taken,
            @Nullable ActCheck check)
            throws RequestException {
        Map<RemoteBucket, List<ReplicationRule>> wanted = destinations.stream()
                .collect(Collectors.toMap(ReplicationDestination::bucket, ReplicationDestination::rules));
        Bucket changed = site.subscriptions().change(bucket, before -> {
            expected.require(ReplicationDocuments.revisionOf(ReplicationRules.of(before), replaced));
            // The rules may have grown during the trials.
            protect(check, bucket, ReplicationRules.of(before), wanted, replaced);
            int idClass = before.stream().mapToInt(Subscription::idClass).max().orElse(0);
            while (idClass == 0 || taken.contains(idClass)) {
                idClass = 1 + random.get().nextInt(Subscription.ID_CLASSES);
            }
            List<ReplicationDestination> all =
                    new ArrayList<>(ReplicationRules.of(before).destinations());
            all.removeIf(one -> one.kind() != ReplicationDestination.Kind.WRITE_BACK && replaced.test(one.bucket()));
            all.addAll(destinations);
            List<Subscription> subscriptions = new ArrayList<>();
            for (ReplicationDestination one : all) {
                subscriptions.add(one.subscription(one.kind() == ReplicationDestination.Kind.COFFER ? idClass : 0));
            }
            return Subscriptions.replace(
                    before, one -> one.consumer().startsWith(ReplicationDestination.CONSUMER_PREFIX), subscriptions);
        });
        logs.dispatcher().wake();
        return site.subscriptions().of(changed).idClass();
    }

    /** Checks every version that the rules cover at the destination, replicas included, and sends the missing ones. */
    public void resync(Bucket bucket, RemoteBucket to) throws RequestException {
        long now = site.metadata().idClock().millis();
        site.redefine(bucket, to, old -> old.inNextGeneration(now, true));
        logs.dispatcher().wake();
    }

    /** The state of each destination of a bucket, including the old store of an adoption. */
    public List<DestinationStatus> status(Bucket bucket) throws RefusedException, RequestException {
        List<DestinationStatus> all = new ArrayList<>();
        for (Subscription subscription : site.subscriptions().of(bucket).all()) {
            if (subscription.consumer().startsWith(ReplicationDestination.CONSUMER_PREFIX)) {
                String stop = stopOf(bucket, ReplicationDestination.decode(subscription.definition()));
                logs
                        .inEachPartition(bucket, partition -> status(bucket.id(), partition, subscription))
                        .values()
                        .stream()
                        .reduce(DestinationStatus::plus)
                        .ifPresent(status -> all.add(status.withStop(stop)));
            }
        }
        return all;
    }

    /** Empty unless the replication lacks a right now. The cursor tells that only while changes wait. */
    private String stopOf(Bucket bucket, ReplicationDestination destination) throws RequestException {
        try {
            ReplicationRights.of(site, bucket, destination).requireAny();
            return "";
        } catch (IOException e) {
            // The destination is gone, which the next turn reports.
            return "";
        } catch (RequestException e) {
            return WorkStop.reasonOf(e);
        }
    }

    private DestinationStatus status(BucketId bucket, Partition partition, Subscription subscription)
            throws RefusedException, RequestException {
        return DestinationStatus.of(
                ReplicationDestination.decode(subscription.definition()),
                subscription.definition(),
                logs.consumers(partition.group(), bucket).stream()
                        .filter(one -> one.cursor().consumer().equals(subscription.consumer()))
                        .findFirst()
                        .orElse(null),
                ReplicationProgress.decode(logs.progress(partition.group(), bucket, subscription.consumer()))
                        .within(partition));
    }

    /** Compares one page of a bucket with a destination. Begin at {@link Comparison.Position#START}. */
    public Comparison verify(
            Bucket bucket, ReplicationDestination destination, Comparison.Position from, boolean content)
            throws IOException, RequestException {
        Link link = Link.to(site, bucket, destination);
        ReplicationRights.of(site, bucket, destination).requirePermissions();
        Comparison comparison = new Comparison(site, bucket, destination, from, content);
        link.compare(comparison);
        return comparison;
    }

    /** The limits of this gateway's transfers to and from a remote; the name is empty for this cluster. */
    public TransferSlots slots(String remote) {
        return slots.computeIfAbsent(
                remote,
                _ -> new TransferSlots(
                        () -> bandwidths.of(remote, site.remotes().knownBandwidth(remote)), counts.bytes));
    }

    public AutoCloseable start(Scheduler scheduler, NodeId self, WorkAssignment.Source share) {
        ChangeDispatcher.Consumers consumers = consumers((bucket, destination) -> Link.to(site, bucket, destination));
        return logs.dispatcher().start(scheduler, JobKind.REPLICATION, consumers, share, self);
    }

    ChangeDispatcher.Consumers consumers(ReplicationTurn.Links links) {
        ReplicationTurn.Dependencies dependencies = new ReplicationTurn.Dependencies(site, links, this::slots, counts);
        FormerMirrors mirrors = new FormerMirrors(site);
        return new ChangeDispatcher.Consumers() {
            @Override
            public void tidy() {
                mirrors.recheck();
            }

            @Override
            public boolean includes(String consumer) {
                return consumer.startsWith(ReplicationDestination.CONSUMER_PREFIX);
            }

            @Override
            public void takeTurn(Turn turn) throws RefusedException, RequestException, InterruptedException {
                ReplicationTurn.take(dependencies, turn);
            }

            @Override
            public long oldestMillis(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer, long nowMillis)
                    throws RefusedException, RequestException {
                return DestinationStatus.oldestMillis(
                        consumer,
                        ReplicationProgress.decode(
                                logs.progress(group, bucket, consumer.cursor().consumer())));
            }

            @Override
            public String failure(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer)
                    throws RefusedException, RequestException {
                ReplicationProgress progress = ReplicationProgress.decode(
                        logs.progress(group, bucket, consumer.cursor().consumer()));
                return Stream.concat(
                                Stream.of(consumer.cursor().failure()),
                                progress.setAside().named().stream().map(SetAside.Failure::cause))
                        .filter(failure -> !failure.isEmpty())
                        .max(Comparator.comparing(WorkStop::isReason))
                        .orElse("");
            }
        };
    }

    @Override
    public MetricSet metrics() {
        return counts.metrics();
    }
}
