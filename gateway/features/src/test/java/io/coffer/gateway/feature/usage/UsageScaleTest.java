package io.coffer.gateway.feature.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.job.Job;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.UsageFilter;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.access.meter.Meter;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.metaserver.command.CommandBatch;
import io.coffer.metaserver.command.Outcome;
import io.coffer.metaserver.command.TestBatches;
import io.coffer.metaserver.machine.GroupMachine;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.query.MapListener;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.store.StoreResources;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records and reports a month of many buckets in RocksDB on disk, without Raft or a network, and prints the cost of each step. */
@Tag(Suite.FEATURES)
final class UsageScaleTest {
    private static final int BUCKETS = Integer.getInteger("coffer.buckets", 6000);
    private static final int DAYS = 31;
    private static final UsagePeriod MONTH =
            new UsagePeriod(Instant.parse("2030-01-01T00:00:00Z"), Instant.parse("2030-02-01T00:00:00Z"));

    private long now = MONTH.from().toEpochMilli();
    private final InstantSource clock = () -> Instant.ofEpochMilli(now);
    private final Random random = new Random(1);
    private final DiskGroups groups = new DiskGroups();
    private final MetadataService metadata = new MetadataService(groups, clock, () -> random, Duration.ofMinutes(1));
    private final TrafficRecorder recorder = new TrafficRecorder(metadata, clock, 1);
    private final UsageReports reports = new UsageReports(metadata, clock);

    @TempDir
    Path directory;

    private final class DiskGroups implements MetadataClient, AutoCloseable {
        private final StoreResources resources = new StoreResources(96 << 20, 32 << 20);
        private final Map<GroupId, GroupMachine> machines = new HashMap<>();
        private long commands;

        GroupMachine of(GroupId group) {
            return machines.computeIfAbsent(
                    group,
                    _ -> GroupMachine.open(
                            group, directory + "/" + group.value(), resources, MapListener.NONE, NodeVersions.NONE));
        }

        @Override
        @SuppressWarnings("unchecked") // a command's type parameter is the type of its reply
        public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
            commands++;
            CommandBatch batch = TestBatches.of(now * 1000, 0, List.of(new CommandBatch.Envelope(request, command)));
            return switch (of(group)
                    .applyBatch(1, of(group).applied().index() + 1, batch)
                    .getFirst()) {
                case Outcome.Applied applied -> CompletableFuture.completedFuture((R) applied.reply());
                case Outcome.Refused refused -> CompletableFuture.failedFuture(refused.why());
            };
        }

        @Override
        public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
            try {
                return CompletableFuture.completedFuture(of(group).answer(query));
            } catch (RefusedException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        long systemBytes() {
            of(GroupId.SYSTEM).flush();
            return of(GroupId.SYSTEM).files().stream()
                    .mapToLong(file -> Path.of(file).toFile().length())
                    .sum();
        }

        @Override
        public void close() {
            machines.values().forEach(GroupMachine::close);
            resources.close();
        }
    }

    @Test
    void aMonthOfManyBucketsIsReportedCompletely() throws Exception {
        try (groups) {
            List<Meter> meters = new ArrayList<>();
            for (int i = 0; i < BUCKETS; i++) {
                meters.add(createBucket(i));
            }
            StorageSampler sampler = new StorageSampler(
                    metadata,
                    new BucketService(metadata, new BucketCache(metadata, clock)),
                    new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY),
                    "ec-4+2",
                    clock,
                    _ -> {});
            timed("first sample", () -> sampler.sample(() -> _ -> true));
            assertThat(sampler.metrics().series()).hasSize(3 * LargestBuckets.COUNT);
            long before = groups.systemBytes();
            timed("one active hour of each bucket on each day", () -> serveAMonth(meters));
            System.out.printf(
                    "%d bytes for each bucket and active hour%n", (groups.systemBytes() - before) / DAYS / BUCKETS);
            long commands = groups.commands;
            for (int round = 0; round < 3; round++) {
                timed("idle sample", () -> sampler.sample(() -> _ -> true));
                timed("all buckets", () -> check("", "", UsageReports.By.BUCKET, BUCKETS));
                timed("all tenants", () -> check("", "", UsageReports.By.TENANT, BUCKETS));
                timed("buckets of one tenant", () -> check("tenant-1", "", UsageReports.By.BUCKET, 1000));
                timed("one bucket by name", () -> check("", "bucket-5999", UsageReports.By.BUCKET, 1));
                timed(
                        "hours of the cluster",
                        () -> assertThat(reports.series(MONTH, UsageFilter.ALL, UsageReports.Interval.HOUR))
                                .hasSize(24 * DAYS));
                timed(
                        "counting a million requests",
                        () -> IntStream.range(0, 1_000_000).forEach(_ -> serve(meters.getFirst(), 1)));
            }
            assertThat(groups.commands).isEqualTo(commands);
        }
    }

    /** A tenant has ten accounts of a hundred buckets. */
    private Meter createBucket(int number) throws Exception {
        String tenant = "tenant-" + number / 1000;
        AccountId owner = IdCodec.account(100_000_000_000L + number / 100);
        if (number % 1000 == 0) {
            metadata.submit(new IdentityCommand.PutTenant(new Tenant(tenant, "", true, now), true));
        }
        if (number % 100 == 0) {
            metadata.submit(
                    new AccountCommand.CreateAccount(owner, owner.value(), "account-" + number, "", false, tenant));
        }
        String name = "bucket-" + number;
        Bucket bucket = metadata.submit(
                        TestValues.createBucket(name, name, owner, "us-east-1", "", BucketSettings.UNSET))
                .bucket();
        Partition partition = bucket.partitions().getFirst();
        metadata.submit(
                partition.group(),
                new PartitionCommand.OpenPartition(
                        bucket.id(), partition, bucket.settings().partition()));
        metadata.submit(
                partition.group(),
                new ObjectCommand.PutObject(
                        MetadataService.ref(bucket, partition),
                        "k",
                        owner,
                        TestGroup.ETAG,
                        1,
                        null,
                        ObjectAttributes.EMPTY,
                        new Payload.Inline(ByteBuffer.allocate(1)),
                        WriteCondition.NONE,
                        bucket.versioning()));
        return recorder.of(owner, bucket);
    }

    private void serveAMonth(List<Meter> meters) throws Exception {
        for (int day = 0; day < DAYS; day++) {
            now += Hours.MILLIS;
            meters.forEach(meter -> serve(meter, random.nextLong(1L << 32)));
            recorder.deliver();
            now += 23 * Hours.MILLIS;
        }
    }

    private static void serve(Meter meter, long bytes) {
        meter.request(RequestClass.READ);
        meter.received(bytes / 7);
        meter.sent(bytes);
    }

    private void check(String tenant, String bucket, UsageReports.By by, long buckets) throws Exception {
        long reads = 0;
        String after = "";
        do {
            Page<UsageRow> page = reports.report(
                    MONTH, new UsageFilter(UsageSubject.CLUSTER, tenant, "", bucket), by, after, Query.MAX_PAGE);
            reads += page.items().stream().mapToLong(UsageRow::reads).sum();
            after = page.next();
        } while (!after.isEmpty());
        assertThat(reads).isEqualTo(buckets * DAYS);
    }

    private static void timed(String name, Job.Pass step) throws Exception {
        long start = System.nanoTime();
        long processor = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        step.run();
        System.out.printf(
                "%s: %d ms, of which %d ms on the processor%n",
                name,
                (System.nanoTime() - start) / 1_000_000,
                (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - processor) / 1_000_000);
    }
}
