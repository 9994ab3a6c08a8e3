package io.coffer.it.release;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Types the lines of a page on the machines that their prompts name, as in {@code store-1# coffer admin status}. The prompt {@code each#} stands for every
 * host in turn, and {@code others#} for all but the first. A join line is replaced by the one that a command has printed last.
 */
final class PageTypist {
    private static final Pattern JOIN_LINE = Pattern.compile("coffer join \\S+:9100 \\S+");

    private final ManualPage page;
    private final Rack rack;

    /** The words of the page that stand for values of this run. */
    private final Map<String, String> values = new LinkedHashMap<>();

    private volatile String joinLine = "";

    /** A command with the name of its machine. */
    record Line(String machine, String command) {
        Line on(String other) {
            return new Line(other, command);
        }

        Line after(String prefix) {
            return new Line(machine, prefix + command);
        }
    }

    PageTypist(ManualPage page, Rack rack) {
        this.page = page;
        this.rack = rack;
    }

    void put(String words, String value) {
        values.put(words, value);
    }

    List<Line> lines(String heading) throws IOException {
        List<Line> lines = new ArrayList<>();
        for (String text : page.commands(heading).lines().toList()) {
            String[] parts = text.split("# ", 2);
            Line line = new Line(parts[0], parts[1]);
            switch (line.machine()) {
                case "each", "others" ->
                    rack.numbers().stream()
                            .skip(line.machine().equals("each") ? 0 : 1)
                            .forEach(number -> lines.add(line.on("store-" + number)));
                default -> lines.add(line);
            }
        }
        return lines;
    }

    /** The command with the values of this run. */
    String command(Line line) {
        String command = JOIN_LINE.matcher(line.command()).replaceFirst(Matcher.quoteReplacement(joinLine));
        for (Map.Entry<String, String> value : values.entrySet()) {
            command = command.replace(value.getKey(), value.getValue());
        }
        return command;
    }

    /** Returns the output. Fails if the command does. */
    String type(Line line) throws IOException, InterruptedException {
        String output = rack.host(line.machine()).sh(command(line));
        Rack.note(line.machine() + "# " + line.command() + "\n" + output.indent(4));
        readJoinLine(output);
        return output;
    }

    /** Returns the output of all. */
    String type(List<Line> lines) throws IOException, InterruptedException {
        StringBuilder output = new StringBuilder();
        for (Line line : lines) {
            output.append(type(line));
        }
        return output.toString();
    }

    /** Returns whether the output has a join line. */
    boolean readJoinLine(String output) {
        List<String> printed =
                JOIN_LINE.matcher(output).results().map(one -> one.group()).toList();
        if (!printed.isEmpty()) {
            joinLine = printed.getLast();
        }
        return !printed.isEmpty();
    }
}
