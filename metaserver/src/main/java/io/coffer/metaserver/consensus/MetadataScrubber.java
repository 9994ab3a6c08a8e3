package io.coffer.metaserver.consensus;

import com.google.common.collect.Comparators;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads all metadata of a server, and their copies in other directories, soon after the start and then once in each period. Thread-safe. */
public final class MetadataScrubber implements Measured {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataScrubber.class);

    private static final long BYTES_PER_SECOND = 32L << 20;
    private static final Duration FIRST_PASS = Duration.ofSeconds(10);

    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

    /** The longest pause after a pass that was incomplete or found damage. */
    private static final Duration RETRY = Duration.ofMinutes(10);

    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);

    private final MetricSet metrics = new MetricSet();
    private final RaftNode raft;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final LongAdder bytes = metrics.counter(
            "coffer.metadata.scrubbed.bytes", "Bytes of metadata and their copies that were read to find damage");

    /** The delay before the next pass. Used by the job's thread. */
    private Duration delay = FIRST_PASS;

    /** Whether a received checkpoint has left a group unverified in the job's present pass. That is no failure, but the next pass comes early. */
    private volatile boolean overtaken;

    public MetadataScrubber(RaftNode raft) {
        this.raft = raft;
    }

    /** The periodic passes. Closing the job ends a pass at its next read, and does not wait for a disk that hangs. */
    public Scheduler.Running start(Scheduler scheduler, Duration period) {
        Scheduler.Running job = scheduler.start(Job.every(JobKind.METADATA_SCRUB, () -> delay, () -> pass(period))
                .firstAfter(Comparators.min(period, FIRST_PASS))
                .uninterrupted()
                .abandonedAfter(CLOSE_PATIENCE));
        return () -> {
            closing.countDown();
            job.close();
        };
    }

    private void pass(Duration period) throws InterruptedIOException, InterruptedException, JobException {
        long began = System.nanoTime();
        boolean intact = false;
        overtaken = false;
        try {
            intact = scrub(this::throttle);
        } finally {
            Duration left = (intact && !overtaken ? period : Comparators.min(period, RETRY))
                    .minusNanos(System.nanoTime() - began);
            delay = left.compareTo(SHORTEST_PAUSE) < 0 ? SHORTEST_PAUSE : left;
        }
        if (!intact) {
            throw new JobException("the metadata are damaged, or could not all be read");
        }
    }

    /** Reads the metadata in use without a pause, up to so many bytes of each group. */
    public void scrubInUse(long bytesOfEach) throws InterruptedIOException {
        for (ConsensusGroup group : raft.groups()) {
            scrub(group, ScrubPace.atMost(bytesOfEach));
        }
    }

    /** Reads the copies in other directories without a pause. Returns false if one of them hangs on reads. */
    public boolean scrubCopies() throws InterruptedException {
        for (ConsensusGroup group : raft.groups()) {
            if (!group.scrubCopies(ScrubPace.UNLIMITED)) {
                return false;
            }
        }
        return true;
    }

    /** Makes one pass. Returns whether it was complete, and the metadata in use were intact. */
    public boolean scrub(ScrubPace pace) throws InterruptedIOException, InterruptedException {
        boolean intact = true;
        for (ConsensusGroup group : raft.groups()) {
            intact &= group.scrubCopies(counted(pace));
            intact &= scrub(group, pace);
        }
        return intact;
    }

    private boolean scrub(ConsensusGroup group, ScrubPace pace) throws InterruptedIOException {
        try {
            if (!group.scrub(counted(pace))) {
                overtaken = true;
            }
            return group.damage().isEmpty();
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            LOG.warn("group {} could not be verified: {}", group.id().value(), e.getMessage());
            return false;
        }
    }

    private ScrubPace counted(ScrubPace pace) {
        return size -> {
            boolean admitted = pace.admits(size);
            bytes.add(admitted ? size : 0);
            return admitted;
        };
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    private boolean throttle(long size) throws InterruptedIOException {
        pause(Duration.ofSeconds(size).dividedBy(BYTES_PER_SECOND));
        return true;
    }

    private void pause(Duration time) throws InterruptedIOException {
        try {
            if (!closing.await(TimeUnit.NANOSECONDS.convert(time), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new InterruptedIOException("the server closes");
    }
}
