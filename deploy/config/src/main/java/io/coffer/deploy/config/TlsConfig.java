package io.coffer.deploy.config;

import io.coffer.gateway.feature.acme.AcmeSettings;

/**
 * HTTPS for both endpoints.
 *
 * @param enabled whether {@code s3.address} and {@code admin.address} serve HTTPS instead of HTTP
 * @param certificate a PEM file with the certificate chain, which is reloaded when it changes. Without one, the server creates a self-signed
 *     certificate at its first start. See docs/deploy/hosts.md#certificates
 * @param key a PEM file with the certificate's private key
 * @param directory a directory of further certificates, each of which is presented for the host names in it
 */
public record TlsConfig(boolean enabled, String certificate, String key, String directory, AcmeSettings acme) {
    public TlsConfig() {
        this(false, "", "", "", new AcmeSettings());
    }

    public TlsConfig {
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new IllegalArgumentException("certificate and key go together");
        }
    }
}
