package io.coffer.gateway.auth;

import io.coffer.gateway.error.RequestError;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.request.Request;

/** Finds the credential that a signature claims, and refuses those that may not be used. */
final class KnownKeys {
    /** The longest access key there can be, in characters; longer ones are refused without a look-up. */
    static final int MAX_ACCESS_KEY_LENGTH = 128;

    private final CredentialSource source;

    KnownKeys(CredentialSource source) {
        this.source = source;
    }

    /** A disabled key is answered as if there were none, as Amazon does. */
    Credential require(String accessKey) throws RequestException {
        if (accessKey.isEmpty() || accessKey.length() > MAX_ACCESS_KEY_LENGTH) {
            throw AuthErrors.unknownKey(accessKey);
        }
        Credential credential = source.find(accessKey).orElse(null);
        if (credential == null) {
            throw AuthErrors.unknownKey(accessKey);
        }
        if (!credential.enabled()) {
            throw AuthErrors.unknownKey(accessKey).because("access key " + accessKey + " is disabled");
        }
        return credential;
    }

    /** Asked after the signature was verified, so that only the key's holder learns of it. */
    static void requireEnabledAccount(Credential credential) throws RequestException {
        if (!credential.account().enabled()) {
            throw new RequestException(RequestError.ACCOUNT_PROBLEM)
                    .because("the account of access key " + credential.accessKey() + " is disabled");
        }
    }

    /** All keys are permanent ones, and those take no session token. Some clients send an empty one beside them, which is none. */
    static void refuseToken(Request request) throws RequestException {
        String token = request.headers().first("x-amz-security-token");
        if (token == null) {
            token = request.query().first("X-Amz-Security-Token");
        }
        if (token == null) {
            token = request.query().first("x-amz-security-token");
        }
        if (token != null && !token.isEmpty()) {
            throw AuthErrors.invalidToken(token);
        }
    }
}
