package io.coffer.it.compare;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The results as Markdown. Each figure is printed at once, and the file is rewritten, so that an interrupted run keeps its results. */
final class Table {
    private final List<String> columns;
    private final int rounds;
    private final Path file;

    /** The values by part, line and column. */
    private final Map<Part, Map<String, Map<String, List<Double>>>> parts = new EnumMap<>(Part.class);

    private final Set<List<String>> failed = new HashSet<>();
    private final List<String> notes = new ArrayList<>();

    enum Part {
        RATES("Rate, in units a second"),
        PROCESSOR_TIME("Processor time of all servers, in ms for each unit"),
        RESOURCES("All servers together");

        private final String heading;

        Part(String heading) {
            this.heading = heading;
        }
    }

    Table(List<String> columns, int rounds, Path file) {
        this.columns = columns;
        this.rounds = rounds;
        this.file = file;
    }

    void note(String text) {
        notes.add(text.replaceAll("\\s+", " "));
    }

    void add(Part part, String line, String column, double value) throws IOException {
        cells(part, line).computeIfAbsent(column, _ -> new ArrayList<>()).add(value);
        System.err.println(line + ": " + number(value) + (part == Part.RATES ? "/s" : "")
                + (part == Part.PROCESSOR_TIME ? " ms each" : ""));
        write();
    }

    /** One failed round voids the cell. */
    void fail(String line, String column, String reason) throws IOException {
        if (parts.values().stream().noneMatch(lines -> lines.containsKey(line))) {
            cells(Part.RATES, line);
        }
        failed.add(List.of(line, column));
        note("**`%s` has failed** in \"%s\": %s".formatted(column, line, reason));
        System.err.println(notes.getLast());
        write();
    }

    boolean hasFailures() {
        return !failed.isEmpty();
    }

    private Map<String, List<Double>> cells(Part part, String line) {
        return parts.computeIfAbsent(part, _ -> new LinkedHashMap<>()).computeIfAbsent(line, _ -> new HashMap<>());
    }

    private void write() throws IOException {
        StringBuilder text = new StringBuilder();
        parts.forEach((part, lines) -> {
            text.append("| %s | %s |\n".formatted(part.heading, String.join(" | ", columns)));
            text.append("| --- ".repeat(columns.size() + 1)).append("|\n");
            lines.forEach((line, cells) -> {
                text.append("| ").append(line);
                for (String column : columns) {
                    boolean hasFailed = failed.contains(List.of(line, column));
                    text.append(" | ").append(hasFailed ? "**failed**" : cell(cells.getOrDefault(column, List.of())));
                }
                text.append(" |\n");
            });
            text.append('\n');
        });
        notes.forEach(note -> text.append("- ").append(note).append('\n'));
        Path next = Files.writeString(file.resolveSibling("result.next"), text);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private String cell(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int count = sorted.size();
        if (count == 0) {
            return "not measured";
        }
        return number((sorted.get((count - 1) / 2) + sorted.get(count / 2)) / 2)
                + (count > 1 ? " (%s to %s)".formatted(number(sorted.getFirst()), number(sorted.getLast())) : "")
                + (count < rounds ? ", %d of %d rounds".formatted(count, rounds) : "");
    }

    private static String number(double value) {
        return new DecimalFormat("#,##0.####", DecimalFormatSymbols.getInstance(Locale.ROOT))
                .format(BigDecimal.valueOf(value).round(new MathContext(3)));
    }
}
