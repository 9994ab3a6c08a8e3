package io.coffer.gateway.core.policy;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * IAM's rule that the statements of a policy have different ids. It is no part of reading a policy: an id decides nothing, MinIO has no such
 * rule, and stored policies may break it.
 */
public final class StatementIds {
    private StatementIds() {}

    /** MalformedPolicyDocument if two statements have one Sid. Other faults are left to the reader of the policy. */
    public static void requireUnique(String document) throws RequestException {
        Set<String> seen = new HashSet<>();
        for (JsonNode statement : statements(document)) {
            String id = statement.path("Sid").isString() ? statement.get("Sid").asString() : "";
            if (!id.isEmpty() && !seen.add(id)) {
                throw new RequestException(
                        RequestError.MALFORMED_POLICY_DOCUMENT,
                        "The statements of a policy must have different ids, but two have the Sid "
                                + Malformed.echo(id));
            }
        }
    }

    private static Iterable<JsonNode> statements(String document) {
        try {
            return StatementReader.oneOrMany(JsonReader.read(document).path("Statement"));
        } catch (JsonException e) {
            return List.of();
        }
    }
}
