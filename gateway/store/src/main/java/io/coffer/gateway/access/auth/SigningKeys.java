package io.coffer.gateway.access.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.cache.Caches;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Signing keys of version 4, which hold for a secret, a day, a region and a service. A key is remembered only after it has
 * verified a signature, so that strangers can't fill the cache. Thread-safe.
 */
final class SigningKeys {

    private static final byte[] PREFIX = "AWS4".getBytes(StandardCharsets.US_ASCII);

    /** The keys of all instances, which share one bound. */
    private static final Map<Slot, Entry> REMEMBERED = Caches.of(HeapShare.SIGNING_KEYS.bytes(), 700);

    private record Slot(SigningKeys owner, CredentialScope scope) {}

    private record Entry(Secret secret, HmacKey key) {}

    /** A credential that has signed, and the key that it has signed with. */
    record Signer(Credential credential, HmacKey key) {}

    /** Which of the candidates has made a signature; null if none has. */
    @Nullable
    Signer signer(CredentialScope scope, List<Credential> candidates, String signed, String signature) {
        for (Credential credential : candidates) {
            HmacKey known = find(scope, credential.secret());
            HmacKey key = known == null ? derive(scope, credential.secret()) : known;
            if (V4Verifier.equalInConstantTime(HexFormat.of().formatHex(key.sign(signed)), signature)) {
                if (known == null) {
                    remember(scope, credential.secret(), key);
                }
                return new Signer(credential, key);
            }
        }
        return null;
    }

    /** The remembered key, or null when there is none for this very secret. */
    @Nullable
    HmacKey find(CredentialScope scope, Secret secret) {
        Entry entry = REMEMBERED.get(new Slot(this, scope));
        return entry != null && entry.secret.equals(secret) ? entry.key : null;
    }

    void remember(CredentialScope scope, Secret secret, HmacKey key) {
        REMEMBERED.put(new Slot(this, scope), new Entry(secret, key));
    }

    static HmacKey derive(CredentialScope scope, Secret secret) {
        byte[] bytes = secret.bytes();
        byte[] start = Arrays.copyOf(PREFIX, PREFIX.length + bytes.length);
        System.arraycopy(bytes, 0, start, PREFIX.length, bytes.length);
        HmacKey date = new HmacKey(new HmacKey(start).sign(scope.date().getBytes(UTF_8)));
        HmacKey region = new HmacKey(date.sign(scope.region().getBytes(UTF_8)));
        HmacKey service = new HmacKey(region.sign(scope.service().getBytes(UTF_8)));
        return new HmacKey(service.sign(CredentialScope.TERMINATOR.getBytes(UTF_8)));
    }
}
