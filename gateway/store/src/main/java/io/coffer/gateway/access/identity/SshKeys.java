package io.coffer.gateway.access.identity;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.text.SavedText;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;

/** Reads SSH public keys as people save them, and changes a user's list of them. */
public final class SshKeys {
    private static final int MAX_TEXT = 16 << 10;
    private static final int MAX_COMMENT = 200;
    private static final int MIN_RSA_BITS = 2048;
    private static final int MAX_RSA_BITS = 16_384;
    private static final int ID_BYTES = 8;
    private static final Pattern TYPES =
            Pattern.compile("ssh-rsa|ssh-ed25519|ecdsa-sha2-nistp\\d+|sk-[a-z0-9-]+@openssh\\.com");
    private static final Pattern OPENSSH = Pattern.compile("\\S++[ \\t]++(AAAA\\S++)[ \\t]*+(.*)");

    private SshKeys() {}

    /** Takes one key in the form of OpenSSH or of RFC 4716, which PuTTY saves, or an RSA key in PEM. */
    public static SshKey parse(String saved, long nowMillis) throws RequestException {
        EntityLimits.valid(saved.length() <= MAX_TEXT, "An SSH public key has at most " + MAX_TEXT + " characters.");
        String text = SavedText.stripAllSpaces(saved);
        EntityLimits.valid(
                !text.contains("PRIVATE KEY") && !text.startsWith("PuTTY-User-Key-File"),
                "This is a private key, which must stay with its owner. Give the public key, whose file name ends in .pub.");
        Matcher line = OPENSSH.matcher(text);
        boolean oneLine = line.matches();
        PublicKey key;
        try {
            key = text.startsWith("-----BEGIN PUBLIC KEY")
                    ? KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(block(text)))
                    : new ByteArrayBuffer(oneLine ? Base64.getDecoder().decode(line.group(1)) : block(text))
                            .getRawPublicKey();
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new RequestException(
                    RequestError.VALIDATION_ERROR,
                    "This is not one SSH public key. Give a line such as 'ssh-ed25519 AAAA…', without options before it.");
        }
        EntityLimits.valid(
                TYPES.matcher(KeyUtils.getKeyType(key)).matches(),
                "The key must be of the type Ed25519, ECDSA or RSA, and no certificate.");
        EntityLimits.valid(
                !(key instanceof RSAPublicKey rsa)
                        || (rsa.getModulus().bitLength() >= MIN_RSA_BITS
                                && rsa.getModulus().bitLength() <= MAX_RSA_BITS),
                "An RSA key needs " + MIN_RSA_BITS + " to " + MAX_RSA_BITS + " bits.");
        String comment = oneLine ? line.group(2) : "";
        EntityLimits.checkDescription(comment, MAX_COMMENT);
        String canonical = textOf(key);
        String id = "APKA"
                + HexFormat.of().withUpperCase().formatHex(digest(canonical, ChecksumAlgorithm.SHA256), 0, ID_BYTES);
        return new SshKey(id, canonical, comment, true, nowMillis);
    }

    /** The bytes between the markers, without the headers and their continuation lines. */
    private static byte[] block(String text) {
        List<String> lines =
                text.replaceAll("\\\\\\R", "").lines().map(String::strip).toList();
        if (lines.stream().filter(one -> one.startsWith("----")).count() != 2) {
            throw new IllegalArgumentException("the text is not one block");
        }
        return Base64.getDecoder()
                .decode(lines.stream()
                        .filter(one -> !one.startsWith("----") && !one.contains(":"))
                        .collect(Collectors.joining()));
    }

    /** The form in which keys are stored and compared. */
    public static String textOf(PublicKey key) {
        return PublicKeyEntry.toString(key);
    }

    /** The fingerprint that {@code ssh-keygen -l} shows. */
    public static String fingerprint(String key) {
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(digest(key, ChecksumAlgorithm.SHA256));
    }

    /** The fingerprint that IAM shows. */
    public static String md5Fingerprint(String key) {
        return HexFormat.ofDelimiter(":").formatHex(digest(key, ChecksumAlgorithm.MD5));
    }

    private static byte[] digest(String key, ChecksumAlgorithm algorithm) {
        return algorithm.digest(Base64.getDecoder().decode(key.substring(key.indexOf(' ') + 1)));
    }

    public static User add(User user, SshKey key) throws RequestException {
        if (user.sshKeys().stream().anyMatch(other -> other.id().equals(key.id()))) {
            throw new RequestException(RequestError.ENTITY_ALREADY_EXISTS, "The user already has this SSH key.");
        }
        EntityLimits.atMost(user.sshKeys().size() + 1L, EntityLimits.SSH_KEYS_OF_USER, "SSH keys for one user");
        return user.withSshKeys(
                Stream.concat(user.sshKeys().stream(), Stream.of(key)).toList());
    }

    public static SshKey require(User user, String id) throws RequestException {
        return user.sshKeys().stream()
                .filter(key -> key.id().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        new RequestException(RequestError.NO_SUCH_ENTITY, "The user has no SSH key with this id."));
    }

    public static User remove(User user, String id) throws RequestException {
        SshKey removed = require(user, id);
        return user.withSshKeys(
                user.sshKeys().stream().filter(key -> !key.equals(removed)).toList());
    }

    public static User setEnabled(User user, String id, boolean enabled) throws RequestException {
        SshKey before = require(user, id);
        return user.withSshKeys(user.sshKeys().stream()
                .map(key -> key.equals(before) ? key.withEnabled(enabled) : key)
                .toList());
    }
}
