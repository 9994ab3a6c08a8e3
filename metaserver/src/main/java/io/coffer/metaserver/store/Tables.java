package io.coffer.metaserver.store;

import io.coffer.metaserver.command.Outcome;

/** The tables that every group has, as {@code docs/internals/formats/metadata-rows.md} describes them. The others are in the packages of their subjects. */
public final class Tables {
    /** One row, which every store has from its beginning. */
    public static final Table<GroupFormat> FORMAT = new Table<>(Family.META, GroupFormat.CODEC);

    public static final byte[] FORMAT_ROW = Keys.utf8("format");

    /** Rows {@link #CLOCK}, {@link #EXPIRED}, and the heads of the reclaim queue: numbers. */
    public static final Table<Long> NUMBERS = new Table<>(Family.META, ScalarRows.NUMBER);

    public static final Table<Outcome> REQUESTS = new Table<>(Family.REQUESTS, ScalarRows.OUTCOME);

    /** The last tick of the group's clock. */
    public static final byte[] CLOCK = Keys.utf8("clock");

    /** Requests born before this many milliseconds since 1970 have been forgotten. */
    public static final byte[] EXPIRED = Keys.utf8("expired");

    /** In {@link #NUMBERS}: which commands the rules have failed on, as {@code Failures} counts them; absent before the first. */
    public static final byte[] FAILURES = Keys.utf8("failures");

    /** In {@link #NUMBERS}: index of the last entry with such a command. */
    public static final byte[] FAILED_AT = Keys.utf8("failed_at");

    /** The lock clock, microseconds since 1970. */
    public static final byte[] LOCK_CLOCK = Keys.utf8("lock_clock");

    private Tables() {}
}
