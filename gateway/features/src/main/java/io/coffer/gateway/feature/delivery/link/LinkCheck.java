package io.coffer.gateway.feature.delivery.link;

import io.coffer.gateway.access.work.Issuers;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.policy.GivenFacts;
import io.coffer.gateway.core.policy.IpRange;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides whether a token opens a key for a visitor. Neither the host name nor a header is part of what is signed. Thread-safe. */
public final class LinkCheck {
    /** The detail of a refusal that has the time at which the link expired. */
    public static final String ENDED = "Ended";

    private static final Pattern LISTED =
            Pattern.compile("l(?<id>[0-9a-f]{16})-(?<secret>[0-9a-f]{32})(?<ticket>[0-9a-f]{48})?");
    private static final Pattern SIGNED = Pattern.compile(
            "(?<terms>k(?<id>[0-9a-f]{8})-e(?<end>[0-9]{1,11})(?:-d(?<depth>[0-9]{1,3}))?(?:-a(?<address>[0-9a-fA-F:._]{2,49}))?(?<shared>-s)?)-(?<signature>[0-9a-f]{32})");

    private final LinkPasswords passwords = new LinkPasswords();

    /** The sender and time of a request. */
    public record Visitor(InetAddress address, Headers headers, boolean secure, long nowMillis) {
        @Override
        public String toString() {
            return address.getHostAddress();
        }
    }

    /** A valid token. It opens only as much of its pass as its issuer may read now. */
    public record Admitted(Pass pass, Issuers.Stored issuer) {}

    /**
     * The token's pass, which covers the key; null if the book lacks the link or the signing key that the token names.
     *
     * @throws RequestException AccessDenied with the reason, PasswordRequired, TooManyTries
     */
    public @Nullable Admitted admit(LinkBook book, String token, String key, Visitor visitor) throws RequestException {
        Matcher listed = LISTED.matcher(token);
        if (listed.matches()) {
            ListedLink link = find(book, token);
            if (link == null) {
                return null;
            }
            require(link.pass(), key, visitor);
            String ticket = listed.group("ticket");
            if (!link.passwordHash().isEmpty() && (ticket == null || !Unlocked.holds(link, ticket, visitor))) {
                passwords.require(link, LinkPasswords.password(visitor.headers().first("Authorization")), visitor);
            }
            return new Admitted(link.pass(), link.issuer());
        }
        Matcher signed = SIGNED.matcher(token);
        if (!signed.matches()) {
            throw denied("The link is malformed. It may have been cut off.");
        }
        SigningKey signer = book.keys().get(signed.group("id"));
        return signer == null
                ? null
                : new Admitted(require(verify(signer, signed, key), key, visitor), signer.issuer());
    }

    /** Checks a password from a form. It fails like {@link #admit}, and shares its count of wrong tries. */
    public Unlocked unlock(ListedLink link, String key, @Nullable String password, Visitor visitor)
            throws RequestException {
        require(link.pass(), key, visitor);
        passwords.require(link, password, visitor);
        return Unlocked.of(link, visitor);
    }

    /** The listed link whose id and secret the token has; null if there is none. */
    public static @Nullable ListedLink find(LinkBook book, String token) {
        Matcher listed = LISTED.matcher(token);
        ListedLink link = listed.matches() ? book.links().get(listed.group("id")) : null;
        return link != null && same(link.secret(), listed.group("secret")) ? link : null;
    }

    /** Whether the token has the form that {@link #unlock} gives it. */
    public static boolean hasTicket(String token) {
        Matcher listed = LISTED.matcher(token);
        return listed.matches() && listed.group("ticket") != null;
    }

    /** Whether the book has the link or the signing key whose id the token names. This admits nobody. */
    public static boolean isNamedIn(LinkBook book, String token) {
        Matcher listed = LISTED.matcher(token);
        Matcher signed = SIGNED.matcher(token);
        return listed.matches()
                ? book.links().containsKey(listed.group("id"))
                : signed.matches() && book.keys().containsKey(signed.group("id"));
    }

    private static Pass verify(SigningKey signer, Matcher token, String key) throws RequestException {
        String depth = token.group("depth");
        String path = depth == null ? key : folder(key, Integer.parseInt(depth));
        if (path == null || !same(signer.sign(token.group("terms"), path), token.group("signature"))) {
            throw denied("The link's signature does not fit this path.");
        }
        String address = token.group("address");
        return new Pass(
                path,
                depth != null,
                TimeUnit.SECONDS.toMillis(Long.parseLong(token.group("end"))),
                address == null ? "" : address.replace('_', '/'),
                address == null && token.group("shared") != null,
                signer.managedKeys());
    }

    /** The key up to and with its slash of that number; null if it has fewer. */
    private static @Nullable String folder(String key, int depth) {
        int end = 0;
        for (int i = 0; i < depth; i++) {
            end = key.indexOf('/', end) + 1;
            if (end == 0) {
                return null;
            }
        }
        return key.substring(0, end);
    }

    private static Pass require(Pass pass, String key, Visitor visitor) throws RequestException {
        if (visitor.nowMillis() >= pass.expiresMillis()) {
            String end = Instant.ofEpochMilli(pass.expiresMillis()).toString();
            throw denied("The link ended at " + end + ".").with(ENDED, end);
        }
        if (!pass.covers(key)) {
            throw denied("The link does not cover this path.");
        }
        boolean near = pass.address().isEmpty()
                || IpRange.parse(pass.address())
                        .filter(range -> range.contains(visitor.address()))
                        .isPresent();
        if (!near) {
            throw denied("The link is not valid from the address " + GivenFacts.sourceIp(visitor.address()) + ".");
        }
        return pass;
    }

    static boolean same(String one, String other) {
        return MessageDigest.isEqual(
                one.getBytes(StandardCharsets.US_ASCII), other.getBytes(StandardCharsets.US_ASCII));
    }

    private static RequestException denied(String why) {
        return new RequestException(RequestError.ACCESS_DENIED, why);
    }
}
