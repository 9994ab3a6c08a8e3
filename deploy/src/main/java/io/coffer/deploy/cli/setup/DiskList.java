package io.coffer.deploy.cli.setup;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Edits a list of paths at the top level of a YAML file, in brackets or with dashes, and leaves every other character as it is. It is no parser:
 * the caller loads the result, and compares it with the list that it wants.
 */
record DiskList(String key, String text) {
    private static final String ITEM = "\"[^\"\\n]*\"|'[^'\\n]*'|[^\\s\\[\\],#]+(?: +[^\\s\\[\\],#]+)*";
    private static final Pattern IN_BRACKETS = Pattern.compile("#.*|[\\],]|" + ITEM);

    /** A line with an item, a comment or nothing. */
    private static final Pattern LINE = Pattern.compile("\\G(?:( *- +)(" + ITEM + "))?[ \\t]*(?:#.*)?(?:\\R|\\z)");

    DiskList with(String path) {
        String item = '"' + path + '"';
        String newline = text.contains("\r\n") ? "\r\n" : "\n";
        Matcher head = head();
        if (!head.find()) {
            return replace(text.length(), text.length(), newline + key + ": [" + item + "]" + newline);
        }
        if (head.group(1) != null) {
            List<MatchResult> items =
                    inBrackets(head).stream().filter(token -> !isComma(token)).toList();
            int end = items.isEmpty() ? head.end() : items.getLast().end();
            return replace(end, end, (items.isEmpty() ? "" : ", ") + item);
        }
        List<MatchResult> lines = withDashes(head);
        if (lines.isEmpty()) {
            return this;
        }
        MatchResult last = lines.getLast();
        return replace(
                last.end(), last.end(), (last.group().endsWith("\n") ? "" : newline) + last.group(1) + item + newline);
    }

    DiskList without(String path) {
        Matcher head = head();
        if (!head.find()) {
            return this;
        }
        if (head.group(1) == null) {
            return withDashes(head).stream()
                    .filter(line -> names(line.group(2), path))
                    .findFirst()
                    .map(line -> replace(line.start(), line.end(), ""))
                    .orElse(this);
        }
        List<MatchResult> tokens = inBrackets(head);
        for (int i = 0; i < tokens.size(); i++) {
            MatchResult item = tokens.get(i);
            if (names(item.group(), path)) {
                if (i + 1 < tokens.size()) {
                    MatchResult comma = tokens.get(i + 1);
                    int end = text.startsWith(" ", comma.end()) ? comma.end() + 1 : comma.end();
                    return replace(comma.start(), end, "").replace(item.start(), item.end(), "");
                }
                int start = i > 0 ? tokens.get(i - 1).start() : item.start();
                return replace(
                        text.substring(start, item.start()).contains("#") ? item.start() : start, item.end(), "");
            }
        }
        return this;
    }

    private Matcher head() {
        return Pattern.compile("(?m)^\uFEFF?" + key + "[ \\t]*:(\\s*\\[)?").matcher(text);
    }

    /** The items and the commas. */
    private List<MatchResult> inBrackets(Matcher head) {
        return IN_BRACKETS
                .matcher(text)
                .region(head.end(), text.length())
                .results()
                .takeWhile(token -> !token.group().equals("]"))
                .filter(token -> !token.group().startsWith("#"))
                .toList();
    }

    private List<MatchResult> withDashes(Matcher head) {
        return LINE.matcher(text)
                .region(head.end(), text.length())
                .results()
                .filter(line -> line.group(1) != null)
                .toList();
    }

    private static boolean isComma(MatchResult token) {
        return token.group().equals(",");
    }

    private static boolean names(String item, String path) {
        return item.replaceAll("^[\"']|[\"']$", "").equals(path);
    }

    private DiskList replace(int start, int end, String other) {
        return new DiskList(key, text.substring(0, start) + other + text.substring(end));
    }
}
