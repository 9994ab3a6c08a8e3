package io.coffer.gateway.feature.usage;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.UsageFilter;
import io.coffer.common.metadata.usage.UsageQuery;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.metadata.usage.UsageTotals;
import io.coffer.common.metadata.usage.UsageTotalsReply;
import io.coffer.common.metadata.usage.UsageTotalsReply.SubjectTotals;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads recorded usage. A period ends with the current hour at the latest, and is refused if it begins before the records that are kept. Thread-safe. */
public final class UsageReports {
    private final MetadataService metadata;
    private final InstantSource clock;

    /** The subjects of a report. A filter that names a lower level takes precedence. */
    public enum By {
        TENANT(UsageSubject.TENANT),
        ACCOUNT(UsageSubject.ACCOUNT),
        BUCKET(UsageSubject.BUCKET);

        private final int depth;

        By(int depth) {
            this.depth = depth;
        }
    }

    /** The figure by which subjects are ranked. */
    public enum Order {
        STORED,
        REQUESTS,
        TRAFFIC;

        private long of(UsageRow row) {
            return switch (this) {
                case STORED -> row.storedBytes();
                case REQUESTS -> row.reads() + row.writes() + row.lists() + row.deletes();
                case TRAFFIC -> row.bytesIn() + row.bytesOut();
            };
        }
    }

    /** The intervals of a series, which are counted from the start of its period. */
    public enum Interval {
        HOUR(1),
        DAY(24);

        private final int hours;

        Interval(int hours) {
            this.hours = hours;
        }
    }

    public UsageReports(MetadataService metadata, InstantSource clock) {
        this.metadata = metadata;
        this.clock = clock;
    }

    /**
     * Returns a page of the subjects with usage in the period, sorted by tenant, account and bucket.
     *
     * @param after the {@code next} of the previous page, or empty
     */
    public Page<UsageRow> report(UsagePeriod period, UsageFilter filter, By by, String after, int limit)
            throws RefusedException, RequestException {
        ByteBuffer next = cursor(after);
        List<Integer> ends = boundaries(period, Integer.MAX_VALUE);
        List<UsageRow> rows = new ArrayList<>();
        if (ends.isEmpty()) {
            return new Page<>(rows, "");
        }
        int depth = Math.max(by.depth, filter.depth());
        do {
            UsageTotalsReply page =
                    metadata.query(new UsageQuery.ReadUsage(filter, depth, ends, next, limit - rows.size()));
            for (SubjectTotals found : page.subjects()) {
                rows.add(UsageRow.between(
                        found.subject(),
                        ends.getFirst(),
                        found.totals().getFirst(),
                        ends.getLast(),
                        found.totals().getLast()));
            }
            next = page.next();
        } while (next.hasRemaining() && rows.size() < limit);
        return new Page<>(
                rows,
                StandardCharsets.US_ASCII
                        .decode(Base64.getUrlEncoder().withoutPadding().encode(next.duplicate()))
                        .toString());
    }

    /** Whether the filter selects any usage that is still kept. */
    public boolean hasRecords(UsageFilter filter) throws RefusedException, RequestException {
        long now = clock.millis();
        UsagePeriod kept = new UsagePeriod(Hours.start(Hours.horizon(now)), Hours.start(Hours.of(now) + 1));
        return !report(kept, filter, By.TENANT, "", 1).items().isEmpty();
    }

    /** Returns the subjects with the highest figures, in descending order. */
    public List<UsageRow> top(UsagePeriod period, UsageFilter filter, By by, Order order, int count)
            throws RefusedException, RequestException {
        List<UsageRow> highest = List.of();
        String after = "";
        do {
            Page<UsageRow> page = report(period, filter, by, after, Query.MAX_PAGE);
            highest = Stream.concat(highest.stream(), page.items().stream())
                    .sorted(Comparator.comparingLong(order::of).reversed())
                    .limit(count)
                    .toList();
            after = page.next();
        } while (!after.isEmpty());
        return highest;
    }

    /** Returns a row for every interval, with the sum of the subjects that the filter selects. */
    public List<UsageRow> series(UsagePeriod period, UsageFilter filter, Interval step)
            throws RefusedException, RequestException {
        List<Integer> hours = boundaries(period, step.hours);
        if (hours.isEmpty()) {
            return List.of();
        }
        UsageTotals[] sums = new UsageTotals[hours.size()];
        Arrays.fill(sums, UsageTotals.NONE);
        ByteBuffer next = ByteBuffer.allocate(0);
        do {
            UsageTotalsReply page =
                    metadata.query(new UsageQuery.ReadUsage(filter, filter.depth(), hours, next, Query.MAX_PAGE));
            for (SubjectTotals found : page.subjects()) {
                Arrays.setAll(sums, i -> sums[i].plus(found.totals().get(i)));
            }
            next = page.next();
        } while (next.hasRemaining());
        return IntStream.range(1, sums.length)
                .mapToObj(i ->
                        UsageRow.between(UsageSubject.CLUSTER, hours.get(i - 1), sums[i - 1], hours.get(i), sums[i]))
                .toList();
    }

    /** The start of each interval and the end of the last; empty for a period in the future. */
    private List<Integer> boundaries(UsagePeriod period, int step) throws RequestException {
        int from = hour("from", period.from());
        int to = hour("to", period.to());
        long now = clock.millis();
        if (from < Hours.horizon(now)) {
            throw invalid("usage is kept for %d months, so a period cannot begin before %s"
                    .formatted(Hours.KEPT_MONTHS, Hours.start(Hours.horizon(now))));
        }
        if (from >= to) {
            throw invalid("'from' must be before 'to'");
        }
        int end = Math.min(to, Hours.of(now) + 1);
        List<Integer> hours = new ArrayList<>();
        for (long hour = from; hour < end; hour += step) {
            hours.add((int) hour);
        }
        if (from < end) {
            hours.add(end);
        }
        return hours;
    }

    private static int hour(String name, Instant time) throws RequestException {
        if (time.toEpochMilli() % Hours.MILLIS != 0) {
            throw invalid("'" + name + "' must be a whole hour in UTC");
        }
        return Hours.of(time.toEpochMilli());
    }

    private static ByteBuffer cursor(String after) throws RequestException {
        try {
            return ByteBuffer.wrap(Base64.getUrlDecoder().decode(after));
        } catch (IllegalArgumentException e) {
            throw invalid("'after' must be the field next of the previous page");
        }
    }

    private static RequestException invalid(String message) {
        return new RequestException(RequestError.INVALID_ARGUMENT, message);
    }
}
