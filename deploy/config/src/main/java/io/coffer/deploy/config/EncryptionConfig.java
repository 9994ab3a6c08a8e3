package io.coffer.deploy.config;

import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.encryption.CustomerKeyRule;
import java.util.List;

/**
 * The encryption of objects, and its encryption key.
 *
 * @param rootKey the encryption key itself, instead of {@code root-key-file}. Set it through the variable
 * @param rootKeyFile a file with the encryption key, 32 bytes in base64, which takes the place of the built-in one. See
 *     docs/use/encryption.md#use-your-own-key
 * @param previousRootKeyFiles files with earlier encryption keys, which are needed until all gateways have the new one
 * @param customerKeys when SSE-C is accepted: over {@code https} only, {@code always}, or {@code never} for new objects
 * @param rewrapRate the limit of metadata rows scanned per second while data keys are rewrapped. See docs/use/encryption.md#retire-old-key-versions
 */
public record EncryptionConfig(
        String rootKey,
        String rootKeyFile,
        List<String> previousRootKeyFiles,
        CustomerKeyRule customerKeys,
        int rewrapRate,
        VaultConfig vault) {
    public EncryptionConfig() {
        this("", "", List.of(), CustomerKeyRule.HTTPS, Gateway.Encryption.DEFAULT.rewrapRate(), new VaultConfig());
    }

    public EncryptionConfig {
        previousRootKeyFiles = List.copyOf(previousRootKeyFiles);
        if (rewrapRate < 1) {
            throw new IllegalArgumentException("rewrap-rate is rows per second, at least 1");
        }
        if (!rootKey.isEmpty() && !rootKeyFile.isEmpty()) {
            throw new IllegalArgumentException("give root-key or root-key-file, not both");
        }
    }

    boolean hasKey() {
        return !rootKey.isEmpty() || !rootKeyFile.isEmpty() || !vault.address().isEmpty();
    }

    /** Hides all values, because one of them may be the encryption key. */
    @Override
    public String toString() {
        return "Encryption[hidden]";
    }
}
