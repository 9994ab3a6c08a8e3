package io.coffer.metaserver.background;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The calls between the processes of a simulation, which all run on one thread. At the border of each call others may act first, so that
 * anything can happen in the middle of anything else. Calls and answers get lost, and none crosses a partition.
 */
final class SimulatedNetwork {
    /** Others act inside calls, and yet others inside theirs, but no deeper than this. */
    private static final int MAX_DEPTH = 3;

    /** Where a process runs. */
    static class Host {
        /** Whether it is on the side of a partition that the metadata are not on. */
        boolean cutOff;

        /** Whether its process has died in the middle of something, whose further calls reach nobody. */
        boolean dead;
    }

    /** A step of something that may fail and is tried again. */
    @FunctionalInterface
    interface Attempt {
        void run() throws Exception;
    }

    final ManualTime time = new ManualTime(1_800_000_000_000L);
    final Host metaservers = new Host();
    final Tally tally = new Tally();

    /** Whether calls are lost and late, and others act inside them. */
    boolean chaos;

    /** While this is set, disks hold up all commits of gateways. It runs once, when a gateway begins to wait. */
    @Nullable
    Runnable duringSlowCommits;

    private final Random random;
    private final Runnable meanwhile;

    /** The activities in progress, which must not be re-entered. */
    private final Set<Object> busy = new HashSet<>();

    private Host caller = metaservers;
    private int depth;
    private @Nullable Runnable interruption;
    private int callsLeft;

    /** @param meanwhile runs the other actors while a call is in flight */
    SimulatedNetwork(Random random, Runnable meanwhile) {
        this.random = random;
        this.meanwhile = meanwhile;
    }

    /** Has something done at the border of one of the next calls. */
    void interrupt(int afterCalls, Runnable what) {
        callsLeft = afterCalls;
        interruption = what;
    }

    /** Returns whether the interruption has taken place, and drops it if not. */
    boolean endInterruption() {
        boolean happened = interruption == null;
        interruption = null;
        return happened;
    }

    /** Lets others act before a call goes on. */
    void border() {
        Runnable due = interruption;
        depth++;
        if (due != null && callsLeft-- == 0) {
            interruption = null;
            due.run();
        }
        if (chaos && depth <= MAX_DEPTH && random.nextInt(20 << 2 * (depth - 1)) == 0) {
            // Mostly little happens. Now and then the caller is away for long.
            for (int left = random.nextInt(20) == 0 ? random.nextInt(100) : 1; left > 0; left--) {
                meanwhile.run();
            }
        }
        depth--;
    }

    /** Lets others act while a gateway waits. */
    void await() {
        Runnable due = duringSlowCommits;
        duringSlowCommits = null;
        if (due != null) {
            due.run();
        }
        border();
    }

    /** Begins a call, and returns whether it arrives. */
    boolean call(Host target) {
        tally.call(time.nanos() + depth);
        return passes(target);
    }

    /** Whether a message between the caller and a host arrives, after others have had their chance to act. */
    boolean passes(Host target) {
        border();
        return caller == target || !caller.dead && caller.cutOff == target.cutOff && !happens(100);
    }

    /** Whether a mishap occurs that does so once in so many times. */
    boolean happens(int onceIn) {
        return chaos && random.nextInt(onceIn) == 0;
    }

    /** Whether nothing else is under way. */
    boolean isIdle() {
        return busy.isEmpty();
    }

    boolean isBusy(Object actor) {
        return busy.contains(actor);
    }

    /** Runs a step of an actor on a host, unless that actor is in the middle of one. */
    void attempt(Host host, Object actor, Attempt attempt) {
        if (!busy.add(actor)) {
            return;
        }
        Host before = caller;
        caller = host;
        try {
            attempt.run();
        } catch (MetadataUnavailableException | ChunkException | RequestException e) {
            // It is tried again.
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.REQUEST_TOO_OLD) { // It was on its way for long.
                throw new AssertionError(e);
            }
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError(e);
        } finally {
            caller = before;
            busy.remove(actor);
        }
    }
}
