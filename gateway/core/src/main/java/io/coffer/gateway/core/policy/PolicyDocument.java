package io.coffer.gateway.core.policy;

import io.coffer.common.text.SavedText;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Reads the JSON of a policy of any kind. Its errors are MalformedPolicy. */
final class PolicyDocument {
    private static final String NEWEST_VERSION = "2012-10-17";
    private static final String FIRST_VERSION = "2008-10-17";
    private static final Set<String> ELEMENTS = Set.of("Version", "Id", "Statement");

    /** How MinIO spells {@code Id} in identity policies. */
    private static final String MINIO_ID = "ID";

    /**
     * The kind of thing that a policy is attached to, which decides the required and permitted elements of its
     * statements.
     */
    enum Kind {
        BUCKET,
        IDENTITY,
        TRUST
    }

    private PolicyDocument() {}

    /** Reads a policy that is not that of a bucket. */
    static Statements read(String text, Kind kind) throws RequestException {
        return read(text, kind, new Resource.InS3("", null));
    }

    /** @param bucket the one whose policy it is */
    static Statements read(String text, Kind kind, Resource.InS3 bucket) throws RequestException {
        JsonNode members = members(text);
        for (String name : members.propertyNames()) {
            if (!ELEMENTS.contains(name) && !(kind == Kind.IDENTITY && name.equals(MINIO_ID))) {
                throw Malformed.policy("Unknown field " + Malformed.echo(name));
            }
        }
        if (members.has("Id") && !members.get("Id").isString()) {
            throw Malformed.syntax();
        }
        StatementReader reader = new StatementReader(kind, bucket, hasVariables(members.path("Version")));
        List<Statement> statements = new ArrayList<>();
        for (JsonNode statement : statements(members.path("Statement"))) {
            statements.add(reader.read(statement, statements.size() + 1));
        }
        return Statements.of(statements);
    }

    static JsonNode members(String text) throws RequestException {
        if (!text.stripLeading().startsWith("{")) {
            String unseen = SavedText.lookAlike(text, 0, 1);
            throw Malformed.policy(RequestError.MALFORMED_POLICY.message() + (unseen == null ? "" : ": " + unseen));
        }
        try {
            return JsonReader.read(text);
        } catch (JsonException e) {
            String duplicate = e.duplicate();
            if (duplicate != null) {
                throw Malformed.policy("Duplicate field " + Malformed.echo(duplicate));
            }
            throw Malformed.policy("This policy contains invalid Json: " + e.getMessage());
        }
    }

    /** Without a version a policy is of the first, in which variables are plain text. */
    private static boolean hasVariables(JsonNode version) throws RequestException {
        return switch (version.isMissingNode() ? FIRST_VERSION : version.stringValue("")) {
            case NEWEST_VERSION -> true;
            case FIRST_VERSION -> false;
            default -> throw Malformed.policy("The policy must contain a valid version string");
        };
    }

    private static Iterable<JsonNode> statements(JsonNode json) throws RequestException {
        if (json.isMissingNode()) {
            throw Malformed.policy("Missing required field Statement");
        }
        if (json.isArray() && json.isEmpty()) {
            throw Malformed.policy("Could not parse the policy: Statement is empty!");
        }
        return StatementReader.oneOrMany(json);
    }
}
