package io.coffer.gateway.access.identity;

import io.coffer.common.seal.Argon2;
import io.coffer.gateway.access.share.Computation;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import java.util.regex.Pattern;

/** Argon2id with 19 MiB and two passes, written as a PHC string, which names its own parameters. */
public final class PasswordHash {
    private static final int MEMORY_KIB = 19 * 1024;
    private static final int PASSES = 2;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;
    private static final Pattern FORM = Pattern.compile(
            "\\$argon2id\\$v=19\\$m=([0-9]{1,6}),t=([0-9]{1,2}),p=1\\$([A-Za-z0-9+/]+)\\$[A-Za-z0-9+/]+");

    private PasswordHash() {}

    static String of(String password, SecureRandom random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return of(password, salt, MEMORY_KIB, PASSES);
    }

    public static boolean matches(String hash, String password) {
        var parts = FORM.matcher(hash);
        return parts.matches()
                && MessageDigest.isEqual(
                        hash.getBytes(StandardCharsets.US_ASCII),
                        of(
                                        password,
                                        Base64.getDecoder().decode(parts.group(3)),
                                        Integer.parseInt(parts.group(1)),
                                        Integer.parseInt(parts.group(2)))
                                .getBytes(StandardCharsets.US_ASCII));
    }

    private static String of(String password, byte[] salt, int memoryKib, int passes) {
        return Computation.run("password-hash", () -> compute(password, salt, memoryKib, passes));
    }

    /** Keyboards compose the same letters in different ways, so the password is normalised first. */
    private static String compute(String password, byte[] salt, int memoryKib, int passes) {
        byte[] secret = Normalizer.normalize(password, Normalizer.Form.NFC).getBytes(StandardCharsets.UTF_8);
        byte[] hash = new Argon2(memoryKib, passes, 1).derive(secret, salt, HASH_BYTES);
        Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
        return "$argon2id$v=19$m=" + memoryKib + ",t=" + passes + ",p=1$" + base64.encodeToString(salt) + "$"
                + base64.encodeToString(hash);
    }
}
