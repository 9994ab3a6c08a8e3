package io.coffer.gateway.access.share;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A fixed number of places for work, with a queue that is fair to {@link Party parties}. Thread-safe.
 *
 * <p>A free place goes to the group that has the fewest places, and among equals to the one that was served longest ago. The same rule picks a
 * member of that group. When the queue is full, the newest call of the party with the most waiting calls is refused.
 */
public final class Turns implements Measured {
    private static final Comparator<Line> NEXT =
            Comparator.<Line>comparingInt(line -> line.running).thenComparingLong(line -> line.served);
    private static final Comparator<Line> LENGTH = Comparator.comparingInt(line -> line.waiting);
    private static final Comparator<Turn> ORDER =
            Comparator.<Turn>comparingInt(turn -> turn.rank).thenComparingLong(turn -> turn.arrival);

    private final MetricSet metrics = new MetricSet();
    private final String work;
    private final Limits limits;
    private final LongAdder refused = metrics.counter(
            "coffer.admission.refused",
            "Calls that were told to slow down because the queue was full or they waited too long");

    // All guarded by this.
    private final Line all = new Line(null, "");
    private long ticks;

    /**
     * @param places for all groups together
     * @param share the most places of one group
     * @param waiting the length of the queue
     * @param patience the longest wait
     */
    public record Limits(int places, int share, int waiting, Duration patience) {}

    /** The calls of all parties, of a group, or of a member. Only a member's line has a queue. */
    private final class Line {
        final @Nullable Line above;
        final String name;
        final Map<String, Line> below = new HashMap<>();

        /** The lines below with waiting calls, the next to be served first. */
        final TreeSet<Line> ready = new TreeSet<>(NEXT);

        final TreeSet<Turn> queue = new TreeSet<>(ORDER);
        long served = ticks++;
        int running;
        int waiting;

        /** The places of the callers that wait for a further one. */
        int stalled;

        Line(@Nullable Line above, String name) {
            this.above = above;
            this.name = name;
        }

        Line below(String name) {
            return below.computeIfAbsent(name, _ -> new Line(this, name));
        }

        void count(int moreRunning, int moreWaiting) {
            if (above != null) {
                above.ready.remove(this);
            }
            running += moreRunning;
            waiting += moreWaiting;
            if (moreRunning > 0) {
                served = ticks++;
            }
            if (above != null) {
                if (waiting > 0) {
                    above.ready.add(this);
                } else if (running == 0) {
                    above.below.remove(name);
                }
                above.count(moreRunning, moreWaiting);
            }
        }
    }

    private enum State {
        WAITING,
        RUNNING,
        ENDED
    }

    /** One call's place. Closing it more than once does no harm. */
    public final class Turn implements AutoCloseable {
        private final Party party;
        private final Line line;
        private final int rank;
        private final long arrival;
        private final CountDownLatch decided = new CountDownLatch(1);
        private State state = State.WAITING;

        private Turn(Party party, int rank, long arrival) {
            this.rank = rank;
            this.party = party;
            this.line = all.below(party.group()).below(party.member());
            this.arrival = arrival;
        }

        /** Asks for a further turn after this one has ended, ahead of the party's calls of the same rank that came later. */
        Turn again(int newRank) {
            return join(party, newRank, arrival);
        }

        /** Waits for the place. SlowDown if the call is refused. */
        Turn await() throws RequestException {
            awaitDecision(limits.patience());
            synchronized (Turns.this) {
                if (state == State.RUNNING) {
                    return this;
                }
                if (state == State.WAITING) {
                    refuse(this);
                }
            }
            throw new RequestException(RequestError.SLOW_DOWN).because("too many " + work + " are waiting");
        }

        /** Returns whether the call has got its place in time. Otherwise it leaves the queue, which counts as no refusal. */
        boolean awaitOrLeave(Duration time) {
            awaitDecision(time);
            synchronized (Turns.this) {
                if (state == State.WAITING) {
                    remove(this);
                }
                return state == State.RUNNING;
            }
        }

        private void awaitDecision(Duration time) {
            try {
                boolean _ = decided.await(time.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        boolean isRunning() {
            synchronized (Turns.this) {
                return state == State.RUNNING;
            }
        }

        @Override
        public void close() {
            synchronized (Turns.this) {
                if (state == State.RUNNING) {
                    state = State.ENDED;
                    line.count(-1, 0);
                    serveNext();
                }
            }
        }
    }

    /** @param work in the plural, for the reason of a refusal */
    public Turns(String work, Limits limits) {
        this.work = work;
        this.limits = limits;
        metrics.gauge("coffer.admission.running", "Calls that hold a slot", this::running);
        metrics.gauge("coffer.admission.waiting", "Calls that wait for a slot", this::waiting);
    }

    /** Waits for a place. SlowDown if the queue is full or the wait is too long. */
    public Turn enter(Party party) throws RequestException {
        return join(party).await();
    }

    /** The same for a caller that holds places already. Returns null at once if only callers that wait too could give it one. */
    public @Nullable Turn enterHolding(Party party, int held) throws RequestException {
        if (held == 0) {
            return enter(party);
        }
        Line group;
        Turn turn;
        synchronized (this) {
            group = all.below(party.group());
            if (group.stalled + held >= limits.share() || all.stalled + held >= limits.places()) {
                return null;
            }
            stall(group, held);
            turn = join(party);
        }
        try {
            return turn.await();
        } finally {
            stall(group, -held);
        }
    }

    private synchronized void stall(Line group, int places) {
        group.stalled += places;
        all.stalled += places;
    }

    synchronized Turn join(Party party) {
        return join(party, 0);
    }

    /** Among the calls of one party, those of a lower rank go first. */
    synchronized Turn join(Party party, int rank) {
        return join(party, rank, ticks++);
    }

    private synchronized Turn join(Party party, int rank, long arrival) {
        Turn turn = new Turn(party, rank, arrival);
        turn.line.queue.add(turn);
        turn.line.count(0, 1);
        serveNext();
        if (all.waiting > limits.waiting()) {
            Line group = Collections.max(all.below.values(), LENGTH);
            refuse(Collections.max(group.below.values(), LENGTH).queue.getLast());
        }
        return turn;
    }

    /** Each arrival or departure lets at most one call begin. */
    private void serveNext() {
        if (all.running < limits.places() && !all.ready.isEmpty() && all.ready.getFirst().running < limits.share()) {
            Line member = all.ready.getFirst().ready.getFirst();
            Turn turn = member.queue.removeFirst();
            member.count(1, -1);
            turn.state = State.RUNNING;
            turn.decided.countDown();
        }
    }

    private void refuse(Turn turn) {
        remove(turn);
        refused.increment();
    }

    private void remove(Turn turn) {
        turn.line.queue.remove(turn);
        turn.line.count(0, -1);
        turn.state = State.ENDED;
        turn.decided.countDown();
    }

    private synchronized int running() {
        return all.running;
    }

    public synchronized int waiting() {
        return all.waiting;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
