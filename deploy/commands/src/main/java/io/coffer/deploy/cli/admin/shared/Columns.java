package io.coffer.deploy.cli.admin.shared;

import io.coffer.deploy.client.Answers;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The columns of a table whose rows are records of the admin API. A table should fit into 100 characters, apart from a message at the end of a row.
 * Immutable.
 *
 * @param <T> the record of a row
 */
public final class Columns<T extends Record> {
    private static final String GAP = "  ";
    private static final Set<String> BLANK = Set.of("-", "false", "0", "0 B");

    private record Column<T>(String heading, Function<T, String> cell, boolean isOptional) {}

    private final Class<T> type;
    private final List<Column<T>> columns;

    private Columns(Class<T> type, List<Column<T>> columns) {
        this.type = type;
        this.columns = columns;
    }

    public static <T extends Record> Columns<T> of(Class<T> type) {
        return new Columns<>(type, List.of());
    }

    /** Adds a column. Its heading is printed in capitals, and the items of a list with commas between them. */
    public Columns<T> add(String heading, Function<T, ? extends @Nullable Object> value) {
        return with(heading, row -> text(value.apply(row)), false);
    }

    /** Adds a column that is left out while it is empty, false or zero in every row. */
    public Columns<T> optional(String heading, Function<T, ? extends @Nullable Object> value) {
        return with(heading, row -> text(value.apply(row)), true);
    }

    /** Adds a column of sizes, each with its unit. */
    public Columns<T> bytes(String heading, Function<T, @Nullable Long> value) {
        return with(heading, row -> Table.size(value.apply(row)), false);
    }

    public Columns<T> optionalBytes(String heading, Function<T, @Nullable Long> value) {
        return with(heading, row -> Table.size(value.apply(row)), true);
    }

    private Columns<T> with(String heading, Function<T, String> cell, boolean isOptional) {
        Column<T> added = new Column<>(heading.toUpperCase(Locale.ROOT), cell, isOptional);
        return new Columns<>(
                type, Stream.concat(columns.stream(), Stream.of(added)).toList());
    }

    /** The table of these rows, with its headings. */
    public String format(List<T> rows) {
        return format(rows, headingsFor(rows));
    }

    /** The table after an empty line, or nothing if there are no rows. */
    public String paragraph(List<T> rows) {
        return rows.isEmpty() ? "" : "\n" + format(rows);
    }

    List<T> read(JsonNode items) {
        return Answers.readAll(type, items);
    }

    /** The headings of the columns that these rows need. */
    List<String> headingsFor(List<T> rows) {
        return columns.stream()
                .filter(column ->
                        !column.isOptional || !rows.stream().map(column.cell).allMatch(BLANK::contains))
                .map(Column::heading)
                .toList();
    }

    String format(List<T> rows, List<String> headings) {
        List<Column<T>> shown = columns.stream()
                .filter(column -> headings.contains(column.heading))
                .toList();
        return align(Stream.concat(
                        Stream.of(headings),
                        rows.stream()
                                .map(row -> shown.stream()
                                        .map(column -> column.cell.apply(row))
                                        .toList()))
                .toList());
    }

    private static String align(List<List<String>> lines) {
        int[] widths = new int[lines.getFirst().size()];
        for (List<String> cells : lines) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], cells.get(i).length());
            }
        }
        StringBuilder out = new StringBuilder();
        for (List<String> cells : lines) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(cells.get(i))
                        .repeat(' ', widths[i] - cells.get(i).length())
                        .append(GAP);
            }
            out.append(line.toString().stripTrailing()).append('\n');
        }
        return out.toString();
    }

    private static String text(@Nullable Object value) {
        return switch (value) {
            case null -> Table.printable("");
            // A list of one empty text, such as the prefix of a whole bucket, differs from an empty list, which is a
            // dash.
            case Collection<?> items when items.size() == 1 && items.contains("") -> "";
            case Collection<?> items ->
                Table.printable(items.stream().map(String::valueOf).collect(Collectors.joining(",")));
            default -> Table.printable(value.toString());
        };
    }
}
