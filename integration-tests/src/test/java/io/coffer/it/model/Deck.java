package io.coffer.it.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Deals cards in a random order, and each once before any comes again. So even a short run has nearly every kind of fault and act. */
final class Deck<T> {
    private final List<T> all;
    private final Random random;
    private final List<T> left = new ArrayList<>();

    Deck(List<T> all, long seed) {
        this.all = all;
        this.random = new Random(seed);
    }

    T next() {
        if (left.isEmpty()) {
            left.addAll(all);
            Collections.shuffle(left, random);
        }
        return left.removeLast();
    }
}
