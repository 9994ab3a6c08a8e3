package io.coffer.dataserver.disk;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.concurrent.Threads;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs the segments of one commit group in parallel. Concurrent syncs share the file system's journal commit and the disk's cache
 * flush, so many take little longer than one. Only the {@link Committer} calls it, so at most one group waits here.
 */
final class SegmentSyncs implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentSyncs.class);
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final DiskHealth health;
    private final ExecutorService pool;

    SegmentSyncs(String name, DiskHealth health, Threads threads) {
        this.health = health;
        pool = new ElasticPool(
                new NamedThreads(name, threads), DataserverLimits.SYNC_THREADS, ElasticPool.UNBOUNDED, IDLE);
    }

    /**
     * Returns when every sync is over, also when one has failed, because the segments must stay pinned until then. The calling thread
     * syncs the first segment itself, so a group in a single segment wakes no other thread.
     *
     * @return the first failure, or null if all segments are durable
     */
    @Nullable
    ChunkException syncAll(Collection<Segment> segments) {
        Iterator<Segment> rest = segments.iterator();
        if (!rest.hasNext()) {
            return null;
        }
        Segment first = rest.next();
        List<CompletableFuture<@Nullable ChunkException>> others = new ArrayList<>();
        rest.forEachRemaining(segment -> others.add(CompletableFuture.supplyAsync(() -> sync(segment), pool)));
        ChunkException failure = sync(first);
        for (var other : others) {
            ChunkException outcome = other.join();
            failure = failure == null ? outcome : failure;
        }
        return failure;
    }

    private @Nullable ChunkException sync(Segment segment) {
        try {
            segment.sync();
            return null;
        } catch (IOException e) {
            LOG.error("sync of {} failed", segment, e);
            return health.writeFailed(e);
        }
    }

    /** Waits for the syncs that have begun. */
    @Override
    public void close() {
        pool.close();
    }
}
