package io.coffer.gateway.core.policy;

import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads the statements of one policy. Used by one thread. */
final class StatementReader {
    private static final Set<String> ELEMENTS = Set.of(
            "Sid",
            "Effect",
            "Principal",
            "NotPrincipal",
            "Action",
            "NotAction",
            "Resource",
            "NotResource",
            "Condition");

    /** Keys that only these actions have; a statement that asks others for them is a mistake. */
    private static final Map<ConditionKey.Name, Set<String>> LISTING_KEYS = Map.of(
            ConditionKey.Name.S3_PREFIX, Set.of("s3:ListBucket", "s3:ListBucketVersions"),
            ConditionKey.Name.S3_DELIMITER, Set.of("s3:ListBucket", "s3:ListBucketVersions"),
            ConditionKey.Name.S3_MAX_KEYS, Set.of("s3:ListBucket", "s3:ListBucketVersions"));

    private static final Pattern ACTION = Pattern.compile("\\*|[A-Za-z0-9-]{1,64}:[A-Za-z0-9*?_-]{1,128}");

    /** The services whose actions MinIO's policies name without a resource. */
    private static final Pattern WITHOUT_RESOURCE = Pattern.compile("(?i)(?:admin|kms|sts):.*");

    private final PolicyDocument.Kind kind;
    private final Resource.InS3 bucket;
    private final Template.Syntax syntax;

    /**
     * @param bucket the one whose policy it is; ignored for other kinds
     * @param variables whether the policy's version has variables
     */
    StatementReader(PolicyDocument.Kind kind, Resource.InS3 bucket, boolean variables) {
        this.kind = kind;
        this.bucket = bucket;
        this.syntax = new Template.Syntax(true, variables, kind != PolicyDocument.Kind.BUCKET);
    }

    /** @param number the statement's position in its policy, from 1 */
    Statement read(JsonNode json, int number) throws RequestException {
        JsonNode members = members(json);
        for (String name : members.propertyNames()) {
            if (!ELEMENTS.contains(name)) {
                throw Malformed.policy("Unknown field " + Malformed.echo(name));
            }
        }
        String name = "statement " + number;
        if (members.has("Sid") && !text(members.get("Sid")).isEmpty()) {
            name += " (" + text(members.get("Sid")) + ")";
        }
        boolean allows = allows(members);
        boolean hasPrincipals = kind != PolicyDocument.Kind.IDENTITY;
        if (!hasPrincipals && has(members, "Principal")) {
            throw Malformed.policy("Policy document should not specify a principal.");
        }
        boolean exceptPrincipals = hasPrincipals && excludes(members, "Principal");
        boolean exceptActions = excludes(members, "Action");
        boolean hasResources = kind == PolicyDocument.Kind.BUCKET || has(members, "Resource");
        boolean exceptResources = hasResources && excludes(members, "Resource");
        if (allows && exceptPrincipals) {
            throw Malformed.policy("Allow with NotPrincipal is not allowed.");
        }
        List<PrincipalName> principals =
                hasPrincipals ? principals(value(members, "Principal", exceptPrincipals)) : List.of();
        List<String> patterns = texts(value(members, "Action", exceptActions));
        List<ResourcePattern> resources = hasResources
                ? resources(value(members, "Resource", exceptResources))
                : List.of(new ResourcePattern.Everything());
        for (String pattern : patterns) {
            switch (kind) {
                case BUCKET -> checkOfBucket(pattern, exceptActions || exceptResources ? null : resources);
                case IDENTITY -> checkOfIdentity(pattern, hasResources, exceptActions);
                case TRUST -> checkOfTrust(pattern);
            }
        }
        List<Condition> conditions = conditions(members.get("Condition"));
        if (kind == PolicyDocument.Kind.BUCKET && !exceptActions) {
            requireKeysApply(conditions, patterns);
        }
        return new Statement(
                name,
                allows,
                principals,
                exceptPrincipals,
                new Actions(patterns),
                exceptActions,
                resources,
                exceptResources,
                conditions);
    }

    /** @param resources one of which the action must act on; null when the statement excepts actions or resources */
    private static void checkOfBucket(String pattern, @Nullable List<ResourcePattern> resources)
            throws RequestException {
        Set<String> meant = S3Actions.matching(pattern);
        if (meant.isEmpty()) {
            throw Malformed.action(pattern);
        }
        if (resources != null) {
            requireSubject(meant, resources);
        }
    }

    private static void checkOfIdentity(String pattern, boolean hasResources, boolean excepted)
            throws RequestException {
        if (!ACTION.matcher(pattern).matches()) {
            throw Malformed.action(pattern);
        }
        if (!hasResources && (excepted || !WITHOUT_RESOURCE.matcher(pattern).matches())) {
            throw Malformed.policy("Policy statement must contain resources.");
        }
    }

    private static void checkOfTrust(String pattern) throws RequestException {
        if (!ACTION.matcher(pattern).matches()
                || !pattern.toLowerCase(Locale.ROOT).startsWith("sts:")) {
            throw Malformed.policy("A trust policy may only specify STS actions: " + Malformed.echo(pattern));
        }
    }

    private static boolean has(JsonNode members, String name) {
        return members.has(name) || members.has("Not" + name);
    }

    private static boolean allows(JsonNode members) throws RequestException {
        JsonNode effect = members.get("Effect");
        if (effect == null) {
            throw Malformed.policy("Missing required field Effect");
        }
        String text = text(effect);
        return switch (text) {
            case "Allow" -> true;
            case "Deny" -> false;
            default -> throw Malformed.policy("Invalid effect: " + Malformed.echo(text));
        };
    }

    /** Whether a statement says what it isn't about; it must say either. */
    private static boolean excludes(JsonNode members, String name) throws RequestException {
        boolean excludes = members.has("Not" + name);
        if (excludes == members.has(name)) {
            throw excludes ? Malformed.syntax() : Malformed.policy("Missing required field " + name);
        }
        return excludes;
    }

    private static JsonNode value(JsonNode members, String name, boolean excluded) {
        return members.path(excluded ? "Not" + name : name);
    }

    private List<PrincipalName> principals(JsonNode json) throws RequestException {
        if (json.isString()) {
            if (!json.asString().equals("*")) {
                throw Malformed.principal(json.asString());
            }
            return List.of(new PrincipalName.Everyone());
        }
        if (!json.isObject() || json.isEmpty()) {
            throw Malformed.principal("neither * nor a list of accounts");
        }
        List<PrincipalName> principals = new ArrayList<>();
        for (Map.Entry<String, JsonNode> type : json.properties()) {
            for (String text : texts(type.getValue())) {
                boolean federated =
                        kind == PolicyDocument.Kind.TRUST && type.getKey().equals("Federated");
                principals.add(federated ? PrincipalName.federated(text) : PrincipalName.parse(type.getKey(), text));
            }
        }
        return List.copyOf(principals);
    }

    private List<ResourcePattern> resources(JsonNode json) throws RequestException {
        List<ResourcePattern> resources = new ArrayList<>();
        for (String arn : texts(json)) {
            resources.add(
                    switch (kind) {
                        case BUCKET -> ResourcePattern.ofBucket(arn, bucket, syntax);
                        case IDENTITY -> ResourcePattern.ofAnyService(arn, syntax);
                        case TRUST -> throw Malformed.policy("Has prohibited field Resource");
                    });
        }
        return resources;
    }

    private static void requireSubject(Set<String> actions, List<ResourcePattern> resources) throws RequestException {
        for (String action : actions) {
            S3Actions.Scope scope = S3Actions.scope(action);
            if (scope != null && resources.stream().anyMatch(resource -> resource.takes(scope))) {
                return;
            }
        }
        throw Malformed.policy("Action does not apply to any resource(s) in statement");
    }

    private List<Condition> conditions(@Nullable JsonNode json) throws RequestException {
        List<Condition> conditions = new ArrayList<>();
        if (json == null) {
            return conditions;
        }
        for (Map.Entry<String, JsonNode> block : members(json).properties()) {
            Condition.Form form = Condition.Form.parse(block.getKey());
            for (Map.Entry<String, JsonNode> entry : members(block.getValue()).properties()) {
                ConditionKey key = ConditionKey.parse(entry.getKey(), syntax.anyService())
                        .orElseThrow(() -> Malformed.conditionKey(entry.getKey()));
                List<ValueTest> values = new ArrayList<>();
                for (String value : scalars(entry.getValue())) {
                    values.add(ValueTest.of(form.operator(), value, syntax));
                }
                conditions.add(new Condition(form.operator(), form.quantifier(), form.optional(), key, values));
            }
        }
        return conditions;
    }

    /** An action that is named must have every key that is asked of it, one of those that a wildcard means is enough. */
    private static void requireKeysApply(List<Condition> conditions, List<String> patterns) throws RequestException {
        for (Condition condition : conditions) {
            Set<String> having = LISTING_KEYS.get(condition.key().name());
            if (having == null) {
                continue;
            }
            for (String pattern : patterns) {
                if (S3Actions.matching(pattern).stream().noneMatch(having::contains)) {
                    throw Malformed.policy(
                            "Conditions do not apply to combination of actions and resources in statement");
                }
            }
        }
    }

    private static JsonNode members(JsonNode json) throws RequestException {
        if (!json.isObject()) {
            throw Malformed.syntax();
        }
        return json;
    }

    private static String text(JsonNode json) throws RequestException {
        if (!json.isString()) {
            throw Malformed.syntax();
        }
        return json.asString();
    }

    /** A policy may write a list of one item without the brackets. */
    static Iterable<JsonNode> oneOrMany(JsonNode json) {
        return json.isArray() ? json : List.of(json);
    }

    /** One text or several, at least one. */
    private static List<String> texts(JsonNode json) throws RequestException {
        List<String> texts = new ArrayList<>();
        for (JsonNode item : oneOrMany(json)) {
            texts.add(text(item));
        }
        if (texts.isEmpty()) {
            throw Malformed.syntax();
        }
        return List.copyOf(texts);
    }

    /** The values of a condition, in which numbers and booleans need no quotes. */
    private static List<String> scalars(JsonNode json) throws RequestException {
        List<String> scalars = new ArrayList<>();
        for (JsonNode item : oneOrMany(json)) {
            scalars.add(item.isNumber() || item.isBoolean() ? item.asString() : text(item));
        }
        return scalars;
    }
}
