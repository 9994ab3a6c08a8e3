package io.coffer.gateway.store.kms;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coffer.gateway.store.kms.VaultClient.Answer;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;

/**
 * An encryption key that HashiCorp Vault's transit engine keeps: it never leaves Vault, which wraps and unwraps. Vault is asked when a key of the
 * store is made, rotated, or used for the first time by a process, never for each object. Thread-safe.
 *
 * @see <a href="https://developer.hashicorp.com/vault/api-docs/secret/transit">Vault: transit secrets engine</a>
 */
public final class VaultRootKey implements RootKey {
    /** The text that a check of the key wraps and unwraps. */
    private static final String PROBE = "probe";

    private static final byte[] PROBE_KEY = new byte[32];

    private final Settings settings;
    private final VaultClient client;
    private final VaultToken token;

    /**
     * Where it is.
     *
     * @param address such as {@code https://vault:8200}
     * @param mount the mount path of the transit engine
     * @param key its name there
     * @param namespace the Vault namespace; empty for none
     * @param timeout the timeout of one call, including its retries
     */
    public record Settings(URI address, String mount, String key, String namespace, Duration timeout) {}

    /** Where the token is kept. */
    @FunctionalInterface
    public interface Token {
        /** The token of now: whoever keeps it may replace it at any time. */
        String get() throws IOException;
    }

    public VaultRootKey(Settings settings, Token token) {
        this.settings = settings;
        this.client = new VaultClient(settings, token);
        this.token = new VaultToken(client);
    }

    @Override
    public String name() {
        return "vault:" + settings.mount() + "/" + settings.key();
    }

    @Override
    public ByteBuffer wrap(String of, byte[] key) throws IOException {
        Answer answer =
                call("encrypt", Map.of("plaintext", base64(key), "associated_data", base64(of.getBytes(UTF_8))));
        String wrapped = answer.text("ciphertext");
        if (!answer.isGood() || !wrapped.startsWith("vault:")) {
            throw new IOException("Vault doesn't wrap a key: " + answer.reason());
        }
        return ByteBuffer.wrap(wrapped.getBytes(UTF_8));
    }

    @Override
    public byte[] unwrap(String of, ByteBuffer wrapped) throws IOException, GeneralSecurityException {
        String text = UTF_8.decode(wrapped.duplicate()).toString();
        Answer answer = call("decrypt", Map.of("ciphertext", text, "associated_data", base64(of.getBytes(UTF_8))));
        if (answer.status() == 400) {
            throw new GeneralSecurityException("Vault doesn't unwrap a key: " + answer.reason());
        }
        if (!answer.isGood()) {
            throw new IOException("Vault doesn't unwrap a key: " + answer.reason());
        }
        try {
            return Base64.getDecoder().decode(answer.text("plaintext"));
        } catch (IllegalArgumentException e) {
            throw new IOException("Vault's answer has no key", e);
        }
    }

    private Answer call(String what, Map<String, String> body) throws IOException {
        return client.post(settings.mount() + "/" + what + "/" + settings.key(), body);
    }

    @Override
    public RootKeyOutlook look() {
        VaultToken.Life life = token.renew();
        try {
            if (!Arrays.equals(unwrap(PROBE, wrap(PROBE, PROBE_KEY)), PROBE_KEY)) {
                return new RootKeyOutlook(false, "Vault unwraps something else than it has wrapped", life.left());
            }
        } catch (IOException | GeneralSecurityException e) {
            return new RootKeyOutlook(false, String.valueOf(e.getMessage()), life.left());
        }
        return new RootKeyOutlook(true, life.complaint(), life.left());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
