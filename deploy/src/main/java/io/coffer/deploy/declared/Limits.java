package io.coffer.deploy.declared;

import io.coffer.common.unit.DataSize;
import io.coffer.common.unit.RateText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Declared quotas and rate limits. Only the limits that a file names are set, and the others are kept. */
final class Limits {
    private static final Pattern SIZE = Pattern.compile("\\d+ [KMGTPE]?i?B");

    private Limits() {}

    record Quota(
            Optional<DataSize> bytes,
            Optional<Long> objects,
            Optional<Long> entries,
            Optional<Long> buckets,
            Optional<Long> softPercent) {
        Quota {
            Declaration.require(objects.orElse(0L) >= 0, "objects must not be negative");
            Declaration.require(entries.orElse(1L) >= 1, "entries is at least 1");
            Declaration.require(buckets.orElse(0L) >= 0, "buckets must not be negative");
            Declaration.require(
                    softPercent.orElse(1L) >= 1 && softPercent.orElse(1L) <= 100, "soft-percent is 1 to 100");
            Declaration.require(
                    bytes.isPresent() || objects.isPresent() || entries.isPresent() || buckets.isPresent(),
                    "give bytes, objects, entries or buckets");
        }

        /** @param holder the path of the tenant, account or bucket in the admin API */
        Item item(Item owner, Path holder) {
            return Limits.item(
                    "quota",
                    owner,
                    holder,
                    Map.of(
                            "bytes",
                            bytes.map(DataSize::bytes),
                            "objects",
                            objects,
                            "entries",
                            entries,
                            "buckets",
                            buckets,
                            "softPercent",
                            softPercent));
        }
    }

    record Rates(
            Optional<Requests> reads,
            Optional<Requests> writes,
            Optional<Requests> lists,
            Optional<Bandwidth> bytesIn,
            Optional<Bandwidth> bytesOut) {
        Rates {
            Declaration.require(
                    Stream.of(reads, writes, lists, bytesIn, bytesOut).anyMatch(Optional::isPresent),
                    "give at least one limit");
        }

        Item item(Item owner, Path holder) {
            return Limits.item(
                    "rate-limit",
                    owner,
                    holder,
                    Map.of(
                            "reads", reads.map(Requests::perSecond),
                            "writes", writes.map(Requests::perSecond),
                            "lists", lists.map(Requests::perSecond),
                            "bytesIn", bytesIn.map(Bandwidth::perSecond),
                            "bytesOut", bytesOut.map(Bandwidth::perSecond)));
        }
    }

    /** Public, like its parser, because the loader calls that by reflection. */
    public record Requests(long perSecond) {
        public static Requests parse(String text) {
            return new Requests(positive(RateText.requests(text)));
        }
    }

    /** Bytes per second. */
    public record Bandwidth(long perSecond) {
        public static Bandwidth parse(String text) {
            return new Bandwidth(positive(RateText.bytes(text)));
        }
    }

    /** The path of a bucket is known only once it exists. */
    @FunctionalInterface
    interface Path {
        String in(Store store) throws IOException;
    }

    private static long positive(long rate) {
        Declaration.require(rate > 0, "a rate limit is at least 1");
        return rate;
    }

    private static Item item(String resource, Item owner, Path holder, Map<String, Optional<Long>> limits) {
        Map<String, Long> wanted = new TreeMap<>();
        limits.forEach((field, limit) -> limit.ifPresent(value -> wanted.put(field, value)));
        return owner.part(resource, wanted.toString(), store -> {
            JsonNode present =
                    store.exists(owner) ? store.find(holder.in(store) + "/" + resource) : MissingNode.getInstance();
            List<String> from = new ArrayList<>();
            List<String> to = new ArrayList<>();
            wanted.forEach((field, value) -> {
                JsonNode now = present.path(field);
                if (!now.isNumber() || now.asLong() != value) {
                    from.add(now.isNumber() ? text(field, now.asLong()) : field + " none");
                    to.add(text(field, value));
                }
            });
            return to.isEmpty()
                    ? Finding.SAME
                    : Finding.set(
                            present.isMissingNode() ? "" : String.join(", ", from),
                            String.join(", ", to),
                            () -> store.send("PATCH", holder.in(store) + "/" + resource, wanted));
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
        return field + " " + (field.startsWith("bytes") ? DataSize.ofBytes(value) : value);
    }
}
