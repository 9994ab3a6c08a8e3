package io.coffer.gateway.access.share;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.concurrent.Carriers;
import io.coffer.common.concurrent.Reminder;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Admits uploads, downloads and copies at the pace at which the store completes them, so that a burst waits before it takes memory, lanes or disks.
 * Thread-safe.
 *
 * <p>A transfer holds a turn while the store works on one of its pieces, and none while it waits for its client. Older transfers go first, so a new one
 * begins only when those under way leave a turn unused. After some seconds a transfer goes on without turns, so that neither long nor stuck ones
 * keep others out.
 */
public final class TransferQueue implements Measured {
    /** A transfer of up to one piece needs no turn. */
    public static final int MAX_SHORT_BYTES = BufferPool.DEFAULT_DATA_BYTES;

    /** The time for which a transfer takes turns. Even a store that has just started completes most in that time. */
    static final Duration QUEUED_TIME = Duration.ofSeconds(20);

    /** A transfer that is longer than an extent, or of unknown length, may last for hours. It would keep others waiting for all that time. */
    static final Duration QUEUED_TIME_IF_LONG = Duration.ofSeconds(5);

    /** The buffers and parity cells suffice for so many transfers at full speed. */
    private static final int TURNS = (int) MemoryBudget.PROCESS.buffers(64);

    /** Longer than the SDKs wait for an answer. A refusal would only cost them their place in the queue. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** A waiting download is silent for 20 seconds at most. The SDK for Java gives up after 30. */
    private static final int SILENCES_PER_PATIENCE = 6;

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    // The ranks among the transfers of one customer. A client that repeats its request has waited already, and has few
    // attempts left.
    private static final int UNDER_WAY = 0;
    private static final int REPEATED = 1;
    private static final int NEW = 2;

    private final Turns turns;
    private final Duration patience;
    private final Ticker ticker;
    private final Set<Transfer> working = ConcurrentHashMap.newKeySet();
    private final Reminder reminder = new Reminder(this::endOverdueTurns);

    /**
     * The connections bound the length of the queue.
     *
     * @param turns the most that one customer gets. A third as many remain for the others, because a copy keeps its turn for seconds
     */
    public TransferQueue(int turns, Duration patience, Ticker ticker) {
        this.turns = new Turns("transfers", new Turns.Limits(turns + turns / 3, turns, Integer.MAX_VALUE, patience));
        this.patience = patience;
        this.ticker = ticker;
    }

    /** The queue that suits the memory budget of this process. */
    public static TransferQueue ofProcess() {
        return new TransferQueue(TURNS, PATIENCE, Ticker.SYSTEM);
    }

    /** The longest time for which a request waits before it begins. */
    public Duration patience() {
        return patience;
    }

    /**
     * A transfer that is about to begin.
     *
     * @param bytes negative if unknown
     * @param isRepeated whether the client says that an earlier attempt has failed
     */
    public record Arrival(Party party, long bytes, boolean isDownload, boolean isRepeated) {}

    /** Waits for the first turn of a transfer. An upload or a copy gets SlowDown if it does not come in time. */
    public Transfer enter(Arrival arrival) throws RequestException {
        return new Transfer(arrival);
    }

    void endOverdueTurns() {
        for (Transfer transfer : working) {
            Turns.Turn turn = transfer.turn;
            if (transfer.isOverdue()) {
                turn.close();
            } else {
                reminder.within(CHECK_INTERVAL);
            }
        }
    }

    @Override
    public MetricSet metrics() {
        return turns.metrics();
    }

    /** One admitted transfer. Used by its thread, which pauses it at the end. */
    public final class Transfer {
        private final Duration queuedTime;
        private final int firstRank;
        private final boolean isDownload;
        private volatile Turns.Turn turn;
        private volatile long sinceNanos;
        private boolean paused;

        /** Whether it has moved bytes in a turn. An upload uses its first turn only to ask for the body, so its time counts from the second. */
        private boolean underWay;

        private Transfer(Arrival arrival) throws RequestException {
            boolean isLong = arrival.bytes() < 0 || arrival.bytes() > ChunkDescriptor.MAX_WRITTEN_LENGTH;
            this.queuedTime = isLong ? QUEUED_TIME_IF_LONG : QUEUED_TIME;
            this.firstRank = arrival.isRepeated() ? REPEATED : NEW;
            this.isDownload = arrival.isDownload();
            this.turn = turns.join(arrival.party(), firstRank);
            if (isDownload) {
                awaitTurnOrSendPiece();
            } else {
                turn.await();
                sinceNanos = ticker.nanos();
                work();
            }
        }

        private void work() {
            paused = false;
            working.add(this);
            reminder.within(CHECK_INTERVAL);
        }

        private boolean isOverdue() {
            return ticker.nanos() - sinceNanos > queuedTime.toNanos();
        }

        public boolean isWorking() {
            return !paused;
        }

        /** Ends the turn, if it has one. */
        public void pause() {
            if (!paused) {
                paused = true;
                working.remove(this);
                turn.close();
            }
        }

        /** Waits for a turn for the next piece. It is never refused, because the client has begun to send or to receive. */
        public void resume() {
            if (paused && (!underWay || !isOverdue())) {
                awaitTurn();
            }
            Carriers.giveWay();
        }

        private void awaitTurn() {
            turn = turn.again(underWay ? UNDER_WAY : firstRank);
            if (isDownload) {
                awaitTurnOrSendPiece();
                return;
            }
            if (turn.awaitOrLeave(patience)) {
                begin();
            }
            // Without the turn it is overdue by now, and goes on without any.
            underWay = true;
        }

        /** A download that gets no turn sends one piece all the same, so that its client does not time out. */
        private void awaitTurnOrSendPiece() {
            if (turn.awaitOrLeave(patience.dividedBy(SILENCES_PER_PATIENCE))) {
                begin();
            } else {
                paused = false;
            }
        }

        private void begin() {
            if (!underWay) {
                sinceNanos = ticker.nanos();
                underWay = true;
            }
            work();
        }
    }
}
