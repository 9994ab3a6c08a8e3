package io.coffer.deploy.cli.admin.usage;

import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.storage.BucketJson.BucketUsage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Prints the present usage for {@code coffer admin usage}, by bucket or by account. A table ends with the total. */
final class Usage {
    private static final String TOTAL = "(all)";

    private static final Columns<BucketUsage> BUCKET_COLUMNS = Columns.of(BucketUsage.class)
            .add("bucket", BucketUsage::bucket)
            .add("owner", BucketUsage::owner)
            .add("objects", BucketUsage::objects)
            .add("versions", BucketUsage::versions)
            .add("delete markers", BucketUsage::deleteMarkers)
            .add("uploads", BucketUsage::uploads)
            .bytes("bytes", BucketUsage::bytes)
            .optionalBytes("kept", BucketUsage::keptBytes)
            .add("protection", BucketUsage::protection);
    private static final Columns<Sum> ACCOUNT_COLUMNS = Columns.of(Sum.class)
            .add("owner", Sum::owner)
            .add("owner id", Sum::ownerId)
            .add("buckets", Sum::buckets)
            .add("objects", Sum::objects)
            .add("versions", Sum::versions)
            .add("delete markers", Sum::deleteMarkers)
            .add("uploads", Sum::uploads)
            .bytes("bytes", Sum::bytes)
            .optionalBytes("kept", Sum::keptBytes);

    private Usage() {}

    /** The order of the rows. */
    enum Order {
        NAME,
        SIZE,
        OBJECTS;

        /** @param rows in the order of their names */
        private <T> List<T> sort(List<T> rows, ToLongFunction<T> bytes, ToLongFunction<T> objects) {
            return this == NAME
                    ? rows
                    : rows.stream()
                            .sorted(Comparator.comparingLong(this == SIZE ? bytes : objects)
                                    .reversed())
                            .toList();
        }
    }

    /** A bucket's usage, with the JSON in which the API has sent it. */
    private record Listed(BucketUsage usage, JsonNode json) {}

    /** The usage of all buckets of an account, or of the whole store. */
    private record Sum(
            String owner,
            String ownerId,
            long buckets,
            long objects,
            long versions,
            long deleteMarkers,
            long uploads,
            long bytes,
            long keptVersions,
            long keptBytes) {
        static Sum of(String owner, String ownerId, List<BucketUsage> buckets) {
            return new Sum(
                    owner,
                    ownerId,
                    buckets.size(),
                    buckets.stream().mapToLong(BucketUsage::objects).sum(),
                    buckets.stream().mapToLong(BucketUsage::versions).sum(),
                    buckets.stream().mapToLong(BucketUsage::deleteMarkers).sum(),
                    buckets.stream().mapToLong(BucketUsage::uploads).sum(),
                    buckets.stream().mapToLong(BucketUsage::bytes).sum(),
                    buckets.stream().mapToLong(BucketUsage::keptVersions).sum(),
                    buckets.stream().mapToLong(BucketUsage::keptBytes).sum());
        }

        BucketUsage asBucket(String name) {
            return new BucketUsage(
                    name,
                    ownerId,
                    owner,
                    "",
                    objects,
                    versions,
                    deleteMarkers,
                    uploads,
                    bytes,
                    keptVersions,
                    keptBytes,
                    false,
                    null,
                    null);
        }
    }

    static void printByBucket(Invocation admin, JsonNode items, Order order) {
        List<Listed> sorted = order.sort(
                items.valueStream()
                        .map(item -> new Listed(Answers.read(BucketUsage.class, item), item))
                        .toList(),
                listed -> listed.usage.bytes(),
                listed -> listed.usage.objects());
        if (admin.printsJson()) {
            printJson(admin, sorted.stream().map(Listed::json).toList());
        } else {
            List<BucketUsage> buckets = sorted.stream().map(Listed::usage).toList();
            printTable(admin, BUCKET_COLUMNS, buckets, Sum.of("", "", buckets).asBucket(TOTAL));
        }
    }

    /** Prints one row for each account that owns buckets. */
    static void printByAccount(Invocation admin, JsonNode items, Order order) {
        List<BucketUsage> buckets = Answers.readAll(BucketUsage.class, items);
        Map<String, List<BucketUsage>> byOwner = buckets.stream()
                .collect(Collectors.groupingBy(
                        bucket -> bucket.owner() + ' ' + bucket.ownerId(), TreeMap::new, Collectors.toList()));
        List<Sum> accounts = order.sort(
                byOwner.values().stream()
                        .map(owned -> Sum.of(
                                owned.getFirst().owner(), owned.getFirst().ownerId(), owned))
                        .toList(),
                Sum::bytes,
                Sum::objects);
        if (admin.printsJson()) {
            printJson(admin, accounts);
        } else {
            printTable(admin, ACCOUNT_COLUMNS, accounts, Sum.of(accounts.isEmpty() ? "" : TOTAL, "", buckets));
        }
    }

    private static void printJson(Invocation admin, List<?> rows) {
        admin.print(JsonMapper.shared().writeValueAsString(rows));
    }

    private static <T extends Record> void printTable(Invocation admin, Columns<T> columns, List<T> rows, T total) {
        admin.write(
                columns.format(Stream.concat(rows.stream(), Stream.of(total)).toList()));
    }
}
