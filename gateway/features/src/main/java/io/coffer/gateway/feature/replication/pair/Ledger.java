package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Hmacs;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.pair.LedgerPage.Stamp;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Gives each field of each item a version, which rises when the field is found changed. The ledger is in the same metadata group as the
 * items, so a restore takes both back together: a restored or rebuilt site has lower versions, and never seems to have deleted anything.
 * Used by one thread.
 */
final class Ledger {
    /** A removal overrules older states for this long. */
    static final Duration REMOVALS_COUNT = Duration.ofDays(90);

    /** It is kept longer, so that neither site forgets a version that the other one still counts, even if a clock is wrong. */
    private static final Duration REMOVALS_KEPT = Duration.ofDays(100);

    private static final int PAGES = 256;

    private final MetadataService metadata;
    private final String pairing;
    private final InstantSource clock;
    private final Mac mac;

    /** Is repeated if another gateway changes the page meanwhile. It must read the states of items itself, which is after the page. */
    @FunctionalInterface
    interface Work {
        void on(Page page) throws RequestException;
    }

    /** @param salt keeps the fingerprints of secrets from being guessed, and the pages of names from being chosen */
    Ledger(MetadataService metadata, String pairing, byte[] salt, InstantSource clock) {
        this.metadata = metadata;
        this.pairing = pairing;
        this.clock = clock;
        this.mac = Hmacs.keyed(Hmacs.SHA_256, salt);
    }

    private long fingerprint(String value) {
        return ByteBuffer.wrap(mac.doFinal(value.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    int pageOf(String name) {
        return Math.floorMod(fingerprint(name), PAGES);
    }

    /** The items that it knows, including deleted ones. */
    List<String> names() throws RequestException {
        List<String> names = new ArrayList<>();
        for (int page = 0; page < PAGES; page++) {
            names.addAll(own(stored(metadata, page).read().value()).keySet());
        }
        return names;
    }

    /** The names of the fields of all items, removed or not, from whichever pairing has last written each page. */
    static Map<String, Set<String>> remembered(MetadataService metadata) throws RequestException {
        Map<String, Set<String>> fields = new HashMap<>();
        for (int page = 0; page < PAGES; page++) {
            stored(metadata, page)
                    .read()
                    .value()
                    .items()
                    .forEach((name, stamps) ->
                            fields.computeIfAbsent(name, _ -> new HashSet<>()).addAll(stamps.keySet()));
        }
        return fields;
    }

    /** Whether it knows an item, even as a deleted one. */
    boolean knows(String name) throws RequestException {
        return !stamps(name).isEmpty();
    }

    /** Whether the other site has sent or confirmed this value of a policy, and no later one is known. */
    boolean isShared(String name, String field, String value) throws RequestException {
        Stamp stamp = stamps(name).get(field);
        return stamp != null && stamp.present() && stamp.mark() == fingerprint(value);
    }

    /** Notes that the other site has taken an item's policy. Until then, the policy's fingerprint is inverted. */
    void confirm(Item taken) throws RefusedException, RequestException {
        String name = taken.name();
        String field = PairedPrincipals.fieldOf(name);
        Item.Part part = taken.part(field);
        String value = part.value();
        if (value != null) {
            long fingerprint = fingerprint(value);
            change(pageOf(name), page -> {
                Map<String, Stamp> stamps = new HashMap<>(page.items.getOrDefault(name, Map.of()));
                if (stamps.replace(
                        field,
                        new Stamp(part.version(), true, ~fingerprint),
                        new Stamp(part.version(), true, fingerprint))) {
                    page.items.put(name, stamps);
                }
            });
        }
    }

    private Map<String, Stamp> stamps(String name) throws RequestException {
        return own(stored(metadata, pageOf(name)).read().value()).getOrDefault(name, Map.of());
    }

    void change(int number, Work work) throws RefusedException, RequestException {
        stored(metadata, number).update(before -> {
            Page page = new Page(own(before));
            work.on(page);
            return page.items.equals(own(before))
                    ? before
                    : new LedgerPage(pairing, page.items).pruned(clock.millis() - REMOVALS_KEPT.toMillis());
        });
    }

    private Map<String, Map<String, Stamp>> own(LedgerPage page) {
        return page.pairing().equals(pairing) ? page.items() : Map.of();
    }

    private static NamedValue<LedgerPage, RequestException> stored(MetadataService metadata, int page) {
        return new NamedValue<>(
                metadata, ValueNames.PAIR_LEDGER + page, LedgerPage.EMPTY, LedgerPage::decode, LedgerPage::encode);
    }

    /** A page that is being changed. */
    final class Page {
        private final Map<String, Map<String, Stamp>> items;

        private Page(Map<String, Map<String, Stamp>> stored) {
            items = new HashMap<>(stored);
        }

        /** Raises the versions of the fields that have changed, and returns the item with its versions. */
        Item observe(String name, @Nullable ItemFields state) {
            Map<String, Stamp> known = items.getOrDefault(name, Map.of());
            ItemFields now = state == null ? new ItemFields() : state.copy().flag(Item.LIFE, true);
            Set<String> fields = new HashSet<>(now.names());
            fields.addAll(known.keySet());
            if (state == null) {
                fields.retainAll(Set.of(Item.LIFE));
            }
            Map<String, Stamp> stamps = new HashMap<>();
            Map<String, Item.Part> parts = new HashMap<>();
            for (String field : fields) {
                String value = now.find(field);
                Stamp stamp = next(
                        known.getOrDefault(field, new Stamp(0, false, 0)),
                        value,
                        field.equals(PairedPrincipals.fieldOf(name)));
                stamps.put(field, stamp);
                if (value != null || clock.millis() - stamp.mark() < REMOVALS_COUNT.toMillis()) {
                    parts.put(field, new Item.Part(stamp.version(), value, value == null ? stamp.mark() : 0));
                }
            }
            if (!stamps.isEmpty()) {
                items.put(name, stamps);
            }
            return new Item(name, parts);
        }

        private Stamp next(Stamp last, @Nullable String value, boolean isPolicy) {
            if (value == null) {
                return last.present() ? new Stamp(last.version() + 1, false, clock.millis()) : last;
            }
            long fingerprint = fingerprint(value);
            return last.present() && (last.mark() == fingerprint || last.mark() == ~fingerprint)
                    ? last
                    : new Stamp(last.version() + 1, true, isPolicy ? ~fingerprint : fingerprint);
        }

        /** Takes over the versions of a merged item, for those fields that have reached their merged values. */
        void adopt(Item merged, @Nullable ItemFields reached) {
            Item.Part life = merged.part(Item.LIFE);
            if ((life.value() == null) != (reached == null)) {
                return;
            }
            Map<String, Stamp> known = items.getOrDefault(merged.name(), Map.of());
            Stamp lived = known.get(Item.LIFE);
            Map<String, Stamp> stamps =
                    new HashMap<>(lived != null && lived.version() == life.version() ? known : Map.of());
            merged.parts().forEach((field, part) -> {
                String value = part.value();
                if (value != null && new Stamp(part.version(), true, ~fingerprint(value)).equals(stamps.get(field))) {
                    // This site's policy has won, and still waits for its confirmation.
                    return;
                }
                if (field.equals(Item.LIFE) || (reached != null && Objects.equals(value, reached.find(field)))) {
                    stamps.put(
                            field,
                            new Stamp(
                                    part.version(),
                                    value != null,
                                    value == null ? part.removedMillis() : fingerprint(value)));
                }
            });
            items.put(merged.name(), stamps);
        }
    }
}
