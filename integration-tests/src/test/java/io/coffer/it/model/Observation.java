package io.coffer.it.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Everything that the sites list and return for some buckets of the model, at a moment when no client runs. */
record Observation(Map<Bucket, Map<String, List<Seen>>> buckets) {
    static Observation of(List<Bucket> buckets, boolean expectsLosses) {
        Map<Bucket, Map<String, List<Seen>>> all = new LinkedHashMap<>();
        try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            Map<Bucket, CompletableFuture<Map<String, List<Seen>>>> reads = new LinkedHashMap<>();
            buckets.forEach(bucket -> reads.put(
                    bucket,
                    CompletableFuture.supplyAsync(
                            () -> Seen.readAll(bucket.site, bucket.name, expectsLosses), readers)));
            reads.forEach((bucket, read) -> all.put(bucket, read.join()));
        }
        return new Observation(all);
    }

    /** The observed keys of the model. */
    List<Key> keys() {
        return buckets.keySet().stream().flatMap(bucket -> bucket.keys.stream()).toList();
    }

    List<Seen> of(Key key) {
        return byKey(key.bucket).getOrDefault(key.name, List.of());
    }

    Map<String, List<Seen>> byKey(Bucket bucket) {
        return Objects.requireNonNull(buckets.get(bucket));
    }

    Stream<Seen> in(Bucket bucket) {
        return byKey(bucket).values().stream().flatMap(List::stream);
    }

    long bytesIn(Bucket bucket) {
        return in(bucket).mapToLong(seen -> seen.listed().size()).sum();
    }
}
