package io.coffer.gateway.core.audit;

import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A record as it is read from a file, with the fields of docs/operate/audit.md. An omitted field is empty or 0.
 *
 * @param api the field {@code interface}
 */
public record AuditRecord(
        String time,
        String node,
        String series,
        String request,
        String api,
        String operation,
        String target,
        String tenant,
        String account,
        String principal,
        String key,
        String claimed,
        String from,
        String outcome,
        long status,
        String code,
        String why,
        long part,
        long dropped,
        Map<String, String> details) {
    /** The detail that lists deleted keys, one on each line. */
    public static final String KEYS = "keys";

    /** The details that name the subject of an admin call whose path does not, such as a creation. */
    private static final List<String> NAMING_DETAILS = List.of("name", "accessKey", "alias", "bucket");

    /** Empty if the line is damaged or incomplete. */
    static Optional<AuditRecord> parse(String line) {
        try {
            JsonNode record = JsonReader.read(line);
            return record.isObject() ? Optional.of(of(texts(record), texts(record.path("details")))) : Optional.empty();
        } catch (JsonException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static Map<String, String> texts(JsonNode object) {
        Map<String, String> texts = new LinkedHashMap<>();
        object.forEachEntry(
                (name, value) -> texts.put(name, value.isString() || value.isNumber() ? value.asString() : ""));
        return texts;
    }

    private static AuditRecord of(Map<String, String> fields, Map<String, String> details) {
        return new AuditRecord(
                fields.getOrDefault("time", ""),
                fields.getOrDefault("node", ""),
                fields.getOrDefault("series", ""),
                fields.getOrDefault("request", ""),
                fields.getOrDefault("interface", ""),
                fields.getOrDefault("operation", ""),
                fields.getOrDefault("target", ""),
                fields.getOrDefault("tenant", ""),
                fields.getOrDefault("account", ""),
                fields.getOrDefault("principal", ""),
                fields.getOrDefault("key", ""),
                fields.getOrDefault("claimed", ""),
                fields.getOrDefault("from", ""),
                fields.getOrDefault("outcome", ""),
                Long.parseLong(fields.getOrDefault("status", "0")),
                fields.getOrDefault("code", ""),
                fields.getOrDefault("why", ""),
                Long.parseLong(fields.getOrDefault("part", "0")),
                Long.parseLong(fields.getOrDefault("dropped", "0")),
                details);
    }

    /** The record without its node, and without the reason, which can describe the buckets, policies and keys of other tenants. */
    AuditRecord forTenant() {
        return new AuditRecord(
                time, "", series, request, api, operation, target, tenant, account, principal, key, claimed, from,
                outcome, status, code, "", part, dropped, details);
    }

    String sender() {
        return SearchText.sender(account, principal, claimed);
    }

    /** The target, and the path of each deleted key or the names of an admin call's subject. */
    Stream<String> targets() {
        Stream<String> others = api.equals("admin")
                ? Stream.concat(
                        Stream.of(target.replace("/accounts/-", "/accounts/" + account)),
                        NAMING_DETAILS.stream().map(name -> details.getOrDefault(name, "")))
                : Stream.empty();
        Stream<String> deleted = details.getOrDefault(KEYS, "").lines().map(each -> target + '/' + each);
        return Stream.of(Stream.of(target), deleted, others).flatMap(values -> values);
    }

    /** Whether a search for free text finds the record. */
    boolean mentions(SearchText text) {
        return text.is(api) || text.is((status + " " + code).strip()) || text.isTime(time) || text.isPartOf(texts());
    }

    private Stream<String> texts() {
        List<String> fields =
                List.of(node, request, operation, tenant, account, principal, sender(), key, claimed, from, code, why);
        return Stream.of(fields.stream(), targets(), details.values().stream()).flatMap(values -> values);
    }
}
