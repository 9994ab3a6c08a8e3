package io.coffer.common.unit;

/** Reads rates per second as people type them. A wrong text gives an {@link IllegalArgumentException} that names the cause. */
public final class RateText {
    private RateText() {}

    /** Reads {@code 500} or {@code 500/s}. */
    public static long requests(String text) {
        String amount = amount(text);
        if (!amount.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException(Typed.quoted(text) + " is not a whole number of requests such as 500/s");
        }
        return Long.parseLong(amount);
    }

    /** Reads {@code 10MB/s}, {@code 10MiB}, {@code 100Mbit/s} or {@code 100Mbps}, and returns bytes. */
    public static long bytes(String text) {
        String amount = amount(text).replaceFirst("Bps$", "B").replaceFirst("bps$", "bit");
        if (amount.matches("[0-9., ]+(?i:[kmgt])b?")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is ambiguous: write a unit such as MB/s or MiB/s for bytes, or Mbit/s for bits");
        }
        String size = amount.replaceFirst("(?i)bits?$", "B");
        try {
            return DataSize.parse(size).bytes() / (size.equals(amount) ? 1 : Byte.SIZE);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    Typed.quoted(text) + " is not a bandwidth such as 1.5MB/s or 100Mbit/s", e);
        }
    }

    private static String amount(String text) {
        String amount = Typed.words(text).replaceFirst("(?i) */ *s(ec|econd)?$", "");
        if (amount.contains("/")) {
            throw new IllegalArgumentException(Typed.quoted(text) + " is not per second, as all rate limits are");
        }
        return amount;
    }
}
