package io.coffer.common.unit;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;

/** A number of bytes, as people write it: {@code 64 MiB}, {@code 1.5GiB}, {@code 10 GB}, {@code 4096}. */
public record DataSize(long bytes) implements Comparable<DataSize> {
    private static final String[] BINARY = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};
    private static final String[] DECIMAL = {"B", "KB", "MB", "GB", "TB", "PB", "EB"};
    private static final int BITS_PER_UNIT = 10;
    private static final int MAX_DECIMALS = 2;

    public DataSize {
        if (bytes < 0) {
            throw new IllegalArgumentException("negative size " + bytes);
        }
    }

    public static DataSize ofBytes(long bytes) {
        return new DataSize(bytes);
    }

    public static DataSize ofKiB(long count) {
        return new DataSize(Math.multiplyExact(count, 1L << BITS_PER_UNIT));
    }

    public static DataSize ofMiB(long count) {
        return new DataSize(Math.multiplyExact(count, 1L << 2 * BITS_PER_UNIT));
    }

    public static DataSize ofGiB(long count) {
        return new DataSize(Math.multiplyExact(count, 1L << 3 * BITS_PER_UNIT));
    }

    /** Units in any case; KB is 1000 and KiB or Ki 1024 bytes. A size such as {@code 1.1 KiB} is rounded down. */
    public static DataSize parse(String text) {
        try {
            Amount amount = Amount.parse(text);
            BigDecimal number = amount.number();
            String name = amount.unit();
            if (name.matches("(?i)[KMGTPE]")) {
                String start = number.toPlainString() + name.toUpperCase(Locale.ROOT);
                throw new IllegalArgumentException(
                        "'%s' is ambiguous: write %sB for powers of 1000, or %siB for powers of 1024"
                                .formatted(text, start, start));
            }
            long unit = unit(name);
            BigDecimal bytes = number.multiply(BigDecimal.valueOf(unit));
            return new DataSize((unit == 1 ? bytes : bytes.setScale(0, RoundingMode.DOWN)).longValueExact());
        } catch (NumberFormatException e) {
            throw refusal(text, e);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(Typed.quoted(text) + " is not a whole number of bytes below 8 EiB", e);
        }
    }

    private static long unit(String name) {
        if (name.isEmpty()) {
            return 1;
        }
        long decimal = 1;
        for (int i = 0; i < BINARY.length; i++) {
            if (name.equalsIgnoreCase(BINARY[i]) || (name + "B").equalsIgnoreCase(BINARY[i])) {
                return 1L << i * BITS_PER_UNIT;
            }
            if (name.equalsIgnoreCase(DECIMAL[i])) {
                return decimal;
            }
            decimal *= 1000;
        }
        throw new NumberFormatException(name);
    }

    private static IllegalArgumentException refusal(String text, Exception cause) {
        return new IllegalArgumentException(Typed.quoted(text) + " is not a size such as 64 MiB", cause);
    }

    /** For logs: about the same size with three digits. */
    public String rounded() {
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < BINARY.length - 1) {
            value /= 1024;
            unit++;
        }
        return unit == 0
                ? toString()
                : String.format(Locale.ROOT, value < 10 ? "%.2f %s" : "%.1f %s", value, BINARY[unit]);
    }

    /** Exact, with as few digits as a binary or decimal unit allows, as people write a size: {@code 1.5 TB}. */
    public String shortest() {
        String best = toString();
        for (int i = 1; i < BINARY.length; i++) {
            for (String name : List.of(DECIMAL[i], BINARY[i])) {
                BigDecimal number = BigDecimal.valueOf(bytes)
                        .divide(BigDecimal.valueOf(unit(name)))
                        .stripTrailingZeros();
                if (bytes >= unit(name)
                        && number.scale() <= MAX_DECIMALS
                        && number.toPlainString().replace(".", "").length()
                                <= best.replaceAll("\\D", "").length()) {
                    best = number.toPlainString() + " " + name;
                }
            }
        }
        return best;
    }

    @Override
    public int compareTo(DataSize other) {
        return Long.compare(bytes, other.bytes);
    }

    /** Exact, in the largest unit that divides it; {@link #parse} reads it back. */
    @Override
    public String toString() {
        int unit = bytes == 0 ? 0 : Math.min(BINARY.length - 1, Long.numberOfTrailingZeros(bytes) / BITS_PER_UNIT);
        return (bytes >> unit * BITS_PER_UNIT) + " " + BINARY[unit];
    }
}
