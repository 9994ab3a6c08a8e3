package io.coffer.common.metadata.rate;

import java.util.Locale;

/** The kinds of traffic that a rate limit can restrict. */
public enum Rate {
    READS,
    WRITES,
    LISTS,
    BYTES_IN,
    BYTES_OUT;

    /** The lowest possible limit. A slower transfer would look dead to its client. */
    public long minimum() {
        return this == BYTES_IN || this == BYTES_OUT ? 1024 : 1;
    }

    /** The name in messages. */
    public String words() {
        return label().replace('_', ' ');
    }

    /** The name in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
