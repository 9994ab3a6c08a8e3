package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.IdentityChangesReply;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sends the items of this site to the other one: all of them at first, and then those that the log of identity changes names. It
 * keeps nothing that a successor needs, and two of them may overlap. Used by one thread.
 */
final class PairSender {
    /** An idle pair exchanges one call at this interval, and refused items are offered again. */
    static final Duration GREET_EVERY = Duration.ofSeconds(10);

    private static final Duration RETRY_AFTER_CHANGE = Duration.ofSeconds(1);
    private static final String NO_FLOW = "its objects cannot be replicated: ";

    private static final int BATCH = 100;
    private static final int MAX_CHARACTERS = 2 << 20;
    private static final int MAX_LISTED = 100;
    private static final int MAX_LISTED_CHARACTERS = 300;

    private final Pairs.Dependencies dependencies;
    private final Items items;
    private final Merger merger;
    private final PairCalls.Line line;
    private final Pairing pairing;
    private final PairMember self;
    private final Vouching vouching;

    /** Fresh changes go before the backlog, so that a revocation does not wait for a long pass. */
    private final Set<String> fresh = new LinkedHashSet<>();

    private final Set<String> backlog = new LinkedHashSet<>();
    private final Map<String, PairProgress.Problem> refused = new TreeMap<>();

    private long revision = -1;
    private long peerEpoch;
    private long greetedMillis;
    private long retriedMillis;
    private boolean advanced;
    private boolean reachable;
    private String error = "";
    private volatile PairProgress progress;
    private volatile String stopped = "";

    PairSender(
            Pairs.Dependencies dependencies,
            Items items,
            Merger merger,
            PairCalls.Line line,
            Pairing pairing,
            PairMember self)
            throws RequestException {
        this.dependencies = dependencies;
        this.items = items;
        this.merger = merger;
        this.line = line;
        this.pairing = pairing;
        this.self = self;
        vouching = new Vouching(items.rules);
        PairProgress stored =
                PairProgress.stored(dependencies.metadata()).read().value();
        progress = stored.pairing().equals(pairing.id()) ? stored : PairProgress.NONE;
    }

    Pairing pairing() {
        return pairing;
    }

    PairProgress progress() {
        return progress;
    }

    /** Describes the buckets that the other site has without their objects; empty if there are none. Any thread may ask. */
    String stopped() {
        return stopped;
    }

    /** Returns whether more is waiting. */
    boolean step() throws PairException, RefusedException, RemoteException, RequestException {

        follow();
        try {
            // Versions rise only while the other site answers, so that changes during a cut count as concurrent.
            if (!reachable || isOlder(greetedMillis, GREET_EVERY)) {
                noteEpoch(line.greet(new PairCalls.Question(self, pairing.id(), List.of()))
                        .epoch());
            }
            send();
            vouch();
        } catch (RemoteException e) {
            reachable = false;
            error = String.valueOf(e.getMessage());
            report();
            throw e;
        }
        report();
        return !fresh.isEmpty() || !backlog.isEmpty();
    }

    private void vouch() throws RefusedException, RequestException {
        if (vouching.isDue()) {
            SafeguardRule rule = dependencies.safeguards().rule();
            follow();
            if (vouching.raiseTo(rule)) {
                fresh.add(RuleItems.NAME);
                backlog.addAll(refused.keySet());
            }
        }
    }

    private boolean isOlder(long millis, Duration age) {
        return Math.abs(dependencies.clock().millis() - millis) >= age.toMillis();
    }

    private void follow() throws RefusedException, RequestException {
        IdentityChangesReply changes = dependencies.metadata().query(new IdentityQuery.GetIdentityChanges(revision));
        if (!changes.complete()) {
            List<String> all = merger.names();
            backlog.addAll(all);
            vouching.changedAtAnyTime(all);
        }
        Map<String, List<String>> named = new HashMap<>();
        for (String subject : new LinkedHashSet<>(changes.subjects())) {
            List<String> names = items.namesOf(subject);
            named.put(subject, names);
            fresh.addAll(names);
        }
        changes.subjects()
                .forEach(subject -> named.getOrDefault(subject, List.of()).forEach(vouching::changed));
        revision = changes.revision();
    }

    /** A site with another epoch was restored, and needs everything again. */
    private void noteEpoch(long epoch) throws RefusedException, RequestException {
        if (peerEpoch != 0 && peerEpoch != epoch) {
            backlog.addAll(merger.names());
        }
        peerEpoch = epoch;
        greetedMillis = dependencies.clock().millis();
        reachable = true;
        error = "";
    }

    private void send() throws PairException, RefusedException, RemoteException, RequestException {
        if (backlog.isEmpty() && isOlder(retriedMillis, advanced ? RETRY_AFTER_CHANGE : GREET_EVERY)) {
            backlog.addAll(refused.keySet());
            retriedMillis = dependencies.clock().millis();
            advanced = false;
        }
        List<String> names = Stream.concat(fresh.stream(), backlog.stream())
                .distinct()
                .limit(BATCH)
                .toList();
        if (names.isEmpty()) {
            return;
        }
        Merger.Observed observed = merger.observe(names);
        Map<String, PairProgress.Problem> failed = new HashMap<>();
        observed.unreadable().forEach((name, reason) -> failed.put(name, new PairProgress.Problem(name, reason)));
        long epoch = peerEpoch;
        List<Item> offered = new ArrayList<>();
        for (Item item : observed.items()) {
            if (!vouching.withholds(item)) {
                offered.add(item);
            }
        }
        for (List<Item> batch : batches(offered)) {
            PairCalls.Claim claim = items.claim(batch.stream().anyMatch(item -> PairGuard.mayBeOfOperator(item, self)));
            PairCalls.Outcomes answer = line.call(
                    PairCalls.OFFER,
                    new PairCalls.Question(self, pairing.id(), batch)
                            .with(claim)
                            .withPolicies(merger.principals.holdersIn(batch), policiesWait()),
                    PairCalls.Outcomes.class);
            epoch = answer.epoch();
            for (int i = 0; i < batch.size(); i++) {
                Item item = batch.get(i);
                if (answer.outcomes().get(i).refusal().isEmpty()) {
                    merger.principals.afterSending(item);
                }
                String reason = finish(item, answer.outcomes().get(i), epoch);
                if (!reason.isEmpty()) {
                    failed.put(item.name(), new PairProgress.Problem(item.label(), reason));
                }
            }
        }
        for (String name : names) {
            fresh.remove(name);
            backlog.remove(name);
            refused.remove(name);
            vouching.offered(name, failed.get(name));
        }
        refused.putAll(failed);
        advanced |= failed.size() < names.size();
        if (!offered.isEmpty()) {
            noteEpoch(epoch);
        }
    }

    /** The repetition of a refused item does not count, because it may never end. A single role does not wait for itself. */
    private boolean policiesWait() {
        return fresh.size() + backlog.size() > 1
                && Stream.concat(fresh.stream(), backlog.stream().filter(name -> !refused.containsKey(name)))
                        .anyMatch(PairedPrincipals::mayHavePolicy);
    }

    /** Divides items so that no message is much larger than the largest item. */
    static List<List<Item>> batches(List<Item> all) {
        List<List<Item>> batches = new ArrayList<>();
        long characters = 0;
        for (Item item : all) {
            characters += item.characters();
            if (batches.isEmpty() || characters > MAX_CHARACTERS) {
                batches.add(new ArrayList<>());
                characters = item.characters();
            }
            batches.getLast().add(item);
        }
        return batches;
    }

    /** Lets the objects of a bucket flow once the other site has it with the same owner. Returns what has gone wrong, or an empty text. */
    private String finish(Item item, Merger.Outcome outcome, long epoch) throws RequestException {
        try {
            items.with(item.name(), (kind, id) -> {
                if (kind instanceof RuleItems rules && outcome.refusal().isEmpty()) {
                    rules.vouchAtMost(RuleItems.of(item.fields()));
                }
                Bucket bucket = kind instanceof BucketItems buckets && outcome.exists() ? buckets.find(id) : null;
                if (bucket != null && bucket.state() == Bucket.State.ACTIVE) {
                    items.buckets.keepVersions(bucket, false);
                    // The other site may have a new bucket by the time that this one is brought back.
                    long undeleted = bucket.window().undeletedMillis();
                    dependencies
                            .objects()
                            .start(bucket, pairing.id() + '-' + epoch + (undeleted == 0 ? "" : "-" + undeleted));
                }
                return id;
            });
            return outcome.refusal();
        } catch (PairException e) {
            return outcome.refusal().startsWith(PairGuard.REFUSED) ? outcome.refusal() : NO_FLOW + e.getMessage();
        }
    }

    private void report() throws RefusedException, RequestException {
        List<PairProgress.Problem> unsent = refused.values().stream()
                .filter(problem -> problem.reason().startsWith(NO_FLOW))
                .toList();
        stopped = unsent.isEmpty()
                ? ""
                : "The other site of the pair gets no objects of "
                        + unsent.getFirst().item()
                        + (unsent.size() == 1 ? "" : " and " + (unsent.size() - 1) + " more") + ". "
                        + unsent.getFirst().reason().substring(NO_FLOW.length());
        int waiting = (int)
                (backlog.stream().filter(name -> !refused.containsKey(name)).count()
                        + fresh.stream()
                                .filter(name -> !refused.containsKey(name) && !backlog.contains(name))
                                .count());
        long since = progress.behindSinceMillis() == 0 ? dependencies.clock().millis() : progress.behindSinceMillis();
        PairProgress now = new PairProgress(
                pairing.id(),
                revision,
                waiting,
                refused.size(),
                waiting + refused.size() == 0 ? 0 : since,
                error,
                refused.values().stream()
                        .limit(MAX_LISTED)
                        .map(problem -> new PairProgress.Problem(cut(problem.item()), cut(problem.reason())))
                        .toList());
        if (!now.equals(progress)) {
            PairProgress.stored(dependencies.metadata()).update(_ -> now);
            progress = now;
        }
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), MAX_LISTED_CHARACTERS));
    }
}
