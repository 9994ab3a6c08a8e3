package io.coffer.it.compare;

import static io.coffer.it.compare.Input.Kind.DATA;
import static io.coffer.it.compare.Input.Kind.KEYS;
import static io.coffer.it.compare.Workload.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.client.AdminClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The features whose work goes on in the background. Each is timed until that work is done. */
final class BackgroundRows {
    static final List<Feature> ALL = List.of(
            new Feature("search-index", "Building a search index", KEYS, S3Rows.LIST, BackgroundRows::buildIndex),
            new Feature("search", "Search for a tenth by a tag", KEYS, S3Rows.LIST, BackgroundRows::search),
            new Feature("rollback", "Rollback of overwrites", DATA, S3Rows.WRITE, BackgroundRows::rollBack),
            new Feature("replication", "PUT x16 until replicated", DATA, S3Rows.WRITE, BackgroundRows::replicate),
            new Feature("tier-move", "PUT x16 until in a tier", DATA, S3Rows.WRITE, BackgroundRows::moveToTier),
            new Feature("tier-get", "GET from a tier x16", DATA, S3Rows.READ, BackgroundRows::readFromTier),
            new Feature(
                    "repair",
                    "Start of a node until it has the missed objects",
                    DATA,
                    S3Rows.WRITE,
                    false,
                    BackgroundRows::repair));

    private static final int TAG_VALUES = 10;

    private BackgroundRows() {}

    private static String taggedBucket(Workload load) throws Exception {
        return load.once("tagged bucket", () -> {
            String bucket = load.newBucket();
            load.each(number -> load.put(bucket, number, put -> put.tagging("lot=" + number % TAG_VALUES)));
            return bucket;
        });
    }

    private static Turn.Cost buildIndex(Workload load) throws Exception {
        AdminClient admin = CofferOperator.of(load.turn).admin();
        String bucket = taggedBucket(load);
        Turn.Cost cost = load.turn.time(() -> index(load, admin, bucket));
        find(load, admin, bucket);
        return cost;
    }

    private static void index(Workload load, AdminClient admin, String bucket) throws Exception {
        admin.submit("POST", "buckets", bucket, "search-index", "rebuild");
        load.turn.await(
                "the index is ready",
                () -> admin.get("buckets", bucket, "search-index")
                        .path("state")
                        .asString()
                        .equalsIgnoreCase("ready"));
    }

    private static Turn.Cost search(Workload load) throws Exception {
        AdminClient admin = CofferOperator.of(load.turn).admin();
        String bucket = load.once("indexed bucket", () -> {
            index(load, admin, taggedBucket(load));
            return taggedBucket(load);
        });
        return load.turn.timeRepeated(() -> find(load, admin, bucket));
    }

    private static void find(Workload load, AdminClient admin, String bucket) throws Exception {
        List<String> found = admin.list(Map.of("tag", "lot=0", "limit", "1000"), "buckets", bucket, "search")
                .valueStream()
                .map(object -> object.path("key").asString())
                .toList();
        assertThat(found.size()).as("found keys").isEqualTo(Math.ceilDiv(load.input.count(), TAG_VALUES));
        assertThat(found).allMatch(key -> key.endsWith("0"));
    }

    private static Turn.Cost rollBack(Workload load) throws Exception {
        CofferOperator operator = CofferOperator.of(load.turn);
        String bucket = load.newBucket();
        operator.command("bucket window %s 1d", bucket);
        load.write(bucket);
        Instant moment = Instant.now();
        // A rollback reaches only moments that every metadata group has left behind.
        load.turn.await(
                "the window has the moment",
                () -> Instant.parse(operator.admin()
                                .get("buckets", bucket, "window")
                                .path("latest")
                                .asString())
                        .isAfter(moment));
        load.each(number -> load.s3.putObject(put -> put.bucket(bucket).key(key(number)), RequestBody.empty()));
        Turn.Cost cost = load.turn.time(() -> {
            operator.admin().send("POST", Map.of("to", moment.toString()), "buckets", bucket, "rollback");
            load.turn.await(
                    "the rollback has ended",
                    () -> !operator.admin()
                            .get("buckets", bucket, "rollback")
                            .path("state")
                            .asString()
                            .equalsIgnoreCase("running"));
        });
        load.check(bucket);
        return cost;
    }

    /** A second store of the same product on one node, which starts at its first use in a turn. */
    private static S3Client remote(Turn turn) throws Exception {
        Operator operator = turn.operator();
        return turn.once("remote", S3Client.class, () -> {
            turn.product.startRemote(turn);
            S3Client remote = turn.client(turn.remoteEndpoint(), Workload.CONNECTIONS);
            turn.await(
                    "the remote answers", () -> remote.listBuckets().buckets().isEmpty());
            remote.createBucket(create -> create.bucket(Operator.TIER_BUCKET));
            operator.addRemote();
            return remote;
        });
    }

    private static Turn.Cost replicate(Workload load) throws Exception {
        S3Client remote = remote(load.turn);
        String bucket = load.newVersionedBucket();
        remote.createBucket(create -> create.bucket(bucket));
        Workload.enableVersioning(remote, bucket);
        load.turn.operator().replicate(bucket);
        String last = key(load.input.count() - 1);
        Turn.Cost cost = load.turn.time(() -> {
            load.write(bucket);
            // Listing everything at each poll would take the cores from the stores.
            load.turn.await(
                    "the remote has all objects",
                    () -> !list(remote, bucket, last).isEmpty()
                            && list(remote, bucket, "").size() == load.input.count());
        });
        load.check(remote, bucket, "");
        return cost;
    }

    static List<S3Object> list(S3Client store, String bucket, String prefix) {
        return store.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix)).contents().stream()
                .toList();
    }

    private static Turn.Cost moveToTier(Workload load) throws Exception {
        S3Client remote = remote(load.turn);
        long before = bytesInTier(remote);
        String bucket = load.newBucket();
        Turn.Cost cost = load.turn.time(() -> load.turn.operator().writeToTier(load, bucket));
        assertThat(bytesInTier(remote) - before)
                .as("new bytes in the tier")
                .isGreaterThanOrEqualTo(load.input.count() * load.input.bytes());
        load.check(bucket);
        return cost;
    }

    private static long bytesInTier(S3Client remote) {
        return list(remote, Operator.TIER_BUCKET, "").stream()
                .mapToLong(S3Object::size)
                .sum();
    }

    private static Turn.Cost readFromTier(Workload load) throws Exception {
        S3Client _ = remote(load.turn);
        String bucket = load.once("bucket in the tier", () -> {
            String tiered = load.newBucket();
            load.turn.operator().writeToTier(load, tiered);
            return tiered;
        });
        return load.turn.timeRepeated(() -> load.check(bucket));
    }

    private static Turn.Cost repair(Workload load) throws Exception {
        Turn turn = load.turn;
        int host = turn.testbed.hosts().getLast();
        if (host == 1) {
            throw new Unavailable("a single node with one directory has no redundancy");
        }
        Operator operator = turn.operator();
        String bucket = load.newBucket();
        turn.stop(List.of(host));
        try {
            load.write(bucket);
        } finally {
            turn.startAgain(List.of(host));
        }
        Turn.Cost cost = turn.time(() -> operator.awaitRepair(load, bucket, host));
        operator.checkRepair(load, bucket, host);
        load.check(bucket);
        return cost;
    }
}
