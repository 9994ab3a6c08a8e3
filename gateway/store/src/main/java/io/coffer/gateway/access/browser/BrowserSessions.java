package io.coffer.gateway.access.browser;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Session;
import io.coffer.gateway.access.auth.Credential;
import io.coffer.gateway.access.auth.CredentialSource;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.identity.Passwords;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Begins and checks the sessions of browsers. A session is a sealed token in a cookie. It has exactly the rights of the key or person that
 * signed in, and ends with them. Thread-safe.
 */
public final class BrowserSessions {
    /** Other origins cannot send this header. Its value is {@link #ANY_SESSION}, or the {@link SignedIn#id} that the page expects. */
    public static final String HEADER = "X-Coffer-Session";

    /** The query parameter that names the expected session in a download, which cannot send the header. */
    public static final String PARAMETER = "x-coffer-session";

    private static final String ANY_SESSION = "cookie";

    /** Browsers drop cookies of more than 4,096 bytes. */
    private static final int MAX_TOKEN = 3900;

    private static final int MAX_ACCESS_KEY = 128;
    private static final int MAX_COOKIES = 8;

    private final ConsoleSettings settings;
    private final CredentialSource credentials;
    private final SessionTokens tokens;
    private final Passwords passwords;
    private final SignOuts signOuts;
    private final PendingSignIns pending;
    private final Cookie cookie;
    private final InstantSource clock;
    private final SecureRandom random;

    public BrowserSessions(
            ConsoleSettings settings,
            MetadataService metadata,
            CredentialSource credentials,
            Passwords passwords,
            SecretSealer sealer,
            InstantSource clock,
            SecureRandom random) {
        this.settings = settings;
        this.credentials = credentials;
        this.tokens = new SessionTokens(sealer);
        this.cookie = new Cookie("coffer-session-" + sealer.sealer().fingerprint());
        this.passwords = passwords;
        this.signOuts = new SignOuts(metadata, clock);
        this.pending = new PendingSignIns(sealer.sealer(), clock);
        this.clock = clock;
        this.random = random;
    }

    public ConsoleSettings settings() {
        return settings;
    }

    public Cookie cookie() {
        return cookie;
    }

    public PendingSignIns pending() {
        return pending;
    }

    /** How often an open page should renew its session. A few renewals may fail before it expires. */
    public Duration renewalInterval() {
        return settings.sessionLife().dividedBy(4);
    }

    /** Begins a session for the holder of a permanent key. */
    public SignedIn withKey(String accessKey, Secret secret) throws RequestException {
        Optional<Credential> key = accessKey.length() > MAX_ACCESS_KEY ? Optional.empty() : credentials.find(accessKey);
        Credential proven = key.flatMap(found -> found.provenBy(secret, clock.millis()))
                .orElseThrow(() -> new RequestException(
                                RequestError.ACCESS_DENIED, "The access key or the secret key is wrong.")
                        .because(
                                key.isEmpty()
                                        ? "there is no such access key"
                                        : "the secret of " + accessKey
                                                + " is wrong, or the key is disabled or has expired"));
        return begin(proven.identity().standing().lineage(), Session.Terms.NONE);
    }

    /** Begins a session for somebody who has just proved who they are. */
    public SignedIn begin(Lineage lineage, Session.Terms terms) throws RequestException {
        String id = "WEB" + HexFormat.of().withUpperCase().toHexDigits(random.nextLong());
        return issue(id, clock.millis(), lineage, terms);
    }

    /** Gives a session a new token, up to the limit that counts from its sign-in. */
    public SignedIn renew(SignedIn current) throws RequestException {
        Session session = current.session();
        signOuts.refresh(session.account());
        if (open(current.token()).isEmpty()) {
            throw new RequestException(RequestError.NOT_SIGNED_IN);
        }
        return issue(session.accessKey(), session.issuedMillis(), session.lineage(), session.terms());
    }

    /** The same session with further values of condition keys. Its earlier tokens do not gain them. */
    public SignedIn with(SignedIn current, Map<String, List<String>> facts) throws RequestException {
        Session session = current.session();
        return facts.isEmpty()
                ? current
                : issue(
                        session.accessKey(),
                        session.issuedMillis(),
                        session.lineage(),
                        session.terms().with(facts));
    }

    /** Continues a session whose tokens a new password has ended. It keeps its id, because the open pages accept no other. */
    public SignedIn resume(SignedIn ended, Lineage lineage, Session.Terms terms) throws RequestException {
        return issue(ended.id(), clock.millis(), lineage, terms);
    }

    /** Ends a session with all its tokens. */
    public void end(SignedIn current) throws RefusedException, RequestException {
        Session session = current.session();
        // The token may come from a time or a gateway with a longer life for sessions.
        signOuts.add(
                session,
                Math.max(
                        session.expiresMillis(),
                        clock.millis() + settings.sessionLife().toMillis()));
    }

    private SignedIn issue(String id, long signedInMillis, Lineage lineage, Session.Terms terms)
            throws RequestException {
        long expires = Math.min(
                clock.millis() + settings.sessionLife().toMillis(),
                signedInMillis + settings.sessionLimit().toMillis());
        boolean login = lineage.accessKey().isEmpty();
        Session session = new Session(id, "", lineage.account(), "", 0, login, signedInMillis, expires, terms, lineage);
        String token = tokens.seal(session, SessionTokens.Use.BROWSER);
        if (token.length() > MAX_TOKEN) {
            throw new RequestException(RequestError.ACCESS_DENIED, "The provider's claims are too long for a cookie.");
        }
        return open(token)
                .orElseThrow(() -> new RequestException(
                        RequestError.ACCESS_DENIED, "The user, its account or its tenant is disabled."));
    }

    /**
     * The session that a request names in {@link #HEADER} or {@link #PARAMETER}, or NotSignedIn. Any page can make a link, so only the header
     * may ask for {@link #ANY_SESSION}. The cookies must then have exactly one holder.
     */
    public SignedIn require(Request request, boolean secure) throws RequestException {
        String header = request.headers().first(HEADER);
        String id = header != null ? header : request.query().first(PARAMETER);
        List<String> sent = cookie.in(request.headers(), secure).stream()
                .filter(token -> ANY_SESSION.equals(header) || belongsTo(token, id))
                .toList();
        if (sent.size() > MAX_COOKIES) {
            // Ignoring the surplus would let another page of this host hide the person's own cookie behind its own.
            throw new RequestException(RequestError.NOT_SIGNED_IN).because("the request has too many session cookies");
        }
        Map<String, SignedIn> byHolder = new HashMap<>();
        for (String token : sent) {
            open(token).ifPresent(found -> byHolder.putIfAbsent(found.holder(), found));
        }
        if (byHolder.size() > 1) {
            throw new RequestException(RequestError.NOT_SIGNED_IN)
                    .because("the request has the cookies of several people; another page of this host has set one");
        }
        return byHolder.values().stream()
                .findFirst()
                .orElseThrow(() -> new RequestException(RequestError.NOT_SIGNED_IN));
    }

    /** Whether a token is genuine and past its time, or older than the cluster key. A forged or revoked one is not. */
    public boolean hasExpired(String token) {
        return tokens.open(token, SessionTokens.Use.BROWSER)
                .map(session -> clock.millis() >= session.expiresMillis())
                .orElseGet(() -> tokens.isOutdated(token, SessionTokens.Use.BROWSER));
    }

    private boolean belongsTo(String token, @Nullable String id) {
        return tokens.open(token, SessionTokens.Use.BROWSER)
                .filter(session -> session.accessKey().equals(id))
                .isPresent();
    }

    private Optional<SignedIn> open(String token) throws RequestException {
        Session session = tokens.open(token, SessionTokens.Use.BROWSER).orElse(null);
        long now = clock.millis();
        if (session == null || now >= session.expiresMillis() || signOuts.contains(session)) {
            return Optional.empty();
        }
        return credential(session, token).stream()
                .flatMap(found -> found.signing(now).stream())
                .filter(one -> one.enabled() && one.account().enabled())
                .map(Credential::identity)
                .filter(identity -> identity.standing().lineage().equals(session.lineage()))
                .findFirst()
                .map(identity -> identity.standing().isTemporary()
                        ? identity
                        : identity.withContext(session.terms().context()))
                .map(identity -> new SignedIn(session, identity, token));
    }

    private Optional<Credential> credential(Session session, String token) throws RequestException {
        Lineage lineage = session.lineage();
        if (!lineage.accessKey().isEmpty()) {
            return credentials.find(lineage.accessKey());
        }
        if (lineage.entity().isEmpty() && !passwords.isCurrent(lineage)) {
            return Optional.empty();
        }
        try {
            return credentials.findSession(token, SessionTokens.Use.BROWSER);
        } catch (RequestException e) {
            if (e.error() == RequestError.EXPIRED_TOKEN) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
