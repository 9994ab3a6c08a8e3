package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.unit.DataSize;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Shows a single document to people, line by line. {@link Columns} shows lists. */
public final class Table {
    private static final String GAP = "  ";

    /** Matches the names of members that are numbers of bytes. */
    private static final Pattern BYTES = Pattern.compile("(?i)bytes(In|Out)?$");

    /** Control characters, including those that change the direction of text. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

    private Table() {}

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
