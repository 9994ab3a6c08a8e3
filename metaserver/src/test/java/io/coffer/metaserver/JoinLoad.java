package io.coffer.metaserver;

import static io.coffer.metaserver.Servers.GROUP;

import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand.PutObject;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * How long a metaserver that lost its disk takes to be a full member of a large group again, while clients write. Three metaservers in
 * processes of their own, on one disk; the third loses its directory, and is killed once more in the middle of the transfer. A program, not a
 * test: {@code JoinLoad DIRECTORY [megabytes=2048] [commandsPerSecond=3000]}. The servers' logs, beside their directories, say what was sent.
 */
final class JoinLoad {
    private static final Duration START = Duration.ofMinutes(10);
    private static final int BODY_BYTES = 64 << 10;
    private static final int FILLING = 16;
    private static final int IN_FLIGHT = 512;
    private static final int KEYS = 50_000;
    private static final long BASELINE_MILLIS = 30_000;
    private static final long REPORT_MILLIS = 10_000;
    private static final long LOOK_MILLIS = 200;

    private final Path directory;
    private final MetadataClient client;
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final long began = System.nanoTime();
    private long reportedAt = System.nanoTime();
    private long reported;

    private JoinLoad(Path directory, MetadataClient client) {
        this.directory = directory;
        this.client = client;
    }

    public static void main(String[] args) throws Exception {
        System.setProperty(MetaCluster.USUAL_CHECKPOINTS, "true");
        Path directory = Files.createDirectories(Path.of(args[0]));
        int megabytes = args.length > 1 ? Integer.parseInt(args[1]) : 2048;
        int perSecond = args.length > 2 ? Integer.parseInt(args[2]) : 3000;
        try (MetaProcesses servers = new MetaProcesses(directory, 3, 1)) {
            for (int i = 0; i < 3; i++) {
                servers.start(i);
            }
            try (RemoteMetadataClient client = servers.client()) {
                servers.awaitGroups(client, START);
                new JoinLoad(directory, client).run(servers, client, megabytes, perSecond);
            }
        }
        System.exit(0);
    }

    private void run(MetaProcesses servers, RemoteMetadataClient watching, int megabytes, int perSecond)
            throws Exception {
        MetaCluster.execute(client, GROUP, Servers.openPartitionCommand());
        fill(megabytes);
        say("the state is made");
        Thread load = Thread.ofPlatform().daemon().start(() -> load(perSecond));
        await(() -> done.get() > 0);
        reported = done.get();
        reportedAt = System.nanoTime();
        Thread.sleep(BASELINE_MILLIS);
        report("with three members");

        NodeId leader = watching.watch().current().groups().get(GROUP).members().getFirst();
        int lost = MetaProcesses.number(leader) == 2 ? 1 : 2;
        Path home = directory.resolve("meta-" + lost);
        long state = bytes(home);
        servers.kill(lost);
        delete(home);
        await(() -> isBehind(watching, lost));
        report("with two members");
        long start = System.nanoTime();
        servers.start(lost);
        say("server " + lost + " starts with nothing; it had " + state / 1_000_000 + " MB");
        await(() -> bytes(home) > state / 3);
        servers.kill(lost);
        say("it is killed with " + bytes(home) / 1_000_000 + " MB received, and started again");
        servers.start(lost);
        await(() -> !isBehind(watching, lost));
        report("until it was a full member");
        System.out.printf("it took %.0f s%n", (System.nanoTime() - start) / 1e9);
        Thread.sleep(BASELINE_MILLIS);
        report("afterwards");
        load.interrupt();
    }

    private static boolean isBehind(RemoteMetadataClient watching, int number) {
        MetadataGroup group = watching.watch().current().groups().get(GROUP);
        return group.behind().stream().anyMatch(node -> MetaProcesses.number(node) == number);
    }

    /** Objects whose bytes are in the rows, and can't be compressed. */
    private void fill(int megabytes) throws InterruptedException {
        Semaphore free = new Semaphore(FILLING);
        Random random = new Random(1);
        for (int i = 0; i < ((long) megabytes << 20) / BODY_BYTES; i++) {
            byte[] body = new byte[BODY_BYTES];
            random.nextBytes(body);
            PutObject put = new PutObject(
                    Servers.REF,
                    "body-" + i,
                    new AccountId("000000000001"),
                    "0123456789abcdef0123456789abcdef",
                    BODY_BYTES,
                    null,
                    new ObjectAttributes(Map.of(), Map.of()),
                    new Payload.Inline(ByteBuffer.wrap(body)),
                    WriteCondition.NONE,
                    Versioning.UNVERSIONED);
            free.acquire();
            Thread.startVirtualThread(() -> {
                try {
                    MetaCluster.execute(client, GROUP, put);
                } catch (Exception e) {
                    failed.incrementAndGet();
                } finally {
                    free.release();
                }
            });
        }
        free.acquire(FILLING);
        if (failed.get() > 0) {
            throw new IllegalStateException(failed + " puts failed");
        }
    }

    /** Small puts, as many a second as asked if the group takes them. */
    private void load(int perSecond) {
        Semaphore free = new Semaphore(IN_FLIGHT);
        long start = System.nanoTime();
        try {
            for (long n = 0; ; n++) {
                long early = start + n * 1_000_000_000L / perSecond - System.nanoTime();
                if (early > 0) {
                    Thread.sleep(early / 1_000_000, (int) (early % 1_000_000));
                }
                free.acquire();
                PutObject put = Servers.put("key-" + n % KEYS, "etag", WriteCondition.NONE);
                client.submit(GROUP, Servers.request(), put).whenComplete((reply, failure) -> {
                    free.release();
                    (failure == null ? done : failed).incrementAndGet();
                });
            }
        } catch (InterruptedException e) {
            // The end.
        }
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(LOOK_MILLIS);
            if (reported > 0 && System.nanoTime() - reportedAt > REPORT_MILLIS * 1_000_000) {
                report("");
            }
        }
    }

    private void report(String when) {
        long now = System.nanoTime();
        long count = done.get();
        say("%.0f commands/s, %d failed so far %s"
                .formatted((count - reported) / ((now - reportedAt) / 1e9), failed.get(), when));
        reported = count;
        reportedAt = now;
    }

    private void say(String what) {
        System.out.printf("%6.1f s  %s%n", (System.nanoTime() - began) / 1e9, what);
    }

    /** The size of all files; a file with several hard links counts once. */
    private static long bytes(Path root) {
        Set<Object> counted = new HashSet<>();
        try (Stream<Path> files = Files.walk(root)) {
            return files.mapToLong(path -> {
                        try {
                            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
                            return file.isRegularFile() && counted.add(file.fileKey()) ? file.size() : 0;
                        } catch (IOException e) {
                            return 0;
                        }
                    })
                    .sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    private static void delete(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
