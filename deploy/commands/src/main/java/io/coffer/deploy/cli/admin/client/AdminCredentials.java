package io.coffer.deploy.cli.admin.client;

import io.coffer.common.text.SecretText;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.SecretVariable;
import io.coffer.deploy.config.StartException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The key that a command signs with. Missing values are empty; only temporary keys have a session token. */
record AdminCredentials(String accessKey, String secretKey, String sessionToken) {
    static final AdminCredentials NONE = new AdminCredentials("", "", "");

    /** The secret key keeps its white space, because {@code StoreClient} tries both forms. */
    AdminCredentials {
        accessKey = SecretText.strip(accessKey);
        sessionToken = SecretText.strip(sessionToken);
    }

    /** Those of Coffer's own variables: an ordinary key, or else the root key pair under its own names or MinIO's. */
    static AdminCredentials ofCoffer(Map<String, String> environment) throws AdminFailure {
        AdminCredentials ordinary = of(environment, "COFFER_ACCESS_KEY", "COFFER_SECRET_KEY", "COFFER_SESSION_TOKEN");
        if (!ordinary.isEmpty()) {
            return ordinary;
        }
        return new AdminCredentials(
                first(environment, RootCredentials.ACCESS_VARIABLE, RootCredentials.MINIO_ACCESS_VARIABLE),
                first(environment, RootCredentials.SECRET_VARIABLE, RootCredentials.MINIO_SECRET_VARIABLE),
                "");
    }

    static AdminCredentials ofAws(Map<String, String> environment) throws AdminFailure {
        return of(environment, "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");
    }

    private static AdminCredentials of(Map<String, String> environment, String access, String secret, String token)
            throws AdminFailure {
        return new AdminCredentials(first(environment, access), first(environment, secret), first(environment, token));
    }

    private static String first(Map<String, String> environment, String... variables) throws AdminFailure {
        try {
            for (String variable : variables) {
                String value = SecretVariable.asGiven(environment, variable);
                if (!value.isEmpty()) {
                    return value;
                }
            }
            return "";
        } catch (StartException e) {
            throw new AdminFailure(String.valueOf(e.getMessage()));
        }
    }

    boolean isEmpty() {
        return accessKey.isEmpty() && secretKey.isEmpty();
    }

    /** Options go before variables. A session token belongs to its key, so it is dropped when an option names another. */
    AdminCredentials withOptions(@Nullable String access, @Nullable String secret, @Nullable String token) {
        String ownToken = access == null || access.equals(accessKey) ? sessionToken : "";
        return new AdminCredentials(
                access == null ? accessKey : access,
                secret == null ? secretKey : secret,
                token == null ? ownToken : token);
    }

    @Override
    public String toString() {
        return "AdminCredentials[" + accessKey + "]";
    }
}
