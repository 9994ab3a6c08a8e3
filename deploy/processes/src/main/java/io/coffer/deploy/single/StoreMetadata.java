package io.coffer.deploy.single;

import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.RecoveryConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.MetaServerConfig;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.UnknownVersionException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the metadata of a single-node deployment, in the best of the directories that have a copy. */
final class StoreMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(StoreMetadata.class);

    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);

    /** The metadata's time may be this far ahead of the clock without a warning. Network time corrects a clock by less. */
    private static final Duration TOLERATED_AHEAD = Duration.ofMinutes(1);

    /**
     * The bytes of each group that are verified before the store serves, which takes a fraction of a second. The scrub
     * verifies the remainder.
     */
    private static final long VERIFIED_AT_START_BYTES = 256L << 20;

    private StoreMetadata() {}

    /** Opens the metadata in the first directory that has all of them and whose disk lets them be used. */
    static MetaServer open(
            RecoveryConfig recovery,
            StoreDirectories directories,
            StoreDirectory.Identity identity,
            boolean olderMetadata,
            Optional<Failover> failover)
            throws StartException, IOException, InterruptedException {
        MetaServerConfig alone = MetaServerConfig.alone(new MetaServerIdentity(identity.cluster(), identity.node()))
                .withRaft(recovery.raft());
        UnusableMetadata unusable = new UnusableMetadata();
        while (true) {
            String used = directories.first().path();
            try {
                if (failover.isPresent()) {
                    failover.get().requireComplete(directories.first());
                }
                MetaServer meta =
                        lead(MetaServer.open(alone, directories.metadata(), WallClock.SYSTEM, Ticker.SYSTEM), used);
                if (!directories.isNew() && meta.hasCopy()) {
                    meta.scrubber().scrubInUse(VERIFIED_AT_START_BYTES);
                }
                if (!meta.hasBetterCopy() || !directories.passOverFirst()) {
                    return meta;
                }
                closeFailed(meta, used);
                LOG.error(
                        "the metadata in {} are damaged; those in {} are used",
                        used,
                        directories.first().path());
            } catch (AlreadyLockedException | UnknownVersionException e) {
                throw e;
            } catch (IOException e) {
                String reason = unusable.add(used, e);
                if (!directories.passOverFirst()) {
                    throw unusable.refusal(e);
                }
                LOG.error(
                        "{}; those in {} are used", reason, directories.first().path());
                MetadataMarks.check(directories, olderMetadata);
            }
        }
    }

    /**
     * Waits until the metadata can be used; closes them if they can't.
     *
     * @throws IOException if their disk has failed
     */
    private static MetaServer lead(MetaServer meta, String directory)
            throws StartException, IOException, InterruptedException {
        boolean leads = false;
        try {
            meta.awaitLeaders(LEADER_TIMEOUT);
            leads = true;
            return meta;
        } catch (TimeoutException | IOException e) {
            Throwable why = failures(meta).findFirst().orElse(e);
            String reason = why instanceof TimeoutException
                    ? "no leader after " + LEADER_TIMEOUT.toSeconds() + " seconds"
                    : String.valueOf(why.getMessage());
            String message = "the metadata in " + directory + " can't be used: " + reason;
            if (isOfDisk(why)) {
                throw new IOException(message, why);
            }
            throw new StartException(message, why);
        } finally {
            if (!leads) {
                closeFailed(meta, directory);
            }
        }
    }

    /**
     * Warns if the metadata's time is ahead of the clock. That time never goes back, so after a fast clock is
     * corrected, it stands still until the clock catches up.
     */
    static void warnOfTimeAhead(MetaServer meta) {
        Instant now = WallClock.SYSTEM.now();
        Instant reached = Instant.ofEpochMilli(meta.client().birthMillis(now.toEpochMilli()));
        if (reached.isAfter(now.plus(TOLERATED_AHEAD))) {
            LOG.warn(
                    "the clock of this host was ahead when the store ran before, or is behind now: the store has already seen {}",
                    reached);
        }
    }

    private static void closeFailed(MetaServer meta, String directory) {
        try {
            meta.close();
        } catch (IOException e) {
            LOG.warn("the metadata in {} did not close cleanly", directory, e);
        }
    }

    static boolean hasFailedDisk(MetaServer meta) {
        return failures(meta).anyMatch(StoreMetadata::isOfDisk);
    }

    private static Stream<Throwable> failures(MetaServer meta) {
        return meta.status().stream().flatMap(group -> group.failure().stream());
    }

    /**
     * Whether a failure is the disk's fault. A command that the state machine fails on would fail in every directory,
     * and a full disk is not broken.
     */
    private static boolean isOfDisk(Throwable why) {
        return why instanceof IOException && !NoSpaceException.isBehind(why);
    }
}
