package io.coffer.common.cache;

import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A map whose entries have a bounded weight together. Thread-safe; a read takes no lock and reads no clock.
 *
 * <p>Room for a new entry is made from idle entries, or else from the owner with the greatest weight, so one owner cannot push out the entries
 * that others are using. Candidates are drawn at random, and the one that was used longer ago goes. Unlike a strict order of use, this keeps
 * a part of a working set that is larger than the cache.
 */
public final class BoundedCache<K, V> {
    static final Duration IDLE = Duration.ofMinutes(1);

    private static final int DRAWS_FOR_IDLE = 8;

    private final long maxWeight;
    private final ToLongFunction<V> weigher;
    private final Function<V, Object> ownerOf;
    private final Ticker ticker;
    private final ConcurrentHashMap<K, Entry> entries = new ConcurrentHashMap<>();

    // All guarded by this.
    private final List<Entry> all = new ArrayList<>();
    private final Map<Object, Owner> owners = new HashMap<>();
    private final TreeSet<Owner> byWeight = new TreeSet<>(
            Comparator.<Owner>comparingLong(owner -> owner.weight).thenComparingLong(owner -> -owner.number));
    private final SplittableRandom random = new SplittableRandom(0);
    private long weight;
    private long ownersMade;

    private final class Owner {
        final Object name;
        final long number = ownersMade++;
        final List<Entry> entries = new ArrayList<>();
        long weight;

        Owner(Object name) {
            this.name = name;
        }
    }

    private final class Entry {
        final K key;
        final V value;
        final long weight;
        final Owner owner;
        volatile boolean used;
        long usedNanos = ticker.nanos();
        int placeInAll;
        int placeInOwner;

        Entry(K key, V value, long weight, Owner owner) {
            this.key = key;
            this.value = value;
            this.weight = weight;
            this.owner = owner;
        }

        /**
         * Returns how long the entry has been idle. Reads do not consult the clock, so a use gets its timestamp when
         * this method first sees it.
         */
        long idleNanos(long now) {
            if (used) {
                used = false;
                usedNanos = now;
            }
            return now - usedNanos;
        }
    }

    /** An entry that is heavier than the bound is kept alone. */
    public BoundedCache(long maxWeight, ToLongFunction<V> weigher, Function<V, Object> ownerOf, Ticker ticker) {
        this.maxWeight = maxWeight;
        this.weigher = weigher;
        this.ownerOf = ownerOf;
        this.ticker = ticker;
    }

    /** A cache whose entries all have the same size and the same owner. */
    public static <K, V> BoundedCache<K, V> of(long maxBytes, int bytesOfEntry) {
        return new BoundedCache<>(maxBytes, _ -> bytesOfEntry, _ -> "", Ticker.SYSTEM);
    }

    public @Nullable V get(K key) {
        Entry entry = entries.get(key);
        if (entry == null) {
            return null;
        }
        if (!entry.used) {
            entry.used = true;
        }
        return entry.value;
    }

    public void put(K key, V value) {
        merge(key, value, (_, given) -> given);
    }

    /** @param choice is given the present value and the new one, if there is a present one, and returns the value to keep */
    public synchronized void merge(K key, V value, BinaryOperator<V> choice) {
        Entry present = entries.get(key);
        V kept = present == null ? value : choice.apply(present.value, value);
        if (present != null) {
            // Readers find the present entry until the new one takes its place.
            unlink(present);
        }
        long needed = weigher.applyAsLong(kept);
        while (weight + needed > maxWeight && !all.isEmpty()) {
            discard(victim());
        }
        Entry entry = new Entry(key, kept, needed, owners.computeIfAbsent(ownerOf.apply(kept), Owner::new));
        entry.placeInAll = all.size();
        all.add(entry);
        entry.placeInOwner = entry.owner.entries.size();
        entry.owner.entries.add(entry);
        addWeight(entry.owner, needed);
        entries.put(key, entry);
    }

    public synchronized void removeIf(K key, Predicate<V> outdated) {
        Entry entry = entries.get(key);
        if (entry != null && outdated.test(entry.value)) {
            discard(entry);
        }
    }

    public synchronized void clear() {
        entries.clear();
        all.clear();
        owners.clear();
        byWeight.clear();
        weight = 0;
    }

    synchronized long weight() {
        return weight;
    }

    private Entry victim() {
        long now = ticker.nanos();
        for (int i = 0; i < DRAWS_FOR_IDLE; i++) {
            Entry entry = draw(all);
            if (entry.idleNanos(now) > IDLE.toNanos()) {
                return entry;
            }
        }
        List<Entry> ofHeaviest = byWeight.last().entries;
        Entry one = draw(ofHeaviest);
        Entry other = draw(ofHeaviest);
        return one.idleNanos(now) >= other.idleNanos(now) ? one : other;
    }

    private Entry draw(List<Entry> from) {
        return from.get(random.nextInt(from.size()));
    }

    private void discard(Entry entry) {
        entries.remove(entry.key);
        unlink(entry);
    }

    private void unlink(Entry entry) {
        all.getLast().placeInAll = entry.placeInAll;
        all.set(entry.placeInAll, all.getLast());
        all.removeLast();
        List<Entry> ofOwner = entry.owner.entries;
        ofOwner.getLast().placeInOwner = entry.placeInOwner;
        ofOwner.set(entry.placeInOwner, ofOwner.getLast());
        ofOwner.removeLast();
        addWeight(entry.owner, -entry.weight);
    }

    private void addWeight(Owner owner, long change) {
        byWeight.remove(owner);
        owner.weight += change;
        weight += change;
        if (owner.entries.isEmpty()) {
            owners.remove(owner.name);
        } else {
            byWeight.add(owner);
        }
    }
}
