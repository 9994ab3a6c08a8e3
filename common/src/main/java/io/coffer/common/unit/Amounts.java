package io.coffer.common.unit;

import java.math.BigDecimal;

/** The number before a unit. */
final class Amounts {
    /** The work of {@link BigDecimal} grows with the square of the digits. */
    private static final int MAX_DIGITS = 100;

    private Amounts() {}

    /** @throws NumberFormatException if the text is no number, or a longer one than any size or duration needs */
    static BigDecimal parse(String digits) {
        if (digits.length() > MAX_DIGITS) {
            throw new NumberFormatException("more than " + MAX_DIGITS + " digits");
        }
        return new BigDecimal(digits);
    }
}
