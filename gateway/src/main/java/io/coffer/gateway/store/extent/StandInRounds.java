package io.coffer.gateway.store.extent;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Exposure;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.GatewayShare;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Goes through the stand-ins of all bucket groups again and again, on a thread of its own, and has this gateway's share of them coded. The
 * gateways that are up divide the stand-ins by their ids.
 */
public final class StandInRounds implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StandInRounds.class);

    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(3);
    private static final int PAGE = 256;

    /** Enough to overlap the syncs and round trips, and few beside the requests of clients. */
    private static final int AT_A_TIME = 4;

    private final NodeId self;
    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final StandInCoder coder;
    private final Semaphore free = new Semaphore(AT_A_TIME);
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final LongAdder coded = new LongAdder();
    private volatile boolean closed;

    private StandInRounds(NodeId self, MetadataService metadata, ClusterMapCache maps, StandInCoder coder) {
        this.self = self;
        this.metadata = metadata;
        this.maps = maps;
        this.coder = coder;
    }

    public static StandInRounds start(NodeId self, MetadataService metadata, ClusterMapCache maps, StandInCoder coder) {
        StandInRounds rounds = new StandInRounds(self, metadata, maps, coder);
        rounds.workers.execute(rounds::run);
        return rounds;
    }

    private void run() {
        try {
            while (!closed) {
                Thread.sleep(BETWEEN_ROUNDS);
                attempt(this::round);
                long count = coded.sumThenReset();
                if (count > 0) {
                    LOG.info("{} extents that were kept as copies are erasure-coded now", count);
                }
            }
        } catch (InterruptedException e) {
            // It was closed.
        }
    }

    @FunctionalInterface
    private interface Job {
        void run() throws RequestException, RefusedException, InterruptedException;
    }

    private void attempt(Job job) {
        try {
            job.run();
        } catch (RequestException | RefusedException e) {
            LOG.debug("stand-ins can't be coded now: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.atLevel(closed ? Level.DEBUG : Level.ERROR).setCause(e).log("coding of stand-ins failed");
        }
    }

    private void round() throws RequestException, InterruptedException {
        ClusterMap map = maps.get();
        if (map.volumes().values().stream().noneMatch(volume -> isHealthyCode(map, volume))) {
            return;
        }
        for (GroupId group : map.bucketGroups()) {
            attempt(() -> round(group));
        }
        free.acquire(AT_A_TIME);
        free.release(AT_A_TIME);
    }

    private static boolean isHealthyCode(ClusterMap map, Volume volume) {
        return volume.scheme() instanceof ProtectionScheme.ErasureCoded
                && Exposure.of(map, volume).missing() == 0;
    }

    private void round(GroupId group) throws RequestException, RefusedException, InterruptedException {
        ExtentId after = null;
        while (true) {
            List<ExtentSlice> page =
                    metadata.query(group, new ListStandIns(after, PAGE)).extents();
            LongPredicate isMine = GatewayShare.of(maps.get(), self);
            for (ExtentSlice standIn : page) {
                if (isMine.test(standIn.extent().low())) {
                    begin(standIn);
                }
            }
            if (page.size() < PAGE) {
                return;
            }
            after = page.getLast().extent();
        }
    }

    private void begin(ExtentSlice standIn) throws InterruptedException {
        free.acquire();
        workers.execute(() -> {
            try {
                attempt(() -> coded.add(coder.code(standIn) ? 1 : 0));
            } finally {
                free.release();
            }
        });
    }

    /** Gives up what is under way. */
    @Override
    public void close() {
        closed = true;
        workers.shutdownNow();
        workers.close();
    }
}
