package io.coffer.gateway.access.federation;

import io.coffer.common.unit.HeapShare;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Limits how often this gateway lets the directory try a wrong password for one person. Thread-safe. */
final class WrongPasswords {
    /** After so many wrong tries in a row there is one in each {@link #PAUSE}. */
    static final int FREE_TRIES = 5;

    static final Duration PAUSE = Duration.ofMinutes(5);

    /** The number of people whose wrong tries are remembered. Names that the directory does not know take no room. */
    private static final int MAX_PEOPLE = HeapShare.WRONG_PASSWORDS.entries(200);

    private final InstantSource clock;

    /** One person's tries follow one another, so that many at once are neither too many guesses nor mistaken for guesses. */
    private final List<Object> turns = Stream.generate(Object::new).limit(64).toList();

    /** Strictly the least recently used entry is evicted. A cache that may evict a new entry would let a guesser reset the count. */
    private final Map<String, Tries> byOrigin = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Tries> eldest) {
            return size() > MAX_PEOPLE;
        }
    });

    private record Tries(int wrong, Instant last) {}

    enum Outcome {
        RIGHT,
        WRONG,
        NOT_TRIED
    }

    /** Asks the directory whether the password is right. */
    @FunctionalInterface
    interface Attempt {
        boolean run() throws IOException;
    }

    WrongPasswords(InstantSource clock) {
        this.clock = clock;
    }

    Outcome attempt(String origin, Attempt attempt) throws IOException {
        synchronized (turns.get(Math.floorMod(origin.hashCode(), turns.size()))) {
            Tries before = byOrigin.getOrDefault(origin, new Tries(0, Instant.EPOCH));
            if (before.wrong() >= FREE_TRIES
                    && Duration.between(before.last(), clock.instant()).abs().compareTo(PAUSE) < 0) {
                return Outcome.NOT_TRIED;
            }
            if (attempt.run()) {
                byOrigin.remove(origin);
                return Outcome.RIGHT;
            }
            byOrigin.put(origin, new Tries(before.wrong() + 1, clock.instant()));
            return Outcome.WRONG;
        }
    }
}
