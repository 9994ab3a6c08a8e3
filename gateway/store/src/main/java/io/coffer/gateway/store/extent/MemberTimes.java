package io.coffer.gateway.store.extent;

import io.coffer.common.cluster.Volume;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Work;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Sums the time that each member of a volume takes for its chunk of one extent, and adds it to the {@link Timing} of the request. Used by the thread of
 * the extent's writer, except {@link #committed}.
 */
final class MemberTimes {
    private final Timing timing = Timing.current();
    private final Volume volume;
    private final long[] appendNanos;
    private final long[] bytes;
    private final AtomicLongArray commitNanos;
    private final BitSet failed = new BitSet();
    private boolean reported;

    MemberTimes(Volume volume) {
        this.volume = volume;
        this.appendNanos = new long[volume.members().size()];
        this.bytes = new long[appendNanos.length];
        this.commitNanos = new AtomicLongArray(appendNanos.length);
    }

    /** The request waits for the disks until the scope is closed. */
    Work.Scope waiting() {
        return timing.in(Timing.Phase.DISKS);
    }

    void appended(int index, long nanos, int length) {
        appendNanos[index] += nanos;
        bytes[index] += length;
    }

    /** Notes the time of a commit, or the time after which the writer has given it up. */
    void committed(int index, long nanos) {
        commitNanos.set(index, nanos);
    }

    void failed(int index) {
        failed.set(index);
    }

    /** Only the first call counts. */
    void report() {
        for (int index = 0; !reported && index < bytes.length; index++) {
            if (bytes[index] > 0 || failed.get(index)) {
                timing.called(
                        volume.members().get(index).disk(),
                        appendNanos[index] + commitNanos.get(index),
                        failed.get(index) ? 0 : bytes[index],
                        failed.get(index));
            }
        }
        reported = true;
    }
}
