package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.metadata.SplitRoutes.BucketPartitions;
import io.coffer.gateway.api.admin.metadata.SplitRoutes.ListedPartition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** The partitions of one bucket, for one command. */
final class BucketCuts {
    private static final Duration POLL = Duration.ofMillis(500);

    private static final Columns<ListedPartition> PARTITIONS = Columns.of(ListedPartition.class)
            .add("start key", ListedPartition::startKey)
            .add("end key", ListedPartition::endKey)
            .add("group id", ListedPartition::groupId)
            .add("rows", ListedPartition::rows)
            .bytes("bytes", ListedPartition::bytes)
            .add("requests per second", ListedPartition::requestsPerSecond)
            .optional("renames", ListedPartition::renames)
            .optional("next cut", ListedPartition::nextCut)
            .optional("obstacle", ListedPartition::obstacle);

    private final Invocation admin;
    private final AdminClient client;
    private final String bucket;
    private boolean hasWarned;

    BucketCuts(Invocation admin, AdminClient client, String bucket) {
        this.admin = admin;
        this.client = client;
        this.bucket = bucket;
    }

    void print() throws AdminFailure {
        JsonNode answer = client.get("buckets", bucket, "partitions");
        admin.print(answer, Answers.read(BucketPartitions.class, answer).partitions(), PARTITIONS);
    }

    /** Returns once a partition begins at the key. It orders the cut again until a group accepts it, because a group prepares one cut at a time. */
    void cutAt(String key, Duration patience) throws AdminFailure, InterruptedException {
        long start = System.nanoTime();
        String shown = key.replaceAll("\\p{Cc}", "?");
        String told = "";
        for (BucketPartitions layout = layout();
                find(layout, ListedPartition::startKey, key).isEmpty();
                layout = layout()) {
            Optional<ListedPartition> ordered =
                    layout.keptWhole() ? Optional.empty() : find(layout, ListedPartition::nextCut, key);
            Optional<String> refusal = ordered.isPresent() ? Optional.empty() : order(key);
            String cause =
                    refusal.or(() -> ordered.map(ListedPartition::obstacle)).orElse("");
            if (System.nanoTime() - start >= patience.toNanos()) {
                throw new AdminFailure(
                        "the bucket is not cut at '" + shown + "' yet" + (cause.isEmpty() ? "" : ": " + cause)
                                + (refusal.isPresent()
                                        ? ""
                                        : ". The cut stays ordered, and 'coffer admin bucket partitions' shows it"));
            }
            if (!cause.isEmpty() && !cause.equals(told) && !admin.printsJson()) {
                admin.print("The cut at '" + shown + "' waits: " + cause + ".");
                told = cause;
            }
            admin.progress("Cutting at " + shown);
            Thread.sleep(POLL);
        }
    }

    /** Returns the reason if the order has to wait. */
    private Optional<String> order(String key) throws AdminFailure {
        try {
            client.send("POST", Map.of("key", key), "buckets", bucket, "split");
            if (!hasWarned && !admin.printsJson()) {
                admin.print(
                        "The cut is ordered. Renames and compositions across it will move their bytes and will not be atomic.");
                hasWarned = true;
            }
            return Optional.empty();
        } catch (AdminFailure e) {
            if (!e.code().equals("CutUnderWay")) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private BucketPartitions layout() throws AdminFailure {
        return client.get(BucketPartitions.class, "buckets", bucket, "partitions");
    }

    private static Optional<ListedPartition> find(
            BucketPartitions layout, Function<ListedPartition, String> member, String key) {
        return layout.partitions().stream()
                .filter(partition -> member.apply(partition).equals(key))
                .findFirst();
    }
}
