package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.unit.DataSize;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Shows documents to people: lists in columns, single ones line by line. */
public final class Table {
    private static final String GAP = "  ";

    /** Matches the names of members that are numbers of bytes. */
    private static final Pattern BYTES = Pattern.compile("(?i)bytes(In|Out)?$");

    private static final String OPTIONAL = "?";
    private static final Set<String> BLANK = Set.of("-", "false", "0", "0 B");

    /** Control characters, including those that change the direction of text. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

    private Table() {}

    /** The columns that these items need, without the marks of the optional ones. */
    static List<String> shown(JsonNode items, List<String> columns) {
        List<String> shown = new ArrayList<>();
        for (String column : columns) {
            String member = column.replace(OPTIONAL, "");
            if (member.equals(column)
                    || items.valueStream().anyMatch(item -> !BLANK.contains(text(member, item.path(member))))) {
                shown.add(member);
            }
        }
        return shown;
    }

    /**
     * Tables should fit into 100 columns, apart from a message at the end of a row.
     *
     * @param wanted names of members, in order; each is its column's heading. One that ends with a question mark is left out while it is empty, false or zero in every row
     */
    public static String of(JsonNode items, List<String> wanted) {
        List<String> columns = shown(items, wanted);
        List<List<String>> rows = new ArrayList<>();
        rows.add(columns.stream().map(Table::heading).toList());
        for (JsonNode item : items) {
            rows.add(columns.stream()
                    .map(column -> text(column, item.path(column)))
                    .toList());
        }
        int[] widths = new int[columns.size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        StringBuilder out = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i))
                        .repeat(' ', widths[i] - row.get(i).length())
                        .append(GAP);
            }
            out.append(line.toString().stripTrailing()).append('\n');
        }
        return out.toString();
    }

    /** Formats each member of a document as a line. Revisions are for programs, so they are left out. */
    public static String of(JsonNode document) {
        Map<String, String> lines = new LinkedHashMap<>();
        document.forEachEntry((name, value) -> lines.put(name, text(name, value)));
        lines.keySet().removeIf(name -> name.equals("revision") || name.endsWith("Revision"));
        return lines(lines);
    }

    /** Like {@link #of(JsonNode)}, but without the members that are lists of records, which need tables of their own. */
    static String withoutTables(JsonNode document, Class<? extends Record> type) {
        ObjectNode lines = (ObjectNode) document.deepCopy();
        for (RecordComponent member : type.getRecordComponents()) {
            if (member.getGenericType() instanceof ParameterizedType list
                    && list.getActualTypeArguments()[0] instanceof Class<?> item
                    && item.isRecord()) {
                lines.remove(member.getName());
            }
        }
        return of(lines);
    }

    /** Formats each entry as a line, with the values aligned. */
    public static String lines(Map<String, ?> values) {
        int width = values.keySet().stream().mapToInt(String::length).max().orElse(0);
        StringBuilder out = new StringBuilder();
        values.forEach((name, value) -> out.append(name)
                .repeat(' ', width - name.length())
                .append(GAP)
                .append(printable(value.toString()))
                .append('\n'));
        return out.toString();
    }

    /** A number of bytes with its unit, or a dash for null. */
    public static String size(@Nullable Long bytes) {
        if (bytes == null) {
            return "-";
        }
        return bytes < 0 ? bytes.toString() : DataSize.ofBytes(bytes).rounded();
    }

    /** {@code accountId} becomes {@code ACCOUNT ID}. */
    private static String heading(String member) {
        // "SIZE BYTES" would name a unit, but each cell has its own.
        String name = member.replaceFirst(
                "^(size|total|free|left|kept|lost|written|stored|scanned|rewritten|locked|copied|incoming|outgoing|quota)Bytes$",
                "$1");
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            if (Character.isUpperCase(name.charAt(i))) {
                out.append(' ');
            }
            out.append(name.charAt(i));
        }
        return out.toString().toUpperCase(Locale.ROOT);
    }

    public static String text(String name, JsonNode value) {
        if (value.isArray()) {
            return CONTROL.matcher(names(value)).replaceAll("?");
        }
        if (value.isIntegralNumber() && BYTES.matcher(name).find()) {
            return size(value.asLong());
        }
        String text = value.isObject() ? value.toString() : value.asString("");
        return printable(text);
    }

    /** A map as one cell, in JSON. */
    public static String json(Map<String, String> map) {
        return JsonMapper.shared().writeValueAsString(map);
    }

    /** A dash for the empty text. Control characters are replaced, because tenants write these texts and operators read them in a terminal. */
    public static String printable(String text) {
        return text.isEmpty() ? "-" : CONTROL.matcher(text).replaceAll("?");
    }

    /** Joins a list's items with commas; an item that is an object is shown by its node. */
    private static String names(JsonNode list) {
        StringJoiner names = new StringJoiner(",");
        names.setEmptyValue("-");
        for (JsonNode item : list) {
            names.add(item.isObject() ? item.path("node").asString("?") : item.asString("?"));
        }
        return names.toString();
    }
}
