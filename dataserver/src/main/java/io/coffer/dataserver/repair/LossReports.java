package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.dataserver.background.DoubtfulMembers;
import io.coffer.dataserver.chunk.Doubt;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the system group of chunks that this node's disks lose while it runs, and knows when the last loss may have happened. It is a step of
 * its own, so that no long copy delays the news. Thread-safe.
 */
final class LossReports implements RepairStep {
    private static final Logger LOG = LoggerFactory.getLogger(LossReports.class);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final RepairContext context;

    /** The start counts as a loss, because a disk may have come back as a recent image of itself. */
    private volatile long lastLossNanos;

    LossReports(RepairContext context) {
        this.context = context;
        this.lastLossNanos = context.ticker().nanos();
    }

    @Override
    public Duration step() throws InterruptedException {
        try {
            report();
        } catch (MetadataUnavailableException | RefusedException e) {
            LOG.debug("lost chunks are reported later: {}", e.getMessage());
        }
        return POLL_INTERVAL;
    }

    /** Returns when the cluster map shows every loss that is known. */
    synchronized void report() throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<Doubt> doubts = context.own().doubts();
        if (!doubts.isEmpty()) {
            lastLossNanos = context.ticker().nanos();
            DoubtfulMembers.report(context.group(), doubts);
        }
    }

    /** How long a writer may still rely on a commit from before the last loss, without asking again. No comparison may begin sooner. */
    Duration untilCommitsExpire() {
        Duration left = ChunkStore.COMMIT_LEASE.minusNanos(context.ticker().nanos() - lastLossNanos);
        return left.isNegative() ? Duration.ZERO : left;
    }
}
