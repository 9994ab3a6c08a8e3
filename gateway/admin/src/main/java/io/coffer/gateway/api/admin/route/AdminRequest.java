package io.coffer.gateway.api.admin.route;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.safeguard.GuardedCall;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.api.admin.language.Language;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.core.switches.Switch;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request that has passed its route's check of the caller. An operation can read only what its route declares, so the OpenAPI document
 * lacks nothing.
 */
public final class AdminRequest {
    public static final int MAX_LIMIT = 1000;

    private static final Pattern USER_INFO = Pattern.compile("//[^/\"]*@");

    /** Only the part that a client takes for user info, so that no request hides its host from the approvers. */
    private static final Pattern REAL_USER_INFO = Pattern.compile("//[^/?#\"]*@");

    private final Route route;
    private @Nullable Caller caller;
    private final Scope scope;
    private final List<String> segments;
    private final Request http;
    private final Browser browser;
    private Charger charger = (_, _) -> {};
    private final JsonNode body;
    private final Map<String, String> notes = new LinkedHashMap<>();

    /**
     * Refuses a body or a revision that does not fit the route.
     *
     * @param caller null on a route that needs no signature
     * @param segments the segments of the decoded path after {@code /v1}
     * @param body as sent; it is ignored if the route takes none
     */
    public AdminRequest(
            Route route,
            @Nullable Caller caller,
            Scope scope,
            List<String> segments,
            Request http,
            Browser browser,
            String body)
            throws AdminException {
        this.route = route;
        this.caller = caller;
        this.scope = scope;
        this.segments = segments;
        this.http = http;
        this.browser = browser;
        this.body = route.body().isEmpty() ? JsonMapper.shared().createObjectNode() : parse(route, body);
        if (!route.takesRevision() && http.headers().contains(ExpectedRevision.HEADER)) {
            throw AdminException.invalid("this route takes no revision: omit the header " + ExpectedRevision.HEADER);
        }
    }

    private static JsonNode parse(Route route, String text) throws AdminException {
        // A PUT of flags whose body was forgotten would clear them all.
        boolean needed = route.body().stream().anyMatch(Field::required)
                || route.method().equals("PUT")
                        && route.body().stream().allMatch(field -> field.type() == Field.Type.FLAG);
        String given = text.isBlank() && !needed ? "{}" : text;
        JsonNode object;
        try {
            object = JsonReader.tree(given);
        } catch (JsonException e) {
            if (e.isOverLimit()) {
                throw AdminException.invalid("the body cannot be read: " + e.getMessage());
            }
            throw AdminException.invalid(
                    e.duplicate() == null ? "the body is not JSON" : "the field '" + e.duplicate() + "' comes twice");
        }
        if (!object.isObject()) {
            throw AdminException.invalid("the body must be a JSON object");
        }
        List<String> names = route.body().stream().map(Field::name).toList();
        for (String name : object.propertyNames()) {
            // A misspelt member would silently get its default. But a client may send an answer back with its revision.
            if (!names.contains(name) && !(route.takesRevision() && name.equals("revision"))) {
                throw AdminException.invalid("there is no field '" + name + "'; there are " + String.join(", ", names));
            }
        }
        return object;
    }

    /** Charges an authorised read of a bucket's objects to its owner, and may wait for a rate limit. */
    @FunctionalInterface
    public interface Charger {
        void charge(Bucket bucket, RequestClass kind) throws RequestException;
    }

    public AdminRequest chargedBy(Charger ofExchange) {
        charger = ofExchange;
        return this;
    }

    /** Begins the check of the call's protected acts. */
    public ActCheck checkedBy(Safeguards safeguards) {
        ActCheck check = safeguards.begin(new GuardedCall(AuditEvent.Api.ADMIN, route.name(), http, this::arguments));
        caller = caller == null ? null : caller.in(check);
        return check;
    }

    /** See {@link ActCheck#protect}. The approvers see the audited fields and the notes so far. */
    public void protect(Act act, String subject, Object... ids) throws RequestException {
        check().protect(act, subject, ids);
    }

    public ActCheck check() {
        return Objects.requireNonNull(caller().check());
    }

    private GuardedCall.Arguments arguments() {
        Map<String, String> exact = new HashMap<>();
        Map<String, String> shown = new HashMap<>();
        for (Field field : route.query()) {
            if (!parameters(field.name()).isEmpty()) {
                exact.put('?' + field.name(), JsonMapper.shared().writeValueAsString(parameters(field.name())));
                shown.put(field.name(), field.audited() ? "(empty)" : Redaction.HIDDEN);
            }
        }
        for (Field field : route.body()) {
            if (has(field.name()) && field.type() != Field.Type.CODE) {
                exact.put(
                        field.name(),
                        JsonMapper.shared()
                                .writer()
                                .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
                                .writeValueAsString(member(field.name())));
                if (member(field.name()).asString("?").isEmpty()) {
                    shown.put(field.name(), "(empty)");
                } else if (!field.audited()) {
                    shown.put(field.name(), Redaction.HIDDEN);
                }
            }
        }
        givenValues().forEach((name, value) -> {
            if (name.endsWith(Switch.PURGE_HOOK.name()) && !value.equals("(empty)")) {
                shown.put(name, Redaction.HIDDEN);
            } else if (!value.isEmpty()) {
                shown.put(name, REAL_USER_INFO.matcher(value).replaceAll("//" + Redaction.HIDDEN + '@'));
            }
        });
        for (String name : route.parameters()) {
            exact.put('/' + name, path(name));
            shown.put(name, path(name));
        }
        return new GuardedCall.Arguments(shown, GuardedCall.Arguments.of(exact).exact());
    }

    /** SlowDown. */
    public void charge(Bucket bucket, RequestClass kind) throws RequestException {
        charger.charge(bucket, kind);
    }

    public Route route() {
        return route;
    }

    public Caller caller() {
        return Objects.requireNonNull(caller, "the route needs no signature");
    }

    /** The request as its signature was checked, for decisions that S3's rules take. */
    public Request signed() {
        return http;
    }

    public ExpectedRevision expectedRevision() {
        return ExpectedRevision.of(http.headers());
    }

    public Language language() {
        return Language.of(http.headers());
    }

    public Browser browser() {
        return browser;
    }

    public Scope scope() {
        return scope;
    }

    /** A parameter of the path. */
    public String path(String name) {
        return segments.get(route.pattern().indexOf('{' + name + '}'));
    }

    /** Whether the body has this member, with another value than null. */
    public boolean has(String name) {
        return !member(name).isMissingNode();
    }

    /** A string of the body. */
    public String required(String name) throws AdminException {
        String value = optional(name);
        if (value.isEmpty()) {
            throw AdminException.invalid("'" + name + "' is missing");
        }
        return value;
    }

    /** A string of the body; empty when it is not there. */
    public String optional(String name) throws AdminException {
        JsonNode value = member(name);
        if (!value.isMissingNode() && !value.isString()) {
            throw AdminException.invalid("'" + name + "' must be a string");
        }
        return value.asString("");
    }

    /** The text of a document in the body; empty when it is not there. */
    public String document(String name) throws AdminException {
        return member(name).isObject() ? member(name).toString() : optional(name);
    }

    /** An object of strings in the body; empty when it is not there. */
    public Map<String, String> texts(String name) throws AdminException {
        JsonNode object = member(name);
        if (!object.isMissingNode()
                && !(object.isObject() && object.valueStream().allMatch(JsonNode::isString))) {
            throw AdminException.invalid("'" + name + "' must be an object of strings");
        }
        Map<String, String> texts = new LinkedHashMap<>();
        object.forEachEntry((key, value) -> texts.put(key, value.asString()));
        return texts;
    }

    /** An array of strings in the body; empty when it is not there. */
    public List<String> names(String name) throws AdminException {
        JsonNode array = member(name);
        if (!array.isMissingNode() && !(array.isArray() && array.valueStream().allMatch(JsonNode::isString))) {
            throw AdminException.invalid("'" + name + "' must be an array of strings");
        }
        return array.valueStream().map(JsonNode::asString).toList();
    }

    /** A truth value of the body; false when it is not there. */
    public boolean flag(String name) throws AdminException {
        JsonNode value = member(name);
        if (!value.isMissingNode() && !value.isBoolean()) {
            throw AdminException.invalid("'" + name + "' must be true or false");
        }
        return value.asBoolean(false);
    }

    /** A whole number of the body; 0 when it is not there. */
    public int count(String name) throws AdminException {
        JsonNode value = member(name);
        if (!value.isMissingNode() && !(value.isInt() && value.asInt() >= 0)) {
            throw AdminException.invalid("'" + name + "' must be a whole number that is not negative");
        }
        return value.asInt(0);
    }

    /** A whole number of the body that may need 63 bits. */
    public long amount(String name, long ifMissing) throws AdminException {
        JsonNode value = member(name);
        if (value.isMissingNode()) {
            return ifMissing;
        }
        if (!value.isIntegralNumber() || !value.canConvertToLong() || value.asLong() < 0) {
            throw AdminException.invalid("'" + name + "' must be a whole number that is not negative");
        }
        return value.asLong();
    }

    private JsonNode member(String name) {
        requireDeclared(route.body(), name);
        return body.hasNonNull(name) ? body.path(name) : JsonMapper.shared().missingNode();
    }

    /** A parameter of the query; empty when it is not there. */
    public String parameter(String name) {
        requireDeclared(route.query(), name);
        String value = http.query().first(name);
        return value == null ? "" : value;
    }

    /** All values of a parameter of the query. */
    public List<String> parameters(String name) {
        requireDeclared(route.query(), name);
        return http.query().all(name);
    }

    /** A parameter of the query that is true or false; false when it is not there. */
    public boolean switchedOn(String name) throws AdminException {
        return switch (parameter(name)) {
            case "", "false" -> false;
            case "true" -> true;
            default -> throw AdminException.invalid("'" + name + "' must be true or false");
        };
    }

    /** A parameter of the query that names a constant, in any case; empty when it is not there. */
    public <E extends Enum<E>> Optional<E> choice(String name, Class<E> type) throws AdminException {
        String given = parameter(name).toLowerCase(Locale.ROOT);
        E[] choices = type.getEnumConstants();
        List<String> names = Stream.of(choices)
                .map(choice -> choice.name().toLowerCase(Locale.ROOT))
                .toList();
        if (!given.isEmpty() && !names.contains(given)) {
            throw AdminException.invalid("'" + name + "' must be one of " + String.join(", ", names));
        }
        return given.isEmpty() ? Optional.empty() : Optional.of(choices[names.indexOf(given)]);
    }

    /** Whether the query names a page. Lists that have always come whole still do so if it does not. */
    public boolean asksForPage() {
        return !parameter("limit").isEmpty() || !parameter("after").isEmpty();
    }

    public int limit() throws AdminException {
        return limit(MAX_LIMIT);
    }

    public int limit(int most) throws AdminException {
        String text = parameter("limit");
        if (text.isEmpty()) {
            return most;
        }
        try {
            int limit = Integer.parseInt(text);
            if (limit >= 1 && limit <= most) {
                return limit;
            }
        } catch (NumberFormatException e) {
            // Said below.
        }
        throw AdminException.invalid("'limit' must be 1 to " + most);
    }

    /** Adds a value to the audit event, such as the id of what was made. It must be no secret. */
    public void note(String name, String value) {
        notes.put(name, value);
    }

    /** The values of the audited fields, and the notes. */
    public Map<String, String> auditedValues() {
        Map<String, String> values = givenValues();
        values.replaceAll((_, value) -> USER_INFO.matcher(value).replaceAll("//"));
        return values;
    }

    private Map<String, String> givenValues() {
        Map<String, String> values = new LinkedHashMap<>();
        route.query().stream()
                .filter(Field::audited)
                .forEach(field -> values.put(
                        field.name(),
                        field.type() == Field.Type.NAMES
                                ? String.join(", ", parameters(field.name()))
                                : parameter(field.name())));
        route.body().stream().filter(Field::audited).forEach(field -> putAudited(values, field));
        values.putAll(notes);
        return values;
    }

    private void putAudited(Map<String, String> values, Field field) {
        JsonNode value = member(field.name());
        if (field.type() == Field.Type.TEXTS) {
            value.forEachEntry((key, text) ->
                    values.put(field.name() + '.' + key, text.asString("").isEmpty() ? "(empty)" : text.asString("")));
        } else {
            values.put(field.name(), value.isContainer() ? value.toString() : value.asString(""));
        }
    }

    private void requireDeclared(List<Field> fields, String name) {
        if (fields.stream().noneMatch(field -> field.name().equals(name))) {
            throw new IllegalStateException(route.name() + " does not declare '" + name + "'");
        }
    }
}
