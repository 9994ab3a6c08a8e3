package io.coffer.it.compare;

import java.util.List;

/**
 * The objects or entries on which a feature is timed. The sizes are no powers of two, so they fit no buffer, cell or page exactly.
 *
 * @param size {@code small} or {@code large}
 */
record Input(String size, int count, long bytes, String noun) {
    private static final int MIB = 1 << 20;

    enum Kind {
        /** For work that grows with the bytes. */
        DATA,
        /** For work that grows with the keys of a bucket. */
        KEYS,
        /** For work that grows with the buckets, users or access keys. */
        ENTRIES;

        List<Input> inputs(Turn turn) {
            return switch (this) {
                case DATA ->
                    List.of(
                            new Input("small", turn.scaled(3000), 23_000, "objects"),
                            new Input("large", 2, Math.max(2, turn.scaled(130)) * 1_000_003L, "objects"));
                case KEYS ->
                    List.of(new Input("small", 130, 70, "keys"), new Input("large", turn.scaled(70_000), 70, "keys"));
                case ENTRIES ->
                    List.of(new Input("small", 13, 70, "entries"), new Input("large", turn.scaled(900), 70, "entries"));
            };
        }
    }

    double units() {
        return bytes > MIB ? (double) count * bytes / MIB : count;
    }

    /** The end of a line of the table, with its unit. */
    String describe() {
        return noun.equals("objects")
                ? "%,d objects of %,d kB, %s".formatted(count, bytes / 1000, bytes > MIB ? "MiB" : noun)
                : "%,d %s, %s".formatted(count, noun, noun);
    }
}
