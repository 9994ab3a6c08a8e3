package io.coffer.gateway.core.policy;

import io.coffer.gateway.core.error.RequestException;
import java.util.Set;

/** The policy that says who may assume a role. {@link Evaluator#assume} asks it. Immutable, thread-safe. */
public final class TrustPolicy {
    private final Statements statements;

    private TrustPolicy(Statements statements) {
        this.statements = statements;
    }

    /**
     * Reads a policy as a client wrote it. The caller limits its size.
     *
     * @throws RequestException MalformedPolicyDocument
     */
    public static TrustPolicy parse(String text) throws RequestException {
        try {
            return new TrustPolicy(PolicyDocument.read(text, PolicyDocument.Kind.TRUST));
        } catch (RequestException e) {
            throw Malformed.document(e);
        }
    }

    /** Reads a policy that was stored. If that fails, nobody may assume the role. */
    public static TrustPolicy parseStored(String text) {
        try {
            return parse(text);
        } catch (RequestException e) {
            return new TrustPolicy(Statements.unreadable());
        }
    }

    /** All that it names as principals. */
    public Set<PrincipalName> principals() {
        return statements.principals();
    }

    Statements statements() {
        return statements;
    }
}
