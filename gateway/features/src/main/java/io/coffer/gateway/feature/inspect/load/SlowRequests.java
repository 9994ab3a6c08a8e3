package io.coffer.gateway.feature.inspect.load;

import io.coffer.common.trace.Timing.Phase;
import io.coffer.gateway.access.request.RequestObserver;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Sums all requests of one gateway in the last minute, and the phases of the slow ones. Thread-safe. */
final class SlowRequests {
    private static final List<Phase> PHASES = List.of(Phase.values());

    /** A failover delays requests for some seconds, which may touch two slices. */
    private static final int LASTING_SLICES = 4;

    private final MinuteCounts all;
    private final MinuteCounts ofPhases;

    /** The last slices in which a slow request was under way. Guarded by itself. */
    private final NavigableSet<Long> slowSlices = new TreeSet<>();

    private final AtomicBoolean hasNew = new AtomicBoolean();

    /** @param slowNanos the time of the slow requests in each phase */
    record Minute(long requests, long bytes, Map<Phase, Long> slowNanos) {
        long allSlowNanos() {
            return slowNanos.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    SlowRequests(long nowNanos) {
        all = new MinuteCounts(3, nowNanos);
        ofPhases = new MinuteCounts(PHASES.size(), nowNanos);
    }

    void add(RequestObserver.Answered request, long nowNanos) {
        all.add(nowNanos, 1, request.received() + request.sent(), request.nanos());
        if (request.isSlow()) {
            hasNew.set(true);
            ofPhases.add(
                    nowNanos, PHASES.stream().mapToLong(request.timing()::nanos).toArray());
            long last = sliceOf(nowNanos);
            long first = Math.max(sliceOf(nowNanos - request.nanos()), oldestSlice(nowNanos));
            synchronized (slowSlices) {
                slowSlices.headSet(oldestSlice(nowNanos)).clear();
                LongStream.rangeClosed(first, last).forEach(slowSlices::add);
            }
        }
    }

    /** Whether a slow request has ended since the last call. */
    boolean pollNew() {
        return hasNew.getAndSet(false);
    }

    /** Whether slow requests were under way during most of the last minute. */
    boolean isLasting(long nowNanos) {
        synchronized (slowSlices) {
            return slowSlices.tailSet(oldestSlice(nowNanos)).size() >= LASTING_SLICES;
        }
    }

    /** Empty unless the slow requests are lasting, and have taken a quarter of the time of all requests. */
    Optional<Minute> ifLasting(long nowNanos) {
        if (!isLasting(nowNanos)) {
            return Optional.empty();
        }
        long[] sums = all.sums(nowNanos);
        long[] phases = ofPhases.sums(nowNanos);
        Map<Phase, Long> slow = new EnumMap<>(Phase.class);
        IntStream.range(0, phases.length).forEach(i -> slow.put(PHASES.get(i), phases[i]));
        return Optional.of(new Minute(sums[0], sums[1], slow)).filter(minute -> minute.allSlowNanos() > sums[2] / 4);
    }

    private static long oldestSlice(long nowNanos) {
        return sliceOf(nowNanos) - MinuteCounts.SLICES + 1;
    }

    private static long sliceOf(long nanos) {
        return Math.floorDiv(nanos, MinuteCounts.SLICE_NANOS);
    }
}
