package io.coffer.gateway.access.form;

import io.coffer.common.text.SavedText;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads policies, which are JSON in Base64; their size is bounded with the form's. InvalidPolicyDocument for what is none. */
final class PostPolicyReader {
    private static final Pattern TIME =
            Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?Z");

    /** Digits that a long has room for, and that no size has. */
    private static final Pattern SIZE = Pattern.compile("[0-9]{1,18}");

    /** Amazon documents this escape beside JSON's. */
    private static final String ESCAPES = "$";

    private static final String LENGTH = "content-length-range";

    private PostPolicyReader() {}

    static PostPolicy read(String base64) throws RequestException {
        JsonNode members = json(base64);
        if (!members.isObject()) {
            throw invalidJson();
        }
        for (String name : members.propertyNames()) {
            if (!name.equals("expiration") && !name.equals("conditions")) {
                throw FormErrors.invalidPolicy("Unexpected: '" + name.toLowerCase(Locale.ROOT) + "'");
            }
        }
        long expires = expiration(members.get("expiration"));
        JsonNode conditions = members.get("conditions");
        if (conditions == null) {
            throw FormErrors.invalidPolicy("Policy missing conditions.");
        }
        if (!conditions.isArray()) {
            throw FormErrors.invalidPolicy("Invalid 'conditions' value: must be a List.");
        }
        List<PolicyCondition> read = new ArrayList<>(conditions.size());
        for (JsonNode item : conditions) {
            read.add(condition(item));
        }
        return new PostPolicy(expires, read);
    }

    private static JsonNode json(String base64) throws RequestException {
        byte[] bytes;
        try {
            // A field may be wrapped into lines.
            bytes = Base64.getDecoder().decode(base64.replaceAll("[ \t\r\n]", ""));
        } catch (IllegalArgumentException e) {
            throw FormErrors.invalidPolicy("Invalid JSON.");
        }
        try {
            return JsonReader.read(SavedText.decode(ByteBuffer.wrap(bytes)), ESCAPES);
        } catch (IOException | JsonException e) {
            throw invalidJson();
        }
    }

    private static RequestException invalidJson() {
        return FormErrors.invalidPolicy("Invalid JSON.");
    }

    private static long expiration(@Nullable JsonNode value) throws RequestException {
        if (value == null) {
            throw FormErrors.invalidPolicy("Policy missing expiration.");
        }
        String text = text(value);
        try {
            if (TIME.matcher(text).matches()) {
                return Instant.parse(text).toEpochMilli();
            }
        } catch (DateTimeException e) {
            // refused below, as is what only looks like a time
        }
        throw FormErrors.invalidPolicy("Invalid 'expiration' value: '" + text + "'");
    }

    private static String text(JsonNode value) throws RequestException {
        if (value.isString()) {
            return value.asString();
        }
        throw invalidJson();
    }

    private static PolicyCondition condition(JsonNode item) throws RequestException {
        if (!item.isContainer()) {
            throw FormErrors.invalidPolicy("Invalid condition test: must be a List or Object.");
        }
        return item.isObject() ? simple(item) : list(item);
    }

    private static PolicyCondition simple(JsonNode members) throws RequestException {
        if (members.size() != 1) {
            throw FormErrors.invalidPolicy(
                    "Invalid Simple-Condition: Simple-Conditions must have exactly one property specified.");
        }
        Map.Entry<String, JsonNode> only = members.properties().iterator().next();
        if (!only.getValue().isString() && !only.getValue().isNull()) {
            throw FormErrors.invalidPolicy("Invalid Simple-Condition: value must be a string.");
        }
        return new PolicyCondition.Exact("$" + only.getKey(), text(only.getValue()));
    }

    private static PolicyCondition list(JsonNode items) throws RequestException {
        if (items.isEmpty()) {
            throw FormErrors.invalidPolicy("Invalid Condition: missing operation identifier.");
        }
        String operation = text(items.get(0)).toLowerCase(Locale.ROOT);
        boolean known = operation.equals("eq") || operation.equals("starts-with") || operation.equals(LENGTH);
        if (!known) {
            throw FormErrors.invalidPolicy("Invalid Condition: unknown operation '" + operation + "'.");
        }
        if (items.size() != 3) {
            throw FormErrors.invalidPolicy("Invalid " + operation + ": wrong number of arguments.");
        }
        JsonNode one = items.get(1);
        JsonNode other = items.get(2);
        if (operation.equals(LENGTH)) {
            return length(number(one), number(other));
        }
        return operation.equals("eq")
                ? new PolicyCondition.Exact(text(one), text(other))
                : new PolicyCondition.StartsWith(text(one), text(other));
    }

    /** As it was written; the same in quotes means the same. */
    private static String number(JsonNode value) throws RequestException {
        if (!value.isNumber()) {
            return text(value);
        }
        String literal = value.asString();
        if (literal.startsWith("-")) {
            throw FormErrors.invalidPolicy("Invalid " + LENGTH + ": sizes must not be negative.");
        }
        if (!SIZE.matcher(literal).matches()) {
            throw invalidJson();
        }
        return literal;
    }

    private static PolicyCondition length(String min, String max) {
        boolean sizes = SIZE.matcher(min).matches() && SIZE.matcher(max).matches();
        return sizes
                ? new PolicyCondition.Length(new SizeRange(Long.parseLong(min), Long.parseLong(max)))
                : new PolicyCondition.Never(PolicyCondition.list(LENGTH, min, max));
    }
}
