package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Merges the items of the other site into this one. For each field, the higher version wins. The result does not depend
 * on the order or the repetition of messages, and on no clock. Used by one thread.
 */
final class Merger {
    /** If both sites have changed such a field, its presence wins. For all other fields, the removal wins. */
    private static final Set<String> RESTRICTIONS = Set.of(
            "disabled",
            "suspension",
            "boundary",
            "limit",
            "expires",
            "block",
            "operator-block",
            "guards",
            "lock",
            "retention",
            "event-hold",
            "window",
            RuleItems.FIELD,
            "encryption");

    final PairedPrincipals principals;

    private final Items items;
    private final Ledger ledger;
    private final boolean preferred;

    /**
     * The answer to an item.
     *
     * @param refusal why it was not merged; empty if it was
     * @param exists whether the item exists at the receiver now
     * @param changed whether the receiver has changed it
     */
    record Outcome(String refusal, boolean exists, boolean changed) {}

    /** @param unreadable the cause for each item that cannot be read */
    record Observed(List<Item> items, Map<String, String> unreadable) {}

    Merger(Items items, Ledger ledger, PairedPrincipals principals, boolean preferred) {
        this.principals = principals;
        this.items = items;
        this.ledger = ledger;
        this.preferred = preferred;
    }

    /** All items that exist or are remembered, in an order in which neighbours share their page of the ledger. */
    List<String> names() throws RefusedException, RequestException {
        Set<String> names = new HashSet<>(items.names());
        names.addAll(ledger.names());
        return groups(List.copyOf(names), name -> name, items::rank).stream()
                .flatMap(List::stream)
                .toList();
    }

    private <T> List<List<T>> groups(List<T> all, Function<T, String> name, Function<T, Integer> rank) {
        Map<Long, List<T>> groups = new TreeMap<>();
        all.forEach(one -> groups.computeIfAbsent(
                        ((long) rank.apply(one) << Integer.SIZE) + ledger.pageOf(name.apply(one)),
                        _ -> new ArrayList<>())
                .add(one));
        return List.copyOf(groups.values());
    }

    /** Reads items with their versions. Those that neither exist nor are remembered are left out. */
    Observed observe(List<String> names) throws RefusedException, RequestException {
        Map<String, Item> found = new LinkedHashMap<>();
        Map<String, String> unreadable = new HashMap<>();
        for (List<String> group : groups(names, name -> name, items::rank)) {
            try {
                ledger.change(ledger.pageOf(group.getFirst()), page -> {
                    for (String name : group) {
                        try {
                            found.put(name, page.observe(name, items.read(name)));
                        } catch (PairException e) {
                            unreadable.put(name, String.valueOf(e.getMessage()));
                        }
                    }
                });
            } catch (RefusedException e) {
                String full = requireFull(e);
                group.forEach(name -> unreadable.put(name, full));
            }
        }
        found.values().removeIf(item -> item.parts().isEmpty() || unreadable.containsKey(item.name()));
        return new Observed(List.copyOf(found.values()), unreadable);
    }

    private static String requireFull(RefusedException refused) throws RefusedException {
        if (refused.refusal() != Refusal.INVALID_ARGUMENT) {
            throw refused;
        }
        return "the pair has too many items";
    }

    /**
     * Deletions come first, because they free names, and in the reverse order of creations.
     *
     * @param holders as in {@link PairCalls.Question}
     * @param policiesWait likewise
     */
    List<Outcome> accept(List<Item> offered, Map<String, String> holders, boolean policiesWait, PairGuard guard)
            throws RefusedException, RequestException {
        principals.beforeMerging(offered);
        Map<String, Outcome> outcomes = new HashMap<>();
        for (List<Item> group :
                groups(offered, Item::name, item -> (item.fields() == null ? -1 : 1) * (items.rank(item.name()) + 2))) {
            try {
                ledger.change(ledger.pageOf(group.getFirst().name()), page -> {
                    for (Item item : group) {
                        outcomes.merge(
                                item.name(),
                                accept(page, item, holders, policiesWait, guard),
                                (first, again) -> new Outcome(
                                        again.refusal(), again.exists(), first.changed() || again.changed()));
                    }
                });
            } catch (RefusedException e) {
                Outcome full = new Outcome(requireFull(e), false, false);
                group.forEach(item -> outcomes.put(item.name(), full));
            }
        }
        return offered.stream()
                .map(item -> Objects.requireNonNull(outcomes.get(item.name())))
                .toList();
    }

    private Outcome accept(
            Ledger.Page page, Item theirs, Map<String, String> holders, boolean policiesWait, PairGuard guard)
            throws RequestException {
        String name = theirs.name();
        try {
            ItemFields before = items.read(name);
            Item ours = page.observe(name, before);
            Item merged = items.with(name, (kind, _) -> guard.endingLostSessions(ours, merge(kind, ours, theirs)));
            ItemFields reached = merged.fields();
            try {
                if (differ(before, reached)) {
                    guard.admit(ours, theirs, merged);
                }
            } catch (PairException e) {
                return new Outcome(String.valueOf(e.getMessage()), before != null, false);
            }
            String refusal = "";
            try {
                // The ledger takes the offered text, so a policy that is pinned here goes back as a newer one.
                ItemFields wanted = principals.pinned(name, before, reached, holders);
                if (policiesWait && wanted != null && principals.takesFreedName(name, before, wanted)) {
                    // A revocation that comes with a rename does not wait.
                    if (before != null) {
                        write(
                                name,
                                before,
                                wanted.copy().set("name", before.find("name")).set("path", before.find("path")),
                                false);
                    }
                    throw new PairException("its name had another holder, so it follows after the policies");
                }
                write(name, before, wanted, !merged.part(Item.LIFE).equals(ours.part(Item.LIFE)));
            } catch (PairException e) {
                refusal = String.valueOf(e.getMessage());
                reached = items.read(name);
            }
            if (!merged.parts().isEmpty()) {
                page.adopt(merged, reached);
            }
            return new Outcome(refusal, reached != null, differ(before, reached));
        } catch (PairException e) {
            return new Outcome(String.valueOf(e.getMessage()), false, false);
        }
    }

    /** @param reborn whether the other site has deleted the item and created it again */
    private void write(String name, @Nullable ItemFields before, @Nullable ItemFields wanted, boolean reborn)
            throws PairException, RequestException {
        items.with(name, (kind, id) -> {
            if (wanted == null && before != null) {
                kind.remove(id);
            } else if (wanted != null && differ(before, wanted)) {
                kind.write(id, new ItemChange(before, wanted));
            }
            Bucket bucket = wanted != null && kind instanceof BucketItems buckets ? buckets.find(id) : null;
            if (bucket != null) {
                items.buckets.keepVersions(bucket, reborn && before != null);
            }
            return name;
        });
    }

    private static boolean differ(@Nullable ItemFields one, @Nullable ItemFields other) {
        return one == null || other == null
                ? (one == null) != (other == null)
                : !one.differences(other).isEmpty();
    }

    private Item merge(ItemKind kind, Item ours, Item theirs) {
        int order = Long.compare(
                ours.part(Item.LIFE).version(), theirs.part(Item.LIFE).version());
        if (order != 0) {
            return order > 0 ? ours : theirs;
        }
        Map<String, Item.Part> parts = new HashMap<>(ours.parts());
        theirs.parts()
                .forEach((field, part) -> parts.merge(field, part, (our, their) -> merge(kind, field, our, their)));
        return new Item(ours.name(), parts);
    }

    private Item.Part merge(ItemKind kind, String field, Item.Part ours, Item.Part theirs) {
        String both = ours.version() == theirs.version()
                        && ours.value() != null
                        && theirs.value() != null
                        && !ours.equals(theirs)
                ? kind.combine(field, ours.value(), theirs.value())
                : null;
        return both != null ? new Item.Part(ours.version(), both, 0) : prevails(field, ours, theirs) ? ours : theirs;
    }

    private boolean prevails(String field, Item.Part ours, Item.Part theirs) {
        if (ours.version() != theirs.version()) {
            return ours.version() > theirs.version();
        }
        if ((ours.value() == null) != (theirs.value() == null)) {
            return (ours.value() != null) == RESTRICTIONS.contains(field);
        }
        return preferred || Objects.equals(ours.value(), theirs.value());
    }
}
