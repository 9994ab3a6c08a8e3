package io.coffer.common.suite;

import java.time.Duration;
import java.util.Random;
import java.util.stream.LongStream;

/**
 * The seeds of randomized tests. Ordinary builds always take the same ones, so that their result depends on the code alone. {@code -Dseed=}
 * replays one seed, and {@code -Dcoffer.search.seconds=} takes new ones.
 */
public final class Seeds {
    private static final Long REPLAYED = Long.getLong("seed");
    private static final Long SEARCH_SECONDS = Long.getLong("coffer.search.seconds");

    /** One run of a simulation. */
    public interface Run {
        void with(long seed) throws Exception;
    }

    private Seeds() {}

    public static boolean isReplay() {
        return REPLAYED != null;
    }

    static boolean isSearch() {
        return SEARCH_SECONDS != null;
    }

    /** The seed of a test that makes a single run. It is a new one in the slow tier and in a search, so the test must print it. */
    public static long one() {
        if (isReplay()) {
            return REPLAYED;
        }
        return Suite.isThorough() || SEARCH_SECONDS != null ? System.nanoTime() : 1;
    }

    /** The seeds of a parameterized test: a share of those below {@code count}, and in a search as many new ones. */
    public static LongStream some(int count) {
        if (isReplay()) {
            return LongStream.of(REPLAYED);
        }
        return SEARCH_SECONDS == null ? LongStream.range(0, Suite.share(count)) : new Random().longs(count);
    }

    /**
     * Runs a simulation with each seed that once failed and then with {@link Suite#share a share} of the seeds below {@code count}. A search
     * takes new seeds until its time is over.
     *
     * @return the number of runs
     */
    public static int simulate(String name, int count, long[] onceFailed, Run run) {
        int runs = 0;
        long last = 0;
        for (var seeds = seeds(count, onceFailed).iterator(); seeds.hasNext(); runs++) {
            last = seeds.nextLong();
            try {
                run.with(last);
            } catch (AssertionError | Exception e) {
                throw new AssertionError(
                        "%s fails with -Dseed=%d%s: %s"
                                .formatted(name, last, Suite.isThorough() ? " -Dcoffer.thorough=true" : "", reason(e)),
                        e);
            }
        }
        System.out.printf("%s: %d seeds passed, the last one was %d%n", name, runs, last);
        return runs;
    }

    /** The same for a simulation without a seed that once failed. */
    public static int simulate(String name, int count, Run run) {
        return simulate(name, count, new long[0], run);
    }

    private static LongStream seeds(int count, long[] onceFailed) {
        if (isReplay()) {
            return LongStream.of(REPLAYED);
        }
        if (SEARCH_SECONDS == null) {
            return LongStream.concat(LongStream.of(onceFailed), LongStream.range(0, Suite.share(count)));
        }
        long end = System.nanoTime() + Duration.ofSeconds(SEARCH_SECONDS).toNanos();
        // Searches that begin a millisecond apart share no seed.
        long first = System.currentTimeMillis() * 1_000_000;
        return LongStream.iterate(first, seed -> seed == first || System.nanoTime() - end < 0, seed -> seed + 1);
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }
}
