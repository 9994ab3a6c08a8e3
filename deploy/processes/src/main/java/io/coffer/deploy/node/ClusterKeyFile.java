package io.coffer.deploy.node;

import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.deploy.config.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the file {@code cluster.key} of a metaserver or gateway intact. It has no checksum, so a start tests the key on the secrets that it must open.
 *
 * @param keys the role's directory of keys
 */
record ClusterKeyFile(FileSystem keys) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterKeyFile.class);

    private static final Duration INTERVAL = Duration.ofMinutes(10);

    /** Asks the metaservers for a key that passes the test. */
    @FunctionalInterface
    interface Cluster {
        Optional<ClusterKey> find(Predicate<ClusterKey> isRight) throws StartException, InterruptedException;
    }

    /** @param copies the key directories of the host's other roles */
    ClusterKey open(Predicate<ClusterKey> isRight, List<FileSystem> copies, Cluster cluster)
            throws StartException, InterruptedException {
        Optional<ClusterKey> own = read(keys).filter(isRight);
        if (own.isPresent()) {
            return own.get();
        }
        LOG.warn("keys/{} is damaged or missing, so another copy is needed", ClusterKey.FILE);
        Optional<ClusterKey> found = copies.stream()
                .flatMap(copy -> read(copy).stream())
                .filter(isRight)
                .findFirst();
        ClusterKey key = (found.isPresent() ? found : cluster.find(isRight))
                .orElseThrow(() -> new StartException("keys/" + ClusterKey.FILE
                        + " is damaged or missing, and no metaserver has given a key that opens the stored secrets:"
                        + " copy the file from another metaserver or gateway"));
        try {
            repair(key);
        } catch (IOException e) {
            LOG.error("can't repair keys/{} yet: {}", ClusterKey.FILE, e.getMessage());
        }
        return key;
    }

    /** The job that repairs the file from memory. Stop it before the file is destroyed. */
    Job job(LiveClusterKey key) {
        return Job.every(JobKind.CLUSTER_KEY, INTERVAL, () -> change(key, UnaryOperator.identity()))
                .firstAfter(Duration.ZERO);
    }

    /** Stores a changed key, and then lets the process use it. */
    void change(LiveClusterKey key, UnaryOperator<ClusterKey> change) throws IOException {
        // A repair must not put back the key from before a change.
        synchronized (key) {
            ClusterKey next = change.apply(key.get());
            if (next.equals(key.get())) {
                repair(next);
            } else {
                next.save(keys);
                key.set(next);
            }
        }
    }

    void repair(ClusterKey key) throws IOException {
        if (!read(keys).equals(Optional.of(key))) {
            key.save(keys);
            LOG.warn("repaired keys/{}; replace its drive if this recurs", ClusterKey.FILE);
        }
    }

    private static Optional<ClusterKey> read(FileSystem directory) {
        try {
            return ClusterKey.load(directory);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
