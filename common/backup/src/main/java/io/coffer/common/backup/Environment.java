package io.coffer.common.backup;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;

/**
 * The clocks, threads and randomness that a repository uses, and the size of its units of work.
 *
 * @param pieceBytes the size of a piece. A writer holds a few pieces in memory
 */
record Environment(
        WallClock clock,
        Ticker ticker,
        Pause pause,
        Threads threads,
        SecureRandom random,
        PassphraseCost cost,
        int pieceBytes) {
    static final int PIECE_BYTES = 8 << 20;

    /** Sleeps, or advances a simulated clock. */
    interface Pause {
        void sleep(Duration time) throws InterruptedIOException;
    }

    static Environment system(WallClock clock) {
        return system(clock, PIECE_BYTES);
    }

    static Environment system(WallClock clock, int pieceBytes) {
        return new Environment(
                clock,
                Ticker.SYSTEM,
                Environment::sleep,
                Threads.PLATFORM,
                new SecureRandom(),
                PassphraseCost.DEFAULT,
                pieceBytes);
    }

    private static void sleep(Duration time) throws InterruptedIOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Returns this many random bytes in hexadecimal. */
    String randomHex(int bytes) {
        return HexFormat.of().formatHex(randomBytes(bytes));
    }
}
