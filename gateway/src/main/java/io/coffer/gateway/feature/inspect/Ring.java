package io.coffer.gateway.feature.inspect;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keeps the last items that were added. Thread-safe without locks. */
final class Ring<T> {
    /** A power of two, so that the counter may overflow. */
    static final int SIZE = 256;

    private final AtomicReferenceArray<T> items = new AtomicReferenceArray<>(SIZE);
    private final AtomicInteger added = new AtomicInteger();

    void add(T item) {
        items.setRelease(added.getAndIncrement() & (SIZE - 1), item);
    }

    /** The last added first, except for those that are added meanwhile. */
    Stream<T> items() {
        int last = added.get() - 1;
        return IntStream.range(0, SIZE)
                .mapToObj(age -> items.get((last - age) & (SIZE - 1)))
                .filter(Objects::nonNull);
    }
}
