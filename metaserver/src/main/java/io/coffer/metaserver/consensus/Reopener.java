package io.coffer.metaserver.consensus;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides when a stopped member is opened again: once its server has started, and its disk has room. Thread-safe. */
final class Reopener {
    private final CountDownLatch closing;
    private volatile @Nullable Server server;

    private record Server(BooleanSupplier room, Consumer<ConsensusGroup> opened) {}

    /** @param closing reaches zero when the node closes */
    Reopener(CountDownLatch closing) {
        this.closing = closing;
    }

    void enable(BooleanSupplier room, Consumer<ConsensusGroup> opened) {
        server = new Server(room, opened);
    }

    /**
     * Repeats an attempt until it returns true, or the node closes.
     *
     * @param attempt passes the reopened member to its argument
     */
    void whenThereIsRoom(Predicate<Consumer<ConsensusGroup>> attempt) throws InterruptedException {
        while (!closing.await(ConsensusLimits.ROOM_CHECKS.toMillis(), TimeUnit.MILLISECONDS)) {
            Server known = server;
            if (known != null && known.room().getAsBoolean() && attempt.test(known.opened())) {
                return;
            }
        }
    }
}
