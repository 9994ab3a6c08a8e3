package io.coffer.common.io;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The calls that one disk has not answered yet. Their ages are counted in the ticks of an observer and not by a clock, so that a pause of
 * the whole process does not look like a disk that hangs. Thread-safe; one thread ticks.
 */
public final class PendingCalls {
    private final Set<Pending> pending = ConcurrentHashMap.newKeySet();
    private volatile boolean answered;
    private volatile boolean stalled;

    /** A disk may answer reads while its writes hang. */
    public enum Kind {
        READ,
        WRITE
    }

    /** A call that may block on the disk. */
    @FunctionalInterface
    public interface Call<T, E extends Exception> {
        T make() throws E;
    }

    /** A call without a result. */
    @FunctionalInterface
    public interface Action<E extends Exception> {
        void run() throws E;
    }

    /** The ages of the oldest pending read and of the oldest pending call of any kind, in ticks. */
    public record Ages(int read, int any) {
        public static final Ages NONE = new Ages(0, 0);
    }

    private static final class Pending {
        private final Kind kind;
        private int age;

        Pending(Kind kind) {
            this.kind = kind;
        }
    }

    /** Makes a call on the caller's thread, and counts it as pending meanwhile. */
    public <T, E extends Exception> T call(Kind kind, Call<T, E> call) throws E {
        Pending begun = new Pending(kind);
        pending.add(begun);
        try {
            return call.make();
        } finally {
            pending.remove(begun);
            if (!answered) { // most calls only read the flag
                answered = true;
            }
        }
    }

    /** Like {@link #call}, for a call without a result. */
    public <E extends Exception> void run(Kind kind, Action<E> action) throws E {
        call(kind, () -> {
            action.run();
            return kind;
        });
    }

    /** Whether a call has ended since this was last asked. */
    public boolean pollAnswered() {
        boolean any = answered;
        if (any) {
            answered = false;
        }
        return any;
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Whether a call was pending at the last two ticks. */
    public boolean isStalled() {
        return stalled;
    }

    /** Makes every pending call one tick older. */
    public Ages tick() {
        int read = 0;
        int any = 0;
        for (Pending call : pending) {
            call.age++;
            any = Math.max(any, call.age);
            if (call.kind == Kind.READ) {
                read = Math.max(read, call.age);
            }
        }
        stalled = any > 1;
        return new Ages(read, any);
    }
}
