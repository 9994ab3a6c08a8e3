package io.coffer.gateway.access.federation;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.outbound.WebAnswer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Signs a browser in at a configured provider, with an authorisation code and PKCE. Thread-safe.
 *
 * @see <a href="https://openid.net/specs/openid-connect-core-1_0.html#CodeFlowAuth">OpenID Connect: the authorization code flow</a>
 */
record CodeFlow(ConfiguredProvider provider, Sources sources) {
    /** The provider's page to which the browser goes. With {@code fresh}, it asks for a login even if it remembers one. */
    String address(CodeRequest request, boolean fresh) throws RequestException {
        try {
            URI page = endpoint("authorization_endpoint");
            return page
                    + (page.getRawQuery() == null ? "?" : "&")
                    + form(
                            "response_type", "code",
                            "client_id", client().clientId(),
                            "redirect_uri", request.redirectUri(),
                            "scope", String.join(" ", client().scopes()),
                            "state", request.state(),
                            "nonce", request.nonce(),
                            "code_challenge", request.challenge(),
                            "code_challenge_method", "S256")
                    + (fresh ? "&prompt=login" : "");
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    /** @param issuer the sender of the code, if the provider names it; otherwise empty */
    Person redeem(CodeRequest request, String code, String issuer) throws RequestException {
        String expected = provider.settings().issuer();
        if (!issuer.isEmpty() && !IdTokens.issuer(issuer).equals(IdTokens.issuer(expected))) {
            throw refused("the code comes from another provider than " + request.provider());
        }
        IdToken token = provider.tokens().verify(exchange(request, code), expected, List.of(client().clientId()));
        if (!token.texts("nonce").equals(List.of(request.nonce()))) {
            throw refused("the token was issued for another sign-in");
        }
        return provider.personOf(token);
    }

    private String exchange(CodeRequest request, String code) throws RequestException {
        String body = form(
                "grant_type", "authorization_code",
                "code", code,
                "redirect_uri", request.redirectUri(),
                "client_id", client().clientId(),
                "code_verifier", request.verifier());
        try {
            WebAnswer answer = provider.tokens()
                    .web()
                    .post(endpoint("token_endpoint"), headers(), body.getBytes(StandardCharsets.US_ASCII));
            Map<String, Object> document = members(answer);
            if (answer.status() == 200 && document.get("id_token") instanceof String token) {
                return token;
            }
            throw refused("the provider gave no ID token for the code: status " + answer.status() + ", error "
                    + document.get("error"));
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private static Map<String, Object> members(WebAnswer answer) {
        try {
            return JSONObjectUtils.parse(answer.text());
        } catch (ParseException e) {
            return Map.of();
        }
    }

    private Map<String, String> headers() throws IOException {
        Map<String, String> headers = new HashMap<>(
                Map.of("Content-Type", "application/x-www-form-urlencoded", "Accept", "application/json"));
        String file = client().clientSecretFile();
        String secret = SecretText.strip(file.isEmpty() ? client().clientSecret() : sources.secretIn(file));
        if (!secret.isEmpty()) {
            String pair = UriEncoding.component(client().clientId()) + ':' + UriEncoding.component(secret);
            headers.put(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.US_ASCII)));
        }
        return headers;
    }

    private ProviderSettings.Console client() {
        return provider.settings().console();
    }

    private URI endpoint(String name) throws IOException {
        return provider.tokens()
                .keysOf(IdTokens.issuer(provider.settings().issuer()))
                .endpoint(name);
    }

    private static String form(String... namesAndValues) {
        StringJoiner form = new StringJoiner("&");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            form.add(namesAndValues[i] + '=' + UriEncoding.component(namesAndValues[i + 1]));
        }
        return form.toString();
    }

    private static RequestException unreachable(IOException cause) {
        return new RequestException(RequestError.IDP_COMMUNICATION_ERROR).because(String.valueOf(cause.getMessage()));
    }

    private static RequestException refused(String why) {
        return new RequestException(
                        RequestError.ACCESS_DENIED,
                        "The provider has not confirmed this sign-in. The audit log says why.")
                .because(why);
    }
}
