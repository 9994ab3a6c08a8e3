package io.coffer.dataserver.disk;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.PendingCalls;
import io.coffer.dataserver.format.DataserverLimits;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a hanging disk, on which a call has not returned for many seconds. New requests are then refused at once, and later the
 * disk counts as failed. Both states end when the call returns. Thread-safe; it never waits for the disk.
 */
public final class HangWatch {
    private static final Logger LOG = LoggerFactory.getLogger(HangWatch.class);

    private final String path;
    private final PendingCalls calls = new PendingCalls();

    /** In seconds. */
    private volatile PendingCalls.Ages ages = PendingCalls.Ages.NONE;

    HangWatch(String path) {
        this.path = path;
    }

    /** Every call that may block on the disk goes through these. */
    public PendingCalls calls() {
        return calls;
    }

    /** One thread calls this once a second. */
    public void tick() {
        boolean hung = hangs();
        ages = calls.tick();
        if (hangs() && !hung) {
            LOG.warn("disk {} is left out: {}", path, reason());
        } else if (hung && !hangs()) {
            LOG.info("disk {} answers again", path);
        }
    }

    /** Whether a call of any kind hangs. */
    public boolean hangs() {
        return ages.any() >= DataserverLimits.DISK_DEADLINE_SECONDS;
    }

    /** Whether it has hung for so long that its chunks should be rebuilt elsewhere. */
    boolean hasFailed() {
        return ages.any() >= DataserverLimits.HUNG_DISK_FAILS_SECONDS;
    }

    String reason() {
        return "it has not answered for " + ages.any() + " seconds";
    }

    /** Refuses a request that would wait behind a call that hangs. Reads go on while only writes hang, as they may be of the last copy. */
    public void requireAnswering(PendingCalls.Kind kind) throws ChunkException {
        PendingCalls.Ages now = ages;
        if ((kind == PendingCalls.Kind.READ ? now.read() : now.any()) >= DataserverLimits.DISK_DEADLINE_SECONDS) {
            throw late();
        }
    }

    /** The error for a request that the disk does not answer in time. It says nothing about the chunk or about the node's other disks. */
    public ChunkException late() {
        return new ChunkException(ChunkError.OVERLOADED, "disk " + path + " does not answer");
    }
}
