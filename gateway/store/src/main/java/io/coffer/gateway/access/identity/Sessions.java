package io.coffer.gateway.access.identity;

import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.Credential;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Issues temporary keys. The protocol decides who may have which, and for how long. Nothing is stored. Thread-safe. */
public final class Sessions {
    /** Characters of a session's own policy, and the number of its managed ones, as at Amazon. */
    public static final int MAX_POLICY = 2048;

    public static final int MAX_POLICY_IDS = 10;

    private final ClusterCredentials credentials;
    private final SessionTokens tokens;
    private final InstantSource clock;
    private final RandomTexts texts;

    /** A session and its token. */
    public record Issued(Session session, String token) {
        @Override
        public String toString() {
            return "Issued[" + session.accessKey() + "]";
        }
    }

    Sessions(ClusterCredentials credentials, SessionTokens tokens, InstantSource clock, RandomTexts texts) {
        this.credentials = credentials;
        this.tokens = tokens;
        this.clock = clock;
        this.texts = texts;
    }

    /** A session with the rights of the permanent key that asks for it. AccessDenied for a session, which could otherwise prolong itself. */
    public Issued ofKey(Identity.Signed caller, Session.Terms terms, Duration life) throws RequestException {
        return ofKey(caller, terms, life, SessionTokens.Use.SIGNED);
    }

    public Issued ofKey(Identity.Signed caller, Session.Terms terms, Duration life, SessionTokens.Use use)
            throws RequestException {
        if (caller.standing().isTemporary()) {
            throw new RequestException(RequestError.ACCESS_DENIED, "This cannot be called with session credentials.");
        }
        return issue(null, false, caller.standing().lineage(), terms, life, use);
    }

    /** @param lineage that of the caller's {@link Standing}, or that of the provider which vouches for the caller */
    public Issued ofRole(Role role, Lineage lineage, Session.Terms terms, Duration life) throws RequestException {
        return issue(role, false, lineage, terms, life, SessionTokens.Use.SIGNED);
    }

    /** A session of a user who has just proved who it is. */
    public Issued ofLogin(User user, Session.Terms terms, Duration life, SessionTokens.Use use)
            throws RequestException {
        return issue(null, true, Lineage.of(user), terms, life, use);
    }

    /** The bearer session of a user who has proved to hold an SSH key. */
    public Issued ofSshKey(User user, SshKey key, Duration life) throws RequestException {
        return issue(null, true, Lineage.of(user, key), Session.Terms.NONE, life, SessionTokens.Use.BEARER);
    }

    private Issued issue(
            @Nullable Role role,
            boolean login,
            Lineage lineage,
            Session.Terms terms,
            Duration life,
            SessionTokens.Use use)
            throws RequestException {
        EntityLimits.valid(
                terms.policy().length() <= MAX_POLICY && terms.policyIds().size() <= MAX_POLICY_IDS,
                "A session has a policy of at most " + MAX_POLICY + " characters, and at most " + MAX_POLICY_IDS
                        + " managed ones.");
        if (!terms.policy().isEmpty()) {
            EntityLimits.checkPolicy(terms.policy());
        }
        EntityLimits.checkTags(terms.tags());
        long now = clock.millis();
        Session session = new Session(
                texts.temporaryKey(),
                use == SessionTokens.Use.SIGNED ? texts.secret() : "",
                role == null ? lineage.account() : role.account(),
                role == null ? "" : role.id(),
                role == null ? 0 : role.sessionEpoch(),
                login,
                now,
                now + life.toMillis(),
                terms,
                lineage);
        String token = tokens.seal(session, use);
        EntityLimits.valid(
                token.length() <= SessionTokens.MAX_LENGTH,
                "The policy, tags and claims of the session are too large together.");
        if (holder(token, use).isEmpty()) {
            throw new RequestException(RequestError.ACCESS_DENIED)
                    .because("the user, its account or its tenant is disabled, or was changed meanwhile");
        }
        return new Issued(session, token);
    }

    /** Whom a bearer token stands for. Empty if it is none, has expired or was revoked, or if its user, account or tenant is disabled or gone. */
    public Optional<Identity.Signed> bearer(String token) throws RequestException {
        return holder(token, SessionTokens.Use.BEARER);
    }

    /** Decodes a bearer token, whether or not it is still valid. */
    public Optional<Session> read(String bearerToken) {
        return tokens.open(bearerToken, SessionTokens.Use.BEARER);
    }

    /** Like {@link #bearer}, for a token of any use. */
    public Optional<Identity.Signed> holder(String token, SessionTokens.Use use) throws RequestException {
        try {
            return credentials
                    .findSession(token, use)
                    .filter(found -> clock.millis() < found.expiresMillis()
                            && found.account().enabled())
                    .map(Credential::identity);
        } catch (RequestException e) {
            if (e.error() == RequestError.EXPIRED_TOKEN) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
