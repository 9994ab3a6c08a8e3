package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.pair.Pairs.Comparison;
import io.coffer.gateway.feature.replication.pair.Pairs.Dependencies;
import io.coffer.gateway.store.remote.RemoteException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the items of this site with those of the other one, before a pairing or during it. Thread-safe. */
record PairComparison(Dependencies dependencies, Items items, LocalSite site) {
    private static final int COMPARED_AT_ONCE = 200;
    private static final int MAX_LISTED = 1000;
    private static final int MAX_LISTED_CLASHES = 100;

    /** Refuses a new pairing if both sites have names that cannot be joined, or if it would bring back {@link RemovedRights}. */
    void requireNoClashes(PairCalls.Line line, PairMember self, boolean merges)
            throws PairException, RefusedException, RemoteException, RequestException {
        List<String> clashes = new ArrayList<>();
        RemovedRights removed = new RemovedRights(dependencies.metadata());
        Set<String> names = new LinkedHashSet<>(items.names());
        names.addAll(removed.names());
        forAll(
                names.stream().filter(name -> !Items.isOfSafeguards(name)).toList(),
                removed::describe,
                batch -> clashes.addAll(line.call(
                                PairCalls.CHECK,
                                new PairCalls.Question(self, "", batch, merges, null, null, null, null, null),
                                PairCalls.Texts.class)
                        .texts()));
        List<String> revived = clashes.stream()
                .filter(clash -> clash.startsWith(RemovedRights.CLASH))
                .map(clash -> clash.substring(RemovedRights.CLASH.length()))
                .toList();
        if (!revived.isEmpty()) {
            throw new PairException(
                    "nothing was changed, because the pairing would bring back rights that only one cluster has removed: "
                            + listed(revived)
                            + ". Remove each at the other cluster too, or disable the user or key there");
        }
        if (!clashes.isEmpty()) {
            throw new PairException(
                    "nothing was changed, because both clusters have these names: " + listed(clashes)
                            + (merges
                                    ? ". They cannot be joined, so delete or rename each at one of the sites"
                                    : ". With --merge, tenants are joined, and so are buckets that have the same owner and region"));
        }
    }

    private static String listed(List<String> clashes) {
        return clashes.stream().limit(MAX_LISTED_CLASHES).collect(Collectors.joining(", "))
                + (clashes.size() > MAX_LISTED_CLASHES
                        ? " and " + (clashes.size() - MAX_LISTED_CLASHES) + " more"
                        : "");
    }

    Comparison compare(PairCalls.Line line) throws PairException, RefusedException, RemoteException, RequestException {
        Pairing pairing = site.stored.read().value().orElseThrow(() -> new PairException("this cluster is not paired"));
        PairMember self = site.self();
        PairCalls.Question greeting = new PairCalls.Question(self, pairing.id(), List.of()).with(items.claim(false));
        line.greet(greeting);
        List<String> names = items.names();
        List<PairProgress.Problem> differences = new ArrayList<>();
        forAll(names, (name, fields) -> fields == null ? new Item(name, Map.of()) : Item.of(name, fields), batch -> {
            List<String> found = line.call(
                            PairCalls.COMPARE, new PairCalls.Question(self, pairing.id(), batch), PairCalls.Texts.class)
                    .texts();
            for (int i = 0; i < batch.size(); i++) {
                if (!found.get(i).isEmpty()) {
                    differences.add(new PairProgress.Problem(batch.get(i).label(), found.get(i)));
                }
            }
        });
        for (Bucket bucket : items.buckets.all()) {
            if (!dependencies.objects().flows(bucket)) {
                differences.add(
                        new PairProgress.Problem("the objects of " + bucket.qualifiedName(), "are not replicated"));
            }
        }
        Set<String> all = new HashSet<>(names);
        for (String name :
                line.call(PairCalls.NAMES, greeting, PairCalls.Texts.class).texts()) {
            String own = self.adopt(name, pairing.peer());
            if (all.add(own)) {
                differences.add(new PairProgress.Problem(own, "is missing at this site"));
            }
        }
        return new Comparison(
                all.size(),
                differences.size(),
                differences.stream().limit(MAX_LISTED).toList());
    }

    @FunctionalInterface
    private interface Batches {
        void take(List<Item> batch) throws RemoteException, RequestException;
    }

    /** Leaves out the items that have no parts. */
    private void forAll(List<String> names, BiFunction<String, @Nullable ItemFields, Item> describe, Batches batches)
            throws PairException, RemoteException, RequestException {
        for (int from = 0; from < names.size(); from += COMPARED_AT_ONCE) {
            List<Item> read = new ArrayList<>();
            for (String name : names.subList(from, Math.min(names.size(), from + COMPARED_AT_ONCE))) {
                Item item = describe.apply(name, items.read(name));
                if (!item.parts().isEmpty()) {
                    read.add(item);
                }
            }
            for (List<Item> batch : PairSender.batches(read)) {
                batches.take(batch);
            }
        }
    }
}
