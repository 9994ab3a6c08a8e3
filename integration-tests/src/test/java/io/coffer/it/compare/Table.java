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
    private final Set<List<String>> skipped = new HashSet<>();
    private final List<String> notes = new ArrayList<>();

    enum Part {
        RATES("Rate, in units a second"),
        PROCESSOR_TIME("Processor time of all servers, in ms for each unit"),
        SHARES("Rate, divided by that of plain S3 on the same store"),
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
                + (part == Part.PROCESSOR_TIME ? " ms each" : "")
                + (part == Part.SHARES ? " of plain S3" : ""));
        write();
    }

    /** One failed round voids the cell. */
    void fail(String line, String column, String reason) throws IOException {
        addLine(line);
        failed.add(List.of(line, column));
        note("**`%s` has failed** in \"%s\": %s".formatted(column, line, reason));
        System.err.println(notes.getLast());
        write();
    }

    /** Each reason is noted once. */
    void skip(String line, String column, String reason) throws IOException {
        addLine(line);
        skipped.add(List.of(line, column));
        String note = "`%s` has n/a in a row because %s.".formatted(column, reason);
        if (!notes.contains(note)) {
            note(note);
        }
        System.err.println(line + ": n/a, because " + reason);
        write();
    }

    private void addLine(String line) {
        if (parts.values().stream().noneMatch(lines -> lines.containsKey(line))) {
            cells(Part.RATES, line);
        }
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
            boolean divides = columns.size() == 2 && part != Part.SHARES;
            text.append(
                    "| %s | %s |%s\n".formatted(part.heading, String.join(" | ", columns), divides ? " Ratio |" : ""));
            text.append("| --- ".repeat(columns.size() + (divides ? 2 : 1))).append("|\n");
            lines.forEach((line, cells) -> {
                text.append("| ").append(line);
                for (String column : columns) {
                    text.append(" | ").append(cell(List.of(line, column), cells.getOrDefault(column, List.of())));
                }
                text.append(divides ? " | " + ratio(line, cells) : "").append(" |\n");
            });
            text.append('\n');
        });
        notes.forEach(note -> text.append("- ").append(note).append('\n'));
        Path next = Files.writeString(file.resolveSibling("result.next"), text);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The median of the first column, divided by that of the second. */
    private String ratio(String line, Map<String, List<Double>> cells) {
        List<Double> medians = columns.stream()
                .filter(column -> cells.containsKey(column) && !failed.contains(List.of(line, column)))
                .map(column -> median(cells.getOrDefault(column, List.of())))
                .toList();
        return medians.size() == 2 && medians.getLast() > 0 ? number(medians.getFirst() / medians.getLast()) : "";
    }

    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private String cell(List<String> place, List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int count = sorted.size();
        if (failed.contains(place)) {
            return "**failed**";
        }
        if (count == 0) {
            return skipped.contains(place) ? "n/a" : "not measured";
        }
        return number(median(sorted))
                + (count > 1 ? " (%s to %s)".formatted(number(sorted.getFirst()), number(sorted.getLast())) : "")
                + (count < rounds ? ", %d of %d rounds".formatted(count, rounds) : "");
    }

    private static String number(double value) {
        return new DecimalFormat("#,##0.####", DecimalFormatSymbols.getInstance(Locale.ROOT))
                .format(BigDecimal.valueOf(value).round(new MathContext(3)));
    }
}
