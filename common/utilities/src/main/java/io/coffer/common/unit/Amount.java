package io.coffer.common.unit;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A number and the unit after it, which may be empty. */
record Amount(BigDecimal number, String unit) {
    /**
     * A decimal comma has one or two digits after it, because {@code 1,000} means different numbers in different languages. The digits are
     * bounded, because the work of {@link BigDecimal} grows with their square.
     */
    private static final Pattern FORM = Pattern.compile("(\\p{Nd}{1,100},\\p{Nd}{1,2}|[\\p{Nd}.]{1,100}) ?(\\p{L}*)");

    /** @throws NumberFormatException if the text has another form */
    static Amount parse(String text) {
        Matcher parts = FORM.matcher(Typed.words(text));
        if (!parts.matches()) {
            throw new NumberFormatException("not a number with a unit");
        }
        return new Amount(new BigDecimal(parts.group(1).replace(',', '.')), parts.group(2));
    }
}
