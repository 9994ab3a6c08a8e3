package io.coffer.gateway.access.browser;

import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.federation.CodeRequest;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;

/** Keeps the secrets of a sign-in in a sealed cookie while the browser is at its OpenID provider, so that any gateway can finish it. Thread-safe. */
public final class PendingSignIns {
    private static final String PURPOSE = "pending sign-in";
    private static final Duration LIFE = Duration.ofMinutes(15);

    private final Sealer sealer;
    private final InstantSource clock;
    private final Cookie cookie;

    PendingSignIns(Sealer sealer, InstantSource clock) {
        this.sealer = sealer.withoutFormerVersions();
        this.clock = clock;
        this.cookie = new Cookie("coffer-sign-in-" + sealer.fingerprint());
    }

    /** Returns the value of {@code Set-Cookie}. */
    public String keep(CodeRequest request, boolean secure) {
        String text = String.join(
                " ",
                Long.toString(clock.millis() + LIFE.toMillis()),
                request.provider(),
                request.redirectUri(),
                request.state(),
                request.nonce(),
                request.verifier());
        ByteBuffer sealed = sealer.seal(PURPOSE, text.getBytes(StandardCharsets.UTF_8));
        return cookie.set(
                StandardCharsets.US_ASCII
                        .decode(Base64.getUrlEncoder().withoutPadding().encode(sealed))
                        .toString(),
                secure);
    }

    /** Returns the value of {@code Set-Cookie}. */
    public String forget(boolean secure) {
        return cookie.remove(secure);
    }

    /** The sign-in with this state; AccessDenied unless this browser has begun it. */
    public CodeRequest require(Headers headers, boolean secure, String state) throws RequestException {
        return cookie.in(headers, secure).stream()
                .flatMap(value -> open(value).stream())
                .filter(request -> request.state().equals(state))
                .findFirst()
                .orElseThrow(() -> new RequestException(
                        RequestError.ACCESS_DENIED,
                        "This sign-in took too long, or did not begin in this browser. Try again."));
    }

    private Optional<CodeRequest> open(String value) {
        try {
            byte[] text =
                    sealer.open(PURPOSE, ByteBuffer.wrap(Base64.getUrlDecoder().decode(value)));
            String[] words = new String(text, StandardCharsets.UTF_8).split(" ", -1);
            return clock.millis() < Long.parseLong(words[0])
                    ? Optional.of(new CodeRequest(words[1], words[2], words[3], words[4], words[5]))
                    : Optional.empty();
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
