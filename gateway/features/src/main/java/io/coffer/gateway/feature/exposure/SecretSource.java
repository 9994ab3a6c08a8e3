package io.coffer.gateway.feature.exposure;

import io.coffer.gateway.core.error.RequestException;

/** Goes through some of the secrets that the store holds. */
@FunctionalInterface
public interface SecretSource {
    void showTo(Viewer viewer) throws RequestException;

    /** Learns of each secret, under a name for operators. */
    interface Viewer {
        /** A secret whose age is known. */
        void dated(SecretKind kind, String name, long madeMillis);

        /** @param content the secret, or any text that changes with it */
        void undated(SecretKind kind, String name, String content);
    }
}
