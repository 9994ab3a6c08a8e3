package io.coffer.common.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OrderedMapTest {
    @Test
    void itsOrderIsTheSameInEachProcess() {
        Map<Integer, String> content =
                IntStream.range(0, 100).boxed().collect(Collectors.toMap(key -> key, String::valueOf));
        Map<Integer, String> ordered = OrderedMap.of(Map.copyOf(content));
        assertThat(ordered).isEqualTo(content);
        assertThat(List.copyOf(ordered.keySet())).isEqualTo(List.copyOf(new HashMap<>(content).keySet()));
        assertThat(OrderedMap.of(ordered)).isSameAs(ordered);
    }

    @Test
    void findingOneChangeLooksAtOnePage() {
        AtomicInteger hashed = new AtomicInteger();
        OrderedMap<Key, Integer> before = OrderedMap.of(IntStream.range(0, 20_000)
                .boxed()
                .collect(Collectors.toMap(number -> new Key(number, hashed), number -> number)));
        hashed.set(0);

        assertThat(before.with(Map.of(new Key(7, hashed), -1), Set.of())
                        .since(before)
                        .changed()
                        .values())
                .containsExactly(-1);
        assertThat(hashed).hasValueLessThan(300);
    }

    private record Key(int number, AtomicInteger hashed) {
        @Override
        public int hashCode() {
            hashed.incrementAndGet();
            return number;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && key.number == number;
        }
    }
}
