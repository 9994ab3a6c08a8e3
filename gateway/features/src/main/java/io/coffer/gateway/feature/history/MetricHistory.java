package io.coffer.gateway.feature.history;

import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskClass;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The history of the cluster's main figures: a day by the minute, and thirteen months by the hour. Each gateway adds its own minutes to pages
 * that all share. Thread-safe.
 */
public final class MetricHistory {
    private static final Logger LOG = LoggerFactory.getLogger(MetricHistory.class);

    /** Lengths in minutes. */
    public static final long HOUR = 60;

    public static final long DAY = 24 * HOUR;
    public static final long KEPT = 397 * DAY;

    private static final long MINUTE_MILLIS = 60_000;

    /** Minutes without requests or a new count of objects are stored in batches, so that an idle store rarely writes. */
    private static final int IDLE_BATCH = 15;

    /** The minutes that are kept in memory while they cannot be stored. */
    private static final long MAX_UNSTORED = 12 * HOUR;

    private static final long GROWTH_MINUTES = 10;
    private static final Duration LAST_WRITE = Duration.ofSeconds(1);

    private final ClusterMapCache maps;
    private final InstantSource clock;
    private final HistoryPages pages;
    private final TrafficMeter meter = new TrafficMeter();

    /** Tells this process from all others, including earlier ones on its node. */
    private final long writer;

    /** By their numbers, with which a page recognises a repeated write. */
    private final ConcurrentNavigableMap<Long, Sample> unstored = new ConcurrentSkipListMap<>();

    // Guarded by this.
    private long lastNumber;
    private long openMinute;

    private volatile Estimate growth = new Estimate(0, OptionalLong.empty());

    private final Map<DiskClass, Estimate> classGrowth = new ConcurrentHashMap<>();

    /** The last hour for which this process has stored the space of the disk classes. */
    private volatile long classesHour;

    /** The count of objects in the last minute that this process has stored. */
    private volatile long storedObjects = Sample.Levels.UNKNOWN;

    private record Estimate(long minute, OptionalLong perDay) {}

    public MetricHistory(MetadataService metadata, ClusterMapCache maps, InstantSource clock, RandomGenerator random) {
        this.maps = maps;
        this.clock = clock;
        this.pages = new HistoryPages(metadata);
        this.writer = random.nextLong() >>> 1;
        this.openMinute = minute();
    }

    public RequestObserver observer() {
        return meter;
    }

    /** The present time, in minutes since 1970. */
    public long minute() {
        return clock.millis() / MINUTE_MILLIS;
    }

    /** @param objects the number of objects, if this process knows it */
    public Job job(LongSupplier objects) {
        Supplier<Duration> untilNextMinute =
                () -> Duration.ofMillis(MINUTE_MILLIS - clock.millis() % MINUTE_MILLIS + 50);
        return Job.every(JobKind.HISTORY, untilNextMinute, () -> record(objects.getAsLong()))
                .firstAfter(Duration.ZERO);
    }

    /** Ends the open minute if it is over, and stores the minutes that are due. */
    public void record(long objects) throws RefusedException, RequestException {
        if (isMinuteOver()) {
            endMinute(levels(_ -> true, objects));
        }
        if (unstored.size() >= IDLE_BATCH || hasNews()) {
            store();
            storeClasses();
        }
    }

    /** Stores the last requests of a process that stops. Unreachable metadata delay the stop by a second at most. */
    public void finish() throws InterruptedException {
        endMinute(new Sample.Levels(Sample.Levels.UNKNOWN, Sample.Levels.UNKNOWN, Sample.Levels.UNKNOWN));
        if (unstored.size() > 1 || hasNews()) {
            Thread write = Thread.startVirtualThread(() -> {
                try {
                    store();
                } catch (RefusedException | RequestException e) {
                    LOG.debug("the last minutes of the metric history were not stored", e);
                }
            });
            write.join(LAST_WRITE);
            write.interrupt();
        }
    }

    private synchronized boolean isMinuteOver() {
        return openMinute != minute();
    }

    private synchronized void endMinute(Sample.Levels levels) {
        unstored.put(++lastNumber, new Sample(openMinute, 1, meter.drain(), levels));
        unstored.headMap(lastNumber - MAX_UNSTORED, true).clear();
        openMinute = minute();
    }

    private Sample.Levels levels(Predicate<Disk> counted, long objects) {
        try {
            List<Disk> disks = maps.get().disks().values().stream()
                    .filter(disk -> disk.state() != Disk.State.FAILED && counted.test(disk))
                    .toList();
            long total = disks.stream().mapToLong(Disk::totalBytes).sum();
            return new Sample.Levels(
                    Math.max(
                            0, total - disks.stream().mapToLong(Disk::freeBytes).sum()),
                    total,
                    objects);
        } catch (RequestException _) {
            // The requests of an outage are worth recording even without the capacity.
            return new Sample.Levels(Sample.Levels.UNKNOWN, Sample.Levels.UNKNOWN, objects);
        }
    }

    /** Only one gateway counts the objects, and it may serve no requests itself. The others learn its count from the stored minutes. */
    private boolean hasNews() {
        return unstored.values().stream()
                .anyMatch(sample -> sample.traffic().requests() > 0
                        || (sample.levels().objects() != Sample.Levels.UNKNOWN
                                && sample.levels().objects() != storedObjects));
    }

    private void store() throws RefusedException, RequestException {
        SortedMap<Long, Sample> batch = new TreeMap<>(unstored);
        for (long hour : hoursOf(batch)) {
            pages.add(hour, writer, batch);
            unstored.headMap(batch.lastKey(), true).values().removeIf(sample -> sample.minute() / HOUR == hour);
        }
        if (!batch.isEmpty()) {
            storedObjects = batch.lastEntry().getValue().levels().objects();
        }
    }

    private void storeClasses() throws RefusedException, RequestException {
        long hour = minute() / HOUR;
        List<DiskClass> classes = maps.get().diskClasses();
        if (hour != classesHour && classes.size() > 1) {
            for (DiskClass one : classes) {
                pages.add(
                        one,
                        new Sample(
                                hour * HOUR,
                                1,
                                new Sample.Traffic(0, 0, 0, 0, Latencies.NONE),
                                levels(disk -> disk.diskClass().equals(one), Sample.Levels.UNKNOWN)));
            }
            classesHour = hour;
        }
    }

    private static List<Long> hoursOf(SortedMap<Long, Sample> numbered) {
        return numbered.values().stream()
                .map(sample -> sample.minute() / HOUR)
                .distinct()
                .toList();
    }

    /**
     * Returns the intervals from a minute until now, without those in which no gateway ran.
     *
     * @param step in minutes; unless it is a multiple of an hour, only the last day is available
     */
    public List<Sample> since(long from, long step) throws RequestException {
        long now = minute();
        // Copied first, so that a minute that is being stored is found here or in its page.
        SortedMap<Long, Sample> own = new TreeMap<>(unstored);
        SortedMap<Long, Sample> found =
                step % HOUR == 0 ? hours(from, now, own) : minutes(Math.max(from, now - DAY), now, own);
        return withLastCount(Sample.rollUp(
                found.subMap(from, Math.max(from, now + 1)).values(), step));
    }

    /** A changed count of objects is stored at once, so an interval without a count has that of the interval before it. */
    private static List<Sample> withLastCount(List<Sample> samples) {
        List<Sample> counted = new ArrayList<>();
        for (Sample sample : samples) {
            boolean keepsItsOwn = counted.isEmpty() || sample.levels().objects() != Sample.Levels.UNKNOWN;
            counted.add(
                    keepsItsOwn
                            ? sample
                            : sample.withObjects(counted.getLast().levels().objects()));
        }
        return counted;
    }

    private SortedMap<Long, Sample> minutes(long from, long to, SortedMap<Long, Sample> own) throws RequestException {
        SortedMap<Long, Sample> minutes = new TreeMap<>();
        for (long hour = from / HOUR; hour <= to / HOUR; hour++) {
            minutes.putAll(pages.minutesOf(hour).with(writer, own).samples());
        }
        return minutes;
    }

    private SortedMap<Long, Sample> hours(long from, long to, SortedMap<Long, Sample> own) throws RequestException {
        Map<Long, SamplePage> recent = pages.allMinutes();
        hoursOf(own).forEach(hour -> recent.putIfAbsent(hour, SamplePage.empty(hour)));
        List<Sample> all = new ArrayList<>(pages.hours(from, to));
        recent.values()
                .forEach(page -> all.addAll(
                        Sample.rollUp(page.with(writer, own).samples().values(), HOUR)));
        return all.stream().collect(Collectors.toMap(Sample::minute, hour -> hour, Sample::fuller, TreeMap::new));
    }

    /** The daily growth of the used bytes over the last two weeks; empty during the first day. It is computed every ten minutes. */
    public OptionalLong growthPerDay() throws RequestException {
        long now = minute();
        Estimate known = growth;
        if (Math.abs(now - known.minute()) >= GROWTH_MINUTES) {
            known = new Estimate(now, Growth.perDay(since(now - Growth.WINDOW_MINUTES, HOUR)));
            growth = known;
        }
        return known.perDay();
    }

    /** The same for one disk class, whose history begins when the store has several. */
    public OptionalLong growthPerDay(DiskClass diskClass) throws RequestException {
        long now = minute();
        Estimate known = classGrowth.get(diskClass);
        if (known == null || Math.abs(now - known.minute()) >= GROWTH_MINUTES) {
            known = new Estimate(now, Growth.perDay(pages.hoursOf(diskClass, now - Growth.WINDOW_MINUTES, now)));
            classGrowth.put(diskClass, known);
        }
        return known.perDay();
    }
}
