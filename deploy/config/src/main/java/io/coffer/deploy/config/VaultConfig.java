package io.coffer.deploy.config;

import io.coffer.common.text.SecretText;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * HashiCorp Vault's transit engine as the encryption key. If a local encryption key is configured too, Vault only unwraps.
 *
 * @param address the URL of a Vault server whose transit engine holds the encryption key, such as {@code https://vault:8200}. See
 *     docs/use/encryption.md#vault
 * @param mount the path of the transit engine
 * @param key the name of the key in that engine
 * @param namespace the namespace, for Vault Enterprise
 * @param token the Vault token. Set it through the variable
 * @param tokenFile a file with the token, instead of {@code token}. It is read for each call, so an agent can replace it
 * @param timeout the timeout of one call, including retries
 */
public record VaultConfig(
        String address, String mount, String key, String namespace, String token, String tokenFile, Duration timeout) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*");

    public VaultConfig() {
        this("", "transit", "coffer", "", "", "", Duration.ofSeconds(5));
    }

    public VaultConfig {
        token = SecretText.strip(token);
        if (!address.isEmpty()) {
            HttpAddress.require("address", address, "https://vault:8200");
            if (token.isEmpty() == tokenFile.isEmpty()) {
                throw new IllegalArgumentException("give one of token and token-file");
            }
        }
        if (!NAME.matcher(mount).matches() || !NAME.matcher(key).matches()) {
            throw new IllegalArgumentException("mount and key are names, such as transit and coffer");
        }
        if (timeout.isZero() || timeout.isNegative()) {
            throw new IllegalArgumentException("timeout must be positive");
        }
    }

    /** Shows only the address, because another value may be the token. */
    @Override
    public String toString() {
        return "Vault[" + address + "]";
    }
}
