package io.coffer.it.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.bench.BenchCommand;
import io.coffer.it.StoreProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The rows of {@code coffer bench}. It runs in this JVM, so that it does not have to warm up for every window. */
final class BenchRows {
    private static final Pattern TRANSFER = Pattern.compile("(get|put)-([1-9]\\d{0,3})([km])-([1-9]\\d{0,2})");
    private static final Pattern DELETE = Pattern.compile("delete-([1-9]\\d{0,2})");

    /** More keys than a window can write, so that no PUT replaces an object. */
    private static final int FRESH_KEYS = 4_000_000;

    /** The objects of a GET row have this size together, at most. */
    private static final long READ_BYTES = 256L << 20;

    private static final int PAGE_KEYS = 1000;

    private BenchRows() {}

    /** @param windows how often a row of GETs or PUTs is measured */
    static Row named(String name, int windows) {
        Matcher delete = DELETE.matcher(name);
        if (delete.matches()) {
            return turn -> delete(turn, Integer.parseInt(delete.group(1)));
        }
        if (name.equals("list")) {
            return BenchRows::list;
        }
        Transfer transfer = Transfer.of(name);
        return turn -> {
            for (int i = 0; i < windows; i++) {
                transfer.measure(turn, "", turn.window);
            }
        };
    }

    static Row inNewStore(String name) {
        Transfer transfer = Transfer.of(name);
        return turn -> transfer.measure(turn, " in a new store", turn.window);
    }

    static Row warmUp(Duration length) {
        return turn -> {
            turn.begin("Warm-up");
            String bucket = turn.freshBucket();
            String part = " --duration %dms".formatted(length.toMillis() / 6);
            long written = bench(turn, bucket, "put --size 4KiB --prefix d/ --objects %d" + part, FRESH_KEYS)
                    .path("operations")
                    .asLong();
            bench(turn, bucket, "delete --no-prepare --prefix d/ --objects %d --concurrency 1" + part, written);
            bench(turn, bucket, "mixed --size 1MiB --prefix m/ --objects 8 --concurrency 8" + part);
            bench(turn, bucket, "mixed --size 12MiB --prefix l/ --objects 8 --concurrency 3" + part);
            bench(turn, bucket, "mixed --size 4KiB --objects 200 --concurrency 16" + part);
            bench(turn, bucket, "mixed --size 4KiB --objects 200 --concurrency 1" + part);
        };
    }

    private record Transfer(boolean writes, String size, long bytes, int connections) {
        static Transfer of(String name) {
            Matcher row = TRANSFER.matcher(name);
            if (!row.matches()) {
                throw new IllegalArgumentException(
                        "there is no row called " + name + "; docs/internals/compare.md lists them");
            }
            boolean kibibytes = row.group(3).equals("k");
            return new Transfer(
                    row.group(1).equals("put"),
                    row.group(2) + (kibibytes ? " KiB" : " MiB"),
                    Long.parseLong(row.group(2)) << (kibibytes ? 10 : 20),
                    Integer.parseInt(row.group(4)));
        }

        /** Checking every byte would take the cores from the servers, so the window checks lengths, and a sample follows. */
        void measure(Turn turn, String remark, Duration window) throws Exception {
            turn.begin("%s %s x%d%s, requests".formatted(writes ? "PUT" : "GET", size, connections, remark));
            String bucket = turn.freshBucket();
            int objects = writes ? FRESH_KEYS : turn.scaled(Math.clamp(READ_BYTES / bytes, 1, 1000));
            fill(turn, bucket, bytes, writes ? 0 : objects);
            Timed timed = timed(
                    turn,
                    bucket,
                    window,
                    "%s --size %d --objects %d --concurrency %d"
                            .formatted(writes ? "put" : "get", bytes, objects, connections));
            bench(
                    turn,
                    bucket,
                    "get --no-prepare --verify --size %d --objects %d --concurrency 2 --operations 8 --duration 1h",
                    bytes,
                    writes ? Math.min(objects, timed.requests) : objects);
            turn.record(timed.cost, timed.requests);
        }
    }

    private static void list(Turn turn) throws Exception {
        int pages = turn.scaled(10);
        turn.begin("LIST of 1,000 among %,d keys x1, pages".formatted(pages * PAGE_KEYS));
        String bucket = turn.freshBucket();
        fill(turn, bucket, 100, pages * PAGE_KEYS);
        Timed timed = timed(turn, bucket, turn.window, "list --concurrency 1");
        assertThat(count(turn, bucket)).as("listed keys").isEqualTo(pages * PAGE_KEYS);
        turn.record(timed.cost, timed.requests);
    }

    /** The window ends early if no object is left. */
    private static void delete(Turn turn, int connections) throws Exception {
        int objects = turn.scaled(20_000);
        turn.begin("DELETE x%d of up to %,d objects, requests".formatted(connections, objects));
        String bucket = turn.freshBucket();
        fill(turn, bucket, 100, objects);
        Timed timed = timed(
                turn, bucket, turn.window, "delete --objects %d --concurrency %d".formatted(objects, connections));
        assertThat(count(turn, bucket)).as("remaining keys").isEqualTo(objects - timed.requests);
        turn.record(timed.cost, timed.requests);
    }

    private static long count(Turn turn, String bucket) throws Exception {
        try (S3Client s3 = turn.client(1)) {
            return s3.listObjectsV2Paginator(list -> list.bucket(bucket)).contents().stream()
                    .count();
        }
    }

    /** Creates the bucket with some objects. */
    private static void fill(Turn turn, String bucket, long bytes, int objects) throws Exception {
        try (S3Client s3 = turn.client(1)) {
            s3.createBucket(create -> create.bucket(bucket));
        }
        if (objects > 0) {
            bench(turn, bucket, "put --size %d --objects %2$d --operations %2$d --duration 1h", bytes, objects);
        }
    }

    private record Timed(Turn.Cost cost, long requests) {}

    private static Timed timed(Turn turn, String bucket, Duration window, String workload) throws Exception {
        AtomicReference<JsonNode> result = new AtomicReference<>();
        Turn.Cost cost = turn.time(
                () -> result.set(bench(turn, bucket, workload + " --no-prepare --duration %ds", window.toSeconds())));
        return new Timed(
                new Turn.Cost(result.get().path("seconds").asDouble(), cost.processorSeconds()),
                result.get().path("operations").asLong());
    }

    /** Throws if any request fails. */
    private static JsonNode bench(Turn turn, String bucket, String format, Object... values) throws Exception {
        String arguments = format.formatted(values)
                + " --json --insecure --warmup 0s --endpoint %s --bucket %s --access-key %s --secret-key %s"
                        .formatted(turn.endpoint(1), bucket, StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        BenchCommand command = new BenchCommand();
        new CommandLine(command).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(arguments.split(" "));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, false, StandardCharsets.UTF_8));
        int code;
        try {
            code = command.call();
        } finally {
            System.setOut(out);
        }
        JsonNode result = JsonMapper.shared().readTree(printed.toByteArray());
        if (code != 0 || result.path("failures").asLong() > 0) {
            throw new IOException(result.path("operations") + " requests succeeded; errors: " + result.path("errors"));
        }
        return result;
    }
}
