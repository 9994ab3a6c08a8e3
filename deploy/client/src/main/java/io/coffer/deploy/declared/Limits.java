package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.unit.DataSize;
import io.coffer.common.unit.LimitText;
import io.coffer.common.unit.RateText;
import io.coffer.gateway.api.admin.quota.ListedQuota;
import io.coffer.gateway.api.admin.quota.ListedRateLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declared quotas and rate limits. Only the limits that a file names are set, and the others are kept. */
final class Limits {
    private static final Pattern SIZE = Pattern.compile("\\d+ [KMGTPE]?i?B");

    private Limits() {}

    record Quota(
            Optional<Size> bytes,
            Optional<Count> objects,
            Optional<Entries> entries,
            Optional<Count> buckets,
            Optional<Percent> softPercent) {
        Quota {
            checkArgument(
                    softPercent.stream().allMatch(share -> share.amount() != 0 && share.amount() <= 100),
                    "soft-percent is 1 to 100");
            checkArgument(
                    bytes.isPresent() || objects.isPresent() || entries.isPresent() || buckets.isPresent(),
                    "give bytes, objects, entries or buckets");
        }

        /** @param holder the path of the tenant, account or bucket in the admin API */
        Item item(Item owner, Path holder) {
            return Limits.item(
                    "quota",
                    owner,
                    holder,
                    ListedQuota.class,
                    List.of(
                            new Field<>("bytes", bytes, ListedQuota::bytes),
                            new Field<>("objects", objects, ListedQuota::objects),
                            new Field<>("entries", entries, Quota::entriesOf),
                            new Field<>("buckets", buckets, ListedQuota::buckets),
                            new Field<>("softPercent", softPercent, Quota::softPercentOf)));
        }

        private static @Nullable Long entriesOf(ListedQuota quota) {
            return quota.automaticEntries() ? Long.valueOf(LimitText.AUTOMATIC) : quota.entries();
        }

        private static long softPercentOf(ListedQuota quota) {
            return quota.softPercent() == 0 ? LimitText.NONE : quota.softPercent();
        }
    }

    record Rates(
            Optional<Requests> reads,
            Optional<Requests> writes,
            Optional<Requests> lists,
            Optional<Bandwidth> bytesIn,
            Optional<Bandwidth> bytesOut) {
        Rates {
            checkArgument(
                    Stream.of(reads, writes, lists, bytesIn, bytesOut).anyMatch(Optional::isPresent),
                    "give at least one limit");
        }

        Item item(Item owner, Path holder) {
            return Limits.item(
                    "rate-limit",
                    owner,
                    holder,
                    ListedRateLimit.class,
                    List.of(
                            new Field<>("reads", reads, ListedRateLimit::reads),
                            new Field<>("writes", writes, ListedRateLimit::writes),
                            new Field<>("lists", lists, ListedRateLimit::lists),
                            new Field<>("bytesIn", bytesIn, ListedRateLimit::bytesIn),
                            new Field<>("bytesOut", bytesOut, ListedRateLimit::bytesOut)));
        }
    }

    /** An amount, or {@link LimitText#NONE}. The records and their parsers are public, because the loader calls those by reflection. */
    interface Limit {
        long amount();
    }

    public record Size(long amount) implements Limit {
        public static Size parse(String text) {
            return new Size(LimitText.orNone(text, LimitText::bytes));
        }
    }

    public record Count(long amount) implements Limit {
        public static Count parse(String text) {
            return new Count(LimitText.orNone(text, LimitText::count));
        }
    }

    public record Entries(long amount) implements Limit {
        public static Entries parse(String text) {
            return new Entries(LimitText.orNone(text, LimitText::entries));
        }
    }

    public record Percent(long amount) implements Limit {
        public static Percent parse(String text) {
            return new Percent(LimitText.orNone(text, LimitText::percent));
        }
    }

    public record Requests(long amount) implements Limit {
        public static Requests parse(String text) {
            return new Requests(LimitText.orNone(text, rate -> positive(RateText.requests(rate))));
        }
    }

    public record Bandwidth(long amount) implements Limit {
        public static Bandwidth parse(String text) {
            return new Bandwidth(LimitText.orNone(text, rate -> positive(RateText.bytes(rate))));
        }
    }

    /**
     * One limit of a quota or a rate limit.
     *
     * @param name its name in a request
     * @param present its value in the store's answer; null if it is not set
     */
    private record Field<T>(String name, Optional<? extends Limit> declared, Function<T, @Nullable Long> present) {}

    /** Finds the admin API's path for a tenant, account or bucket. A bucket's path is known only once the bucket exists. */
    @FunctionalInterface
    interface Path {
        String in(Store store) throws IOException;
    }

    private static long positive(long rate) {
        checkArgument(rate > 0, "a rate limit is at least 1");
        return rate;
    }

    private static <T extends Record> Item item(
            String resource, Item owner, Path holder, Class<T> type, List<Field<T>> fields) {
        Map<String, Long> wanted = new TreeMap<>();
        fields.forEach(field -> field.declared.ifPresent(value -> wanted.put(field.name, value.amount())));
        return owner.part(resource, wanted.toString(), store -> {
            Optional<T> present =
                    store.exists(owner) ? store.find(type, holder.in(store) + "/" + resource) : Optional.empty();
            Map<String, Long> amounts = new HashMap<>();
            fields.forEach(field -> present.map(field.present).ifPresent(amount -> amounts.put(field.name, amount)));
            List<String> from = new ArrayList<>();
            List<String> to = new ArrayList<>();
            Map<String, Object> patch = new TreeMap<>();
            wanted.forEach((field, value) -> {
                long now = amounts.getOrDefault(field, LimitText.NONE);
                if (now != value) {
                    from.add(text(field, now));
                    to.add(text(field, value));
                }
                if (value == LimitText.NONE) {
                    patch.merge("unset", field, (earlier, next) -> earlier + "," + next);
                } else {
                    patch.put(field, value);
                }
            });
            return to.isEmpty()
                    ? Finding.SAME
                    : Finding.set(
                            present.isEmpty() ? "" : String.join(", ", from),
                            String.join(", ", to),
                            () -> store.send("PATCH", holder.in(store) + "/" + resource, patch));
        });
    }

    /** Shortens the sizes in a change of limits. Programs read the long form in JSON. */
    static String forPeople(String item, String change) {
        return item.matches("(quota|rate-limit) of .*")
                ? SIZE.matcher(change)
                        .replaceAll(size -> DataSize.parse(size.group()).shortest())
                : change;
    }

    private static String text(String field, long value) {
        if (value == LimitText.NONE) {
            return field + " none";
        }
        if (field.equals("entries") && value == LimitText.AUTOMATIC) {
            return field + " auto";
        }
        return field + " " + (field.startsWith("bytes") ? DataSize.ofBytes(value) : value);
    }
}
