package io.coffer.common.backup;

import static com.google.common.base.Preconditions.checkState;

import io.coffer.common.io.NoSpaceException;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exclusive right to change a repository. It is a file that its holder rewrites every few seconds. A program that wants the lease
 * watches that file, and deletes it if it stays unchanged for {@link #DEAD_AFTER}, because its holder must have crashed. No clocks are
 * compared.
 *
 * <p>A holder that was only slow may notice late that it has lost the lease. {@link Withdrawals} keep the backups whole even then.
 */
final class Lease implements Closeable {
    static final String DIRECTORY = "leases";

    static final Duration RENEWAL = Duration.ofSeconds(5);
    static final Duration DEAD_AFTER = Duration.ofSeconds(40);

    /** The longest wait for the lease. Without a limit, a series of short holders could block a writer for ever. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int NAME_BYTES = 16;
    private static final int BEAT_BYTES = 16;
    private static final Logger LOG = LoggerFactory.getLogger(Lease.class);

    private final BackupTarget target;
    private final Environment environment;
    private final String id;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean lost;

    private record Beat(ByteBuffer content, long seenNanos) {}

    private Lease(BackupTarget target, Environment environment) {
        this.target = target;
        this.environment = environment;
        this.id = environment.randomHex(NAME_BYTES);
    }

    /** @throws BackupException if somebody else has it, and is alive */
    static Lease take(BackupTarget target, Environment environment) throws IOException {
        Lease lease = new Lease(target, environment);
        boolean taken = false;
        try {
            lease.take();
            taken = true;
        } finally {
            if (!taken) {
                lease.release();
            }
        }
        environment.threads().unstarted("backup-lease", lease::keep).start();
        return lease;
    }

    private void take() throws IOException {
        Map<String, Beat> others = new HashMap<>();
        long start = environment.ticker().nanos();
        while (!tryTake()) {
            if (environment.ticker().nanos() - start > LONGEST_WAIT.toNanos()) {
                throw busy();
            }
            for (String other : target.list(DIRECTORY)) {
                watch(other, others);
            }
            // The pause is random, so that two writers do not collide again and again.
            environment
                    .pause()
                    .sleep(POLL_INTERVAL.plusMillis(environment.random().nextInt((int) POLL_INTERVAL.toMillis())));
        }
    }

    /** Tries to take the lease. If two writers try at once, at least one sees the other and backs off. */
    private boolean tryTake() throws IOException {
        if (!target.list(DIRECTORY).isEmpty()) {
            return false;
        }
        try {
            beat();
        } catch (NoSpaceException e) {
            target.useReserve();
            beat();
        }
        if (target.list(DIRECTORY).equals(List.of(id))) {
            return true;
        }
        target.delete(List.of(name(id)));
        return false;
    }

    private void watch(String other, Map<String, Beat> others) throws IOException {
        long now = environment.ticker().nanos();
        ByteBuffer content;
        try {
            content = ByteBuffer.wrap(target.get(name(other)));
        } catch (FileNotFoundException e) {
            return;
        }
        Beat known = others.get(other);
        if (known == null) {
            LOG.info("waiting to see whether a backup in {} is still being written", target);
            others.put(other, new Beat(content, now));
        } else if (!known.content.equals(content)) {
            throw busy();
        } else if (now - known.seenNanos >= DEAD_AFTER.toNanos()) {
            target.delete(List.of(name(other)));
        }
    }

    private BackupException busy() {
        return new BackupException("another backup is being written to " + target
                + ", or an old one deleted: try again when that is done");
    }

    private void beat() throws IOException {
        target.put(name(id), environment.randomBytes(BEAT_BYTES));
    }

    private void keep() {
        try {
            while (!lost && !ended.await(RENEWAL.toMillis(), TimeUnit.MILLISECONDS)) {
                renew();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Rewrites the lease's file, which shows that the holder is alive. */
    synchronized void renew() {
        if (ended.getCount() == 0) {
            return;
        }
        try {
            if (target.list(DIRECTORY).contains(id)) {
                beat();
            } else {
                lost = true;
            }
        } catch (IOException e) {
            LOG.debug("can't renew the lease on {}", target, e);
        }
    }

    /** @throws BackupException if another writer has deleted the lease as expired */
    void require() throws IOException {
        checkState(ended.getCount() > 0, "the lease has been released");
        if (lost || !target.list(DIRECTORY).contains(id)) {
            throw new BackupException("somebody else began to write to " + target
                    + ", because nothing was heard of this backup for " + DEAD_AFTER.toSeconds() + " s");
        }
    }

    private void release() {
        try {
            target.delete(List.of(name(id)));
        } catch (IOException e) {
            LOG.info(
                    "cannot release the lease on {}, which expires in {} s: {}",
                    target,
                    DEAD_AFTER.toSeconds(),
                    e.getMessage());
        }
    }

    @Override
    public void close() {
        ended.countDown();
        synchronized (this) {
            release();
        }
    }

    private static String name(String id) {
        return DIRECTORY + '/' + id;
    }
}
