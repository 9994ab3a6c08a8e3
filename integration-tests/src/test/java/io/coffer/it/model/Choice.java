package io.coffer.it.model;

import java.util.Collections;
import java.util.List;
import java.util.Random;

/** An action of a client or an operator, and its weight among the others. */
record Choice(String name, int weight, Runnable action) {
    /** A deck with as many cards of each choice as its weight. */
    static Deck<Choice> deck(long seed, List<Choice> choices) {
        return new Deck<>(
                choices.stream()
                        .flatMap(choice -> Collections.nCopies(choice.weight, choice).stream())
                        .toList(),
                seed);
    }

    static <T> T any(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
