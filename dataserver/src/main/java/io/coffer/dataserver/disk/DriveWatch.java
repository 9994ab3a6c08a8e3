package io.coffer.dataserver.disk;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.io.ReadOnlyException;
import io.coffer.dataserver.format.DiskIdentity;
import java.io.IOException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the drive under an idle disk fails its writes, that it has gone, and that a failed one works again. In the last two cases the disk must be closed: a drive with open
 * files cannot be mounted again, and only a new opening finds out which writes have survived a failure. A disk that can still be read but not written
 * stays open, because it may have the last copy of a chunk. Used by the thread of the disk's upkeep.
 */
public final class DriveWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DriveWatch.class);

    /** The checks that must end in an I/O error in a row before the disk is given up. */
    private static final int MAX_FAILED_CHECKS = 3;

    /** A drive that takes no writes is spared a probe at most checks. */
    private static final int CHECKS_PER_PROBE = 5;

    /** A disk without a commit during so many checks gets a test write. */
    static final int IDLE_CHECKS = 30;

    private final DiskDirectory directory;
    private final DiskHealth health;
    private final LongSupplier commits;
    private long lastCommit;
    private long idleChecks;
    private int failedChecks;
    private int checksWithoutWrites;
    private boolean writesAgain;

    /** @param commits a number that changes with every durable write */
    DriveWatch(DiskDirectory directory, DiskHealth health, LongSupplier commits) {
        this.commits = commits;
        this.directory = directory;
        this.health = health;
    }

    /** Call it about once a second. */
    public void check() {
        PendingCalls calls = health.hangWatch().calls();
        calls.run(PendingCalls.Kind.READ, this::checkPresence);
        long commit = commits.getAsLong();
        idleChecks = commit == lastCommit ? idleChecks + 1 : 1;
        lastCommit = commit;
        if (idleChecks % IDLE_CHECKS == 0 && health.isAppendable()) {
            calls.run(PendingCalls.Kind.WRITE, this::checkWrites);
        }
        if (health.isReadable()
                && !health.isAppendable()
                && !writesAgain
                && ++checksWithoutWrites % CHECKS_PER_PROBE == 0) {
            writesAgain = calls.call(PendingCalls.Kind.WRITE, this::takesWrites);
        }
    }

    /** Whether the drive has taken a write since the disk failed or turned read-only. */
    public boolean writesAgain() {
        return writesAgain;
    }

    /** An idle disk has no call that would reveal its loss, and open files go on working after they were deleted. */
    private void checkPresence() {
        if (directory.isRemoved()) {
            health.failed("its directory was removed, emptied or unmounted");
            return;
        }
        try {
            if (health.isAppendable()) {
                // A file system that has shut down refuses this, and a sound one does not wake its drive.
                directory.files().open(DiskIdentity.FILE_NAME, OpenMode.READ).close();
            } else {
                DriveProbe.read(directory.files());
            }
            failedChecks = 0;
        } catch (IOException e) {
            // Other errors, such as a lack of descriptors, hit all disks at once.
            if (DamagedFileException.isBadSector(e) && ++failedChecks >= MAX_FAILED_CHECKS) {
                health.failed("its file system answers with errors: " + e.getMessage());
            }
        }
    }

    private void checkWrites() {
        try {
            DriveProbe.writeBlock(directory.files(), idleChecks);
        } catch (IOException e) {
            // A lack of space or descriptors says nothing about the drive.
            if (e instanceof ReadOnlyException || DamagedFileException.isBadSector(e)) {
                ChunkException failure = health.writeFailed(e);
                LOG.debug("the test write to disk {} failed", directory.path(), failure);
            }
        }
    }

    private boolean takesWrites() {
        try {
            DriveProbe.writeAndRead(directory.files());
            return true;
        } catch (IOException e) {
            LOG.debug("disk {} still does not accept writes", directory.path(), e);
            return false;
        }
    }
}
