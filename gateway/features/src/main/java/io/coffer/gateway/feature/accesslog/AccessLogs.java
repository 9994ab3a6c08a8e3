package io.coffer.gateway.feature.accesslog;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.concurrent.Activity;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.log.AccessLog;
import io.coffer.gateway.access.log.LoggedRequest;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.xml.BucketLoggingStatus;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.object.ObjectService;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The access logs of one gateway. Requests add lines to the stream of their bucket. With every tick the new lines are sent to the cluster, and
 * those that have not arrived since the tick before are written to the gateway's disk. So a line is in memory only for two ticks at most.
 * Thread-safe.
 */
public final class AccessLogs implements AccessLog, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(AccessLogs.class);

    /** Two of these are less than the second that a killed gateway may lose. */
    private static final Duration TICK = Duration.ofMillis(400);

    /** How long a gateway that stops waits for targets before it leaves its lines on the disk. */
    private static final Duration LAST_CHANCE = Duration.ofSeconds(5);

    private static final Duration LAST_TICKS = Duration.ofMillis(20);
    private static final String DIRECTORY = "access-logs";

    /** Streams that write at the same time. */
    private static final int AT_A_TIME = 64;

    private final Dependencies dependencies;
    private final LogLedger ledger;
    private final LogUploads uploads;
    private final LogConfigurations configurations;
    private final ConcurrentHashMap<LogRoute, LogStream> streams = new ConcurrentHashMap<>();
    private final Activity lines = new Activity(Ticker.SYSTEM);
    private volatile @Nullable Spool spool;

    /**
     * The dependencies of access logs.
     *
     * @param random a source for the calling thread
     */
    public record Dependencies(
            MetadataService metadata,
            BucketDocuments documents,
            BucketService buckets,
            ResourceFacts facts,
            AccessCheck access,
            WorkRights rights,
            AccessLists lists,
            ObjectService objects,
            ObjectEncryption encryption,
            Sealer sealer,
            SwitchSource profiles,
            InstantSource clock,
            Supplier<RandomGenerator> random) {}

    public AccessLogs(Dependencies dependencies) {
        this(dependencies, LogLedger.Room.DEFAULT);
    }

    AccessLogs(Dependencies dependencies, LogLedger.Room room) {
        this.dependencies = dependencies;
        this.ledger = new LogLedger(room);
        LogTargets targets = new LogTargets(dependencies);
        this.uploads = new LogUploads(
                dependencies.objects(),
                dependencies.encryption(),
                targets,
                dependencies.metadata().idClock(),
                dependencies.random());
        this.configurations = new LogConfigurations(dependencies.metadata(), dependencies.buckets(), targets, uploads);
    }

    public LogConfigurations configurations() {
        return configurations;
    }

    @Override
    public MetricSet metrics() {
        return ledger.metrics();
    }

    /** Records nothing before {@link #start}. */
    @Override
    public void record(Bucket bucket, Supplier<LoggedRequest> request) {
        Spool files = spool;
        if (!AccessLog.isOn(bucket) || files == null) {
            return;
        }
        try {
            Switches switches = switchesOf(bucket);
            BucketLoggingStatus.Stored logging = configurations.find(bucket);
            if (logging == null || !switches.get(Switch.LOGGING)) {
                return;
            }
            LoggedRequest logged = request.get();
            byte[] line = LogLine.of(logging.sourceOwner(), bucket.name(), logged);
            // Inside compute, so that a stream that is being removed for being idle gets no line.
            streams.compute(LogRoute.of(bucket, logging), (route, known) -> {
                LogStream stream = known == null ? newStream(route, files) : known;
                stream.deliverEvery(Duration.ofSeconds(switches.get(Switch.LOGGING_INTERVAL)));
                stream.backlog.add(
                        line, TimeUnit.MILLISECONDS.toDays(logged.origin().arrivedMillis()));
                return stream;
            });
            lines.note();
        } catch (RequestException e) {
            ledger.countDropped(LogLedger.Loss.UNREADABLE, 1);
        } catch (RuntimeException e) {
            ledger.countDropped(LogLedger.Loss.UNREADABLE, 1);
            LOG.error("cannot write the access log record of a request to {}", bucket.name(), e);
        }
    }

    /** A download may end while the metadata cannot be asked. Its line is kept all the same. */
    private Switches switchesOf(Bucket bucket) {
        try {
            return dependencies.profiles().ofBucket(bucket);
        } catch (RequestException e) {
            return dependencies.profiles().lastOfCluster();
        }
    }

    private LogStream newStream(LogRoute route, Spool files) {
        return new LogStream(route, files, uploads, ledger, dependencies.clock());
    }

    /**
     * Begins to record and to deliver. Close the result after the last request was answered.
     *
     * @param home where the directory for lines that have to wait is made
     */
    public AutoCloseable start(Scheduler scheduler, FileSystem home, WorkAssignment.Source share) {
        open(home);
        // Platform threads, because they read and delete files of the spool, whose disk may hang.
        ExecutorService shippers = Executors.newFixedThreadPool(AT_A_TIME, new NamedThreads("access-log"));
        Scheduler.Running jobs = scheduler.start(
                Job.every(JobKind.ACCESS_LOG_DELIVERY, TICK, () -> tick(shippers, false))
                        .watching(lines)
                        .awakeWhile(() -> !streams.isEmpty())
                        .stopping(this::stopped),
                sweeper().job(share));
        return () -> {
            try {
                jobs.close();
                long end = System.nanoTime() + LAST_CHANCE.toNanos();
                while (streams.values().stream()
                                .anyMatch(stream -> stream.stop().isEmpty())
                        && end - System.nanoTime() > 0) {
                    tick(shippers, true);
                    Thread.sleep(LAST_TICKS);
                }
            } finally {
                shippers.shutdownNow();
                leave();
            }
        };
    }

    /** Takes over the lines that an earlier run has left on the disk. */
    void open(FileSystem home) {
        Spool files = new Spool(
                home,
                DIRECTORY,
                dependencies.sealer(),
                () -> dependencies.metadata().isKnownToHaveReached(KnownVersions.RELEASE_0_6),
                dependencies.clock().millis());
        try {
            for (String file : files.files()) {
                adopt(files, file);
            }
        } catch (IOException e) {
            LOG.warn("cannot list the access logs that are spooled on the disk: {}", e.getMessage());
        }
        spool = files;
    }

    private void adopt(Spool files, String file) {
        try {
            Spool.Content content = files.read(file);
            streams.computeIfAbsent(content.route(), route -> newStream(route, files))
                    .backlog
                    .adopt(file, content);
        } catch (Spool.DamagedException e) {
            LOG.warn("the lines of an access log in {} are dropped: {}", file, e.getMessage());
            ledger.countDropped(LogLedger.Loss.UNREADABLE, 1);
            files.delete(file);
        } catch (IOException e) {
            LOG.warn("the lines of an access log in {} wait for the next start: {}", file, e.getMessage());
        }
    }

    /** Describes the logs whose lines wait for a right. */
    String stopped() {
        TreeMap<String, String> reasons = new TreeMap<>();
        for (LogStream stream : streams.values()) {
            String stop = stream.stop();
            if (!stop.isEmpty()) {
                reasons.put(stream.route.source(), stop);
            }
        }
        return WorkStop.summary(reasons);
    }

    LogSweeper sweeper() {
        return new LogSweeper(dependencies.buckets(), configurations, ledger, dependencies.clock());
    }

    /** @param last whether the gateway stops, so that objects are completed before they are due */
    void tick(Executor shippers, boolean last) {
        for (LogStream stream : streams.values()) {
            boolean behind = stream.backlog.isBehind();
            stream.backlog.cut();
            if (behind) {
                stream.backlog.spill();
            }
            if (stream.claim(last)) {
                shippers.execute(() -> stream.ship(last));
            }
            streams.computeIfPresent(stream.route, (_, same) -> same.isIdle() ? null : same);
        }
    }

    /** Writes what is still in memory to the disk, for the next run. */
    void leave() {
        for (LogStream stream : streams.values()) {
            stream.backlog.cut();
            int lost = stream.backlog.spill();
            if (lost > 0) {
                LOG.warn(
                        "{} lines of the access log of {} are lost: they could be written neither to the target"
                                + " nor to the disk",
                        lost,
                        stream.route.source());
            }
        }
    }
}
