package io.coffer.gateway.api.admin.route;

import io.coffer.common.unit.MemoryBudget;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of a route that exports a table, as CSV of RFC 4180. It is built whole, so a failure never leaves a short file. */
public final class Csv {
    private static final int MAX_MEBIBYTES = (int) MemoryBudget.PROCESS.atMost(64);
    private static final Pattern WORD_AND_NUMBERS = Pattern.compile("(\\p{L}{3,})[-./, ]*+[0-9][-./, 0-9]*");
    private static final Pattern TRUTH_VALUE =
            Pattern.compile("true|false|wahr|falsch|vrai|faux|verdadero|verdadeiro|vero|falso|waar|onwaar");
    private static final List<String> MONTHS = Stream.of("en", "de", "es", "fr", "it", "nl", "pt")
            .map(Locale::of)
            .flatMap(language -> Stream.of(Month.values())
                    .map(month -> month.getDisplayName(TextStyle.FULL, language).toLowerCase(language)))
            .toList();

    private final List<byte[]> rows = new ArrayList<>();
    private int length;

    public Csv(List<String> headings) throws AdminException {
        add(headings);
    }

    /** Adds a row. Strings stay text in a spreadsheet; numbers, times and truth values are written plainly. */
    public void add(List<?> cells) throws AdminException {
        rows.add(cells.stream()
                .map(Csv::cell)
                .collect(Collectors.joining(",", "", "\r\n"))
                .getBytes(StandardCharsets.UTF_8));
        length += rows.getLast().length;
        if (length > MAX_MEBIBYTES << 20) {
            throw AdminException.invalid(
                    "the CSV would exceed " + MAX_MEBIBYTES + " MiB: select one tenant or account, or use JSON");
        }
    }

    public int length() {
        return length;
    }

    public ByteBuffer bytes() {
        ByteBuffer all = ByteBuffer.allocate(length);
        rows.forEach(all::put);
        return all.flip();
    }

    private static String cell(Object value) {
        return switch (value) {
            case String name when name.isEmpty() -> "";
            case String name -> (staysText(name) ? "\"" : "\"'") + name.replace("\"", "\"\"") + '"';
            case BigDecimal number -> number.toPlainString();
            default -> value.toString();
        };
    }

    /** Spreadsheets find formulas, numbers, truth values and dates such as {@code mar-1} even between quotes. */
    private static boolean staysText(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        Matcher date = WORD_AND_NUMBERS.matcher(lower);
        String word = date.matches() ? date.group(1) : "";
        return Character.isLetter(name.codePointAt(0))
                && !TRUTH_VALUE.matcher(lower).matches()
                && (word.isEmpty() || MONTHS.stream().noneMatch(month -> month.startsWith(word)));
    }
}
