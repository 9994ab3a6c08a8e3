package io.coffer.dataserver.disk;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.io.AccessTimer;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.WatchedFileSystem;
import io.coffer.dataserver.format.DiskIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The speed of one disk. While the cluster map marks the disk as slow, clients avoid it, so it gets probes that show when it has recovered.
 * Thread-safe; one thread probes.
 */
public final class DiskSpeed {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpeed.class);
    private static final String PROBE = "probe";
    private static final int PROBE_BYTES = 1 << 20;
    private static final long PROBE_EVERY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final AccessTimer timer = new AccessTimer();
    private final UpkeepShare share = new UpkeepShare();
    private final DiskDirectory directory;
    private final DiskHealth health;
    private final FileSystem files;

    private volatile boolean slow;
    private long sinceProbeNanos;

    DiskSpeed(DiskDirectory directory, DiskHealth health) {
        this.directory = directory;
        this.health = health;
        this.files = new WatchedFileSystem(directory.files(), health.hangWatch().calls(), timer);
    }

    /** The disk's files, whose calls are watched and timed. */
    FileSystem files() {
        return files;
    }

    public AccessTimer timer() {
        return timer;
    }

    public UpkeepShare share() {
        return share;
    }

    public void follow(ClusterMap map) {
        slow = map.isSlow(directory.identity().disk());
    }

    /** Probes a slow disk if that is due. A probe holds no data, so its failure does not change the disk's health. */
    public void probe(long elapsedNanos) {
        sinceProbeNanos += elapsedNanos;
        if (!slow || sinceProbeNanos < PROBE_EVERY_NANOS) {
            return;
        }
        sinceProbeNanos = 0;
        try {
            if (health.state() == Disk.State.HEALTHY && !directory.isRemoved()) {
                writeAndRead();
            } else if (health.isReadable()) {
                try (StorageFile file = files.open(DiskIdentity.FILE_NAME, OpenMode.READ)) {
                    read(file, ByteBuffer.allocate(1));
                }
            }
        } catch (IOException e) {
            LOG.debug("the probe of disk {} failed", directory.path(), e);
        }
    }

    private void writeAndRead() throws IOException {
        // File systems that compress would not store zeros.
        byte[] bytes = new byte[PROBE_BYTES];
        new SplittableRandom(PROBE_BYTES).nextBytes(bytes);
        try (StorageFile file = files.open(PROBE, OpenMode.CREATE)) {
            file.write(ByteBuffer.wrap(bytes), 0);
            file.sync();
            read(file, ByteBuffer.wrap(bytes));
        } finally {
            files.delete(PROBE);
        }
    }

    private static void read(StorageFile file, ByteBuffer target) throws IOException {
        file.dropCache();
        file.readFully(target, 0);
    }
}
