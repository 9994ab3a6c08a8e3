package io.coffer.gateway.core.policy;

import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.List;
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

    /** The ARNs of the public services, such as GitHub Actions, whose every customer could assume the role. */
    public List<String> openProviders() {
        List<String> open = new ArrayList<>();
        for (PrincipalName name : principals()) {
            if (name instanceof PrincipalName.Federated provider) {
                SharedIssuer issuer = SharedIssuer.of(provider).orElse(null);
                if (issuer != null && issuer.admitsStrangers(provider, statements)) {
                    open.add(provider.provider());
                }
            }
        }
        return open;
    }

    Statements statements() {
        return statements;
    }
}
