package io.coffer.common.suite;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Gives a parser damaged inputs. Each must get a result or the parser's declared refusal, and may allocate only in proportion to its length.
 * In the slow tier and in a search, the processor time must not grow much faster than a repetition either.
 *
 * <p>A seed decides the damage: extreme numbers and dates, escapes, declared lengths, and the repetition of a piece up to the longest input. No input
 * may overflow the stack, and each may allocate 8 MiB besides its proportional part. A repetition that is 16 times as long may take 64 times the
 * processor time. Coverage is not measured.
 *
 * @param samples valid inputs, whose characters stand for bytes
 * @param maxBytes the longest input that can reach the parser
 * @param bytesForEachByte the allocations that each byte of an input may cause
 */
public record Fuzzer(
        String name,
        List<String> samples,
        int maxBytes,
        Class<? extends Exception> refusal,
        Parser parser,
        int bytesForEachByte) {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** The bounds count all allocations, of which most are garbage at once. */
    private static final long BYTES_FOR_ANY_INPUT = 8 << 20;

    /** A repetition that is so many times as long may cost four times as much more. Quadratic work costs sixteen times as much more. */
    private static final int GROWTH = 16;

    /** The ratio of shorter measurements is noise. */
    private static final long MEASURABLE_NANOS = Duration.ofMillis(20).toNanos();

    /** The refusal of a parser that has a result for every input. */
    public static final class Never extends Exception {
        private static final long serialVersionUID = 1;

        private Never() {}
    }

    public interface Parser {
        void parse(String input) throws Exception;
    }

    public Fuzzer(String name, List<String> samples, int maxBytes, Class<? extends Exception> refusal, Parser parser) {
        this(name, samples, maxBytes, refusal, parser, 1000);
    }

    public static Fuzzer named(String name, List<Fuzzer> all) {
        return all.stream().filter(one -> one.name.equals(name)).findFirst().orElseThrow();
    }

    public static byte[] bytes(String input) {
        return input.getBytes(StandardCharsets.ISO_8859_1);
    }

    public static String input(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** The input for a parser that gets decoded text. */
    public static String text(String input) {
        return new String(bytes(input), StandardCharsets.UTF_8);
    }

    public void run(long seed, int inputs) {
        Mutator mutator = new Mutator(new SplittableRandom(seed ^ name.hashCode()));
        for (int i = 0; i < inputs; i++) {
            check(mutator.mutate(samples, maxBytes));
        }
    }

    public void check(Mutant mutant) {
        check(mutant, Suite.isThorough() || Seeds.isSearch() || Seeds.isReplay());
    }

    void check(Mutant mutant, boolean timed) {
        try {
            String input = mutant.text();
            long allowed = BYTES_FOR_ANY_INPUT + (long) bytesForEachByte * input.length();
            long start = THREADS.getCurrentThreadCpuTime();
            long allocated = allocated(input);
            boolean measurable = THREADS.getCurrentThreadCpuTime() - start > MEASURABLE_NANOS;
            // The first run may have loaded classes.
            if (allocated > allowed && allocated(input) > allowed) {
                throw new AssertionError("too much memory: " + allocated + " bytes for " + input.length());
            }
            if (timed && measurable && mutant.times() >= GROWTH) {
                checkGrowth(input, mutant.withTimes(mutant.times() / GROWTH).text());
            }
        } catch (Exception | AssertionError | StackOverflowError | OutOfMemoryError e) {
            // Seeds reports the message of the innermost cause, so the failure is no cause.
            AssertionError fault = new AssertionError(name + " fails on " + mutant + " with " + e);
            fault.addSuppressed(e);
            throw fault;
        }
    }

    private void checkGrowth(String input, String shorter) throws Exception {
        long little = ProcessorTime.of(3, _ -> parse(shorter));
        long much = ProcessorTime.of(3, _ -> parse(input));
        if (much > MEASURABLE_NANOS && much > 4 * GROWTH * little) {
            throw new AssertionError(
                    "too much work: %d ns, and %d ns for a %dth of the repetition".formatted(much, little, GROWTH));
        }
    }

    private long allocated(String input) throws Exception {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        parse(input);
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    private void parse(String input) throws Exception {
        try {
            parser.parse(input);
        } catch (Exception e) {
            // A subclass is an accident, such as a NumberFormatException in place of a refusal with a message.
            if (e instanceof RuntimeException ? e.getClass() != refusal : !refusal.isInstance(e)) {
                throw e;
            }
        }
    }
}
