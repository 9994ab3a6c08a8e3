package io.coffer.gateway.api.admin.monitoring;

import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.history.MetricHistory;
import io.coffer.gateway.feature.history.Sample;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** The history in the admin API. Thread-safe. */
public final class HistoryOperations {
    private final MetricHistory history;

    HistoryOperations(MetricHistory history) {
        this.history = history;
    }

    public record HistoryRange(
            @Meaning("The start of the first interval.") String from,
            @Meaning("The start of the present minute.") String to,
            long stepSeconds,

            @Meaning("Intervals in which no gateway ran are omitted.")
            List<HistoryPoint> points) {}

    public record HistoryPoint(
            @Meaning("The start of the interval.") String time,

            @Meaning("The recorded part of the interval, by which a sum is divided to get a rate.")
            long seconds,

            long requests,
            @Meaning("Responses with a status of 4xx.") long clientErrors,
            @Meaning("Responses with a status of 5xx.") long serverErrors,
            long receivedBytes,
            long sentBytes,

            @Meaning("The median duration of a request; null without requests.") @Nullable
            Double p50Millis,

            @Nullable Double p99Millis,

            @Meaning("This and the next two are the last known values of the interval, or null.") @Nullable
            Long usedBytes,

            @Nullable Long totalBytes,
            @Nullable Long objects) {
        static HistoryPoint of(Sample sample) {
            Sample.Traffic traffic = sample.traffic();
            return new HistoryPoint(
                    text(sample.minute()),
                    60 * sample.minutes(),
                    traffic.requests(),
                    traffic.clientErrors(),
                    traffic.serverErrors(),
                    traffic.receivedBytes(),
                    traffic.sentBytes(),
                    known(traffic.latencies().millis(0.5)),
                    known(traffic.latencies().millis(0.99)),
                    known(sample.levels().usedBytes()),
                    known(sample.levels().totalBytes()),
                    known(sample.levels().objects()));
        }

        private static @Nullable Double known(OptionalDouble value) {
            return value.isPresent() ? value.getAsDouble() : null;
        }

        private static @Nullable Long known(long level) {
            return level == Sample.Levels.UNKNOWN ? null : level;
        }
    }

    HistoryRange show(AdminRequest request) throws AdminException, RequestException {
        long last = minutes(request, "last", MetricHistory.HOUR);
        long shortest = last <= MetricHistory.DAY ? 1 : MetricHistory.HOUR;
        long step = minutes(request, "step", shortest);
        if (step % shortest != 0) {
            throw AdminException.invalid("'step' must be whole hours for a range of more than a day");
        }
        long now = history.minute();
        long from = Math.min(Math.ceilDiv(now - last, step), now / step) * step;
        return new HistoryRange(
                text(from),
                text(now),
                60 * step,
                history.since(from, step).stream().map(HistoryPoint::of).toList());
    }

    private static long minutes(AdminRequest request, String name, long otherwise) throws AdminException {
        Duration given = Times.duration(name, request.parameter(name), Duration.ofMinutes(otherwise));
        long minutes = given.toMinutes();
        if (minutes < 1 || minutes > MetricHistory.KEPT || !given.equals(Duration.ofMinutes(minutes))) {
            throw AdminException.invalid("'" + name + "' must be whole minutes, from 1 min to "
                    + MetricHistory.KEPT / MetricHistory.DAY + " d");
        }
        return minutes;
    }

    private static String text(long minute) {
        return Times.text(Duration.ofMinutes(minute).toMillis());
    }
}
