package io.coffer.gateway.feature.replication.transfer;

import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The transfers of one turn. Those of one key run in the order of their start, and all others side by side. A transfer has no time limit, but it is
 * interrupted when it makes no progress. Used by the turn's thread.
 */
public final class Transfers implements AutoCloseable {
    private static final Duration STALLED = Duration.ofMinutes(2);

    private final TransferSlots slots;
    private final Set<Transfer> running = new HashSet<>();
    private final Map<String, Transfer> lastOfKey = new HashMap<>();
    private final BlockingQueue<Transfer> ended = new LinkedBlockingQueue<>();

    /** The work of a transfer. Its result runs on the turn's thread. */
    @FunctionalInterface
    public interface Work {
        Runnable run(Pace pace) throws IOException, RequestException;
    }

    public Transfers(TransferSlots slots) {
        this.slots = slots;
    }

    public void start(String key, long size, Work work) {
        Transfer transfer = new Transfer(
                key, size > TransferSlots.SMALL_BYTES ? slots.large : slots.small, work, lastOfKey.get(key));
        lastOfKey.put(key, transfer);
        running.add(transfer);
        transfer.thread.start();
    }

    public boolean isEmpty() {
        return running.isEmpty();
    }

    /** Waits for the first transfer to end, and takes the results of all that have. The exception is that of a transfer. */
    public void await(Duration timeout) throws IOException, RequestException, InterruptedException {
        for (Transfer one = ended.poll(timeout.toNanos(), TimeUnit.NANOSECONDS); one != null; one = ended.poll()) {
            running.remove(one);
            lastOfKey.remove(one.key, one);
            switch (one.failure) {
                case null -> one.result.run();
                case IOException e -> throw e;
                case RequestException e -> throw e;
                default -> throw new IllegalStateException("a transfer has failed", one.failure);
            }
        }
        for (Transfer one : running) {
            Pace pace = one.pace;
            if (pace != null && pace.stalledFor().compareTo(STALLED) > 0) {
                one.thread.interrupt();
            }
        }
    }

    /** Interrupts the transfers, and takes the results of those that have succeeded. */
    @Override
    public void close() {
        running.forEach(one -> one.thread.interrupt());
        try {
            for (Transfer one : running) {
                one.thread.join(STALLED);
            }
            ended.stream().filter(one -> one.failure == null).forEach(one -> one.result.run());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Transfer implements Runnable {
        final String key;
        final Thread thread = Thread.ofVirtual().name("transfer").unstarted(this);
        private final Semaphore slot;
        private final Work work;
        private @Nullable Transfer previous;

        /** Null while it waits for its slot. */
        volatile @Nullable Pace pace;

        volatile Runnable result = () -> {};
        volatile @Nullable Throwable failure;

        Transfer(String key, Semaphore slot, Work work, @Nullable Transfer previous) {
            this.key = key;
            this.slot = slot;
            this.work = work;
            this.previous = previous;
        }

        @Override
        public void run() {
            try {
                if (previous != null) {
                    previous.thread.join();
                    previous = null;
                }
                slot.acquire();
                try {
                    Pace started = new Pace(slots);
                    pace = started;
                    result = work.run(started);
                } finally {
                    slot.release();
                }
            } catch (InterruptedException e) {
                failure = new InterruptedIOException("the transfer was interrupted");
            } catch (IOException | RequestException | RuntimeException | Error e) {
                failure = e;
            } finally {
                ended.add(this);
            }
        }
    }
}
