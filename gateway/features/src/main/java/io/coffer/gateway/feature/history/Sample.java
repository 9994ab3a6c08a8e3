package io.coffer.gateway.feature.history;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The figures of one interval.
 *
 * @param minute its start, in minutes since 1970
 * @param minutes how many of its minutes were recorded
 */
public record Sample(long minute, long minutes, Traffic traffic, Levels levels) {
    /** The sums over an interval. */
    public record Traffic(
            long clientErrors, long serverErrors, long receivedBytes, long sentBytes, Latencies latencies) {
        public long requests() {
            return latencies.total();
        }

        Traffic plus(Traffic other) {
            return new Traffic(
                    clientErrors + other.clientErrors,
                    serverErrors + other.serverErrors,
                    receivedBytes + other.receivedBytes,
                    sentBytes + other.sentBytes,
                    latencies.plus(other.latencies));
        }
    }

    /** The last known values of an interval. Each may be {@link #UNKNOWN}. */
    public record Levels(long usedBytes, long totalBytes, long objects) {
        public static final long UNKNOWN = -1;

        Levels then(Levels later) {
            Levels space = later.totalBytes == UNKNOWN ? this : later;
            return new Levels(space.usedBytes, space.totalBytes, later.objects == UNKNOWN ? objects : later.objects);
        }
    }

    Sample withObjects(long objects) {
        return new Sample(minute, minutes, traffic, new Levels(levels.usedBytes, levels.totalBytes, objects));
    }

    /** Adds the sample of another process for the same minute. */
    Sample alongside(Sample other) {
        return new Sample(minute, minutes, traffic.plus(other.traffic), levels.then(other.levels));
    }

    /** Sums samples, given in the order of time, into intervals that begin at the multiples of a step. */
    static List<Sample> rollUp(Collection<Sample> samples, long stepMinutes) {
        Map<Long, Sample> sums = new TreeMap<>();
        for (Sample sample : samples) {
            long start = sample.minute - Math.floorMod(sample.minute, stepMinutes);
            sums.merge(
                    start,
                    new Sample(start, sample.minutes, sample.traffic, sample.levels),
                    (sum, next) -> new Sample(
                            start,
                            sum.minutes + next.minutes,
                            sum.traffic.plus(next.traffic),
                            sum.levels.then(next.levels)));
        }
        return List.copyOf(sums.values());
    }

    /** Chooses between two versions of an hour. The choice does not depend on their order, so archiving can be repeated. */
    static Sample fuller(Sample one, Sample other) {
        Comparator<Sample> order =
                Comparator.comparingLong(Sample::minutes).thenComparingLong(sample -> sample.traffic.requests());
        return order.compare(other, one) > 0 ? other : one;
    }
}
