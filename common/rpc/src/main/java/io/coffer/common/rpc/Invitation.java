package io.coffer.common.rpc;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.seal.Sealer;
import io.coffer.common.text.SecretText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A join token, {@code ID.SECRET.FINGERPRINT}, which an operator copies to a new node. The secret proves to the cluster
 * that the node may join. The fingerprint lets the node verify the cluster before it sends anything. {@link #toString}
 * never includes the secret.
 */
public final class Invitation {
    /**
     * The id of the token that {@code coffer recover} prints. A restore deletes all earlier tokens, so this id is
     * unused.
     */
    public static final String RECOVERY_ID = "000000000000";

    private static final int ID_BYTES = 6;
    private static final int SECRET_BYTES = 32;
    private static final int CHARACTERS = 100;
    private static final Pattern FORM = Pattern.compile("([0-9a-f]{12})\\.([A-Za-z0-9_-]{43})\\.([A-Za-z0-9_-]{43})");

    private final String id;
    private final byte[] secret;
    private final byte[] fingerprint;

    private Invitation(String id, byte[] secret, byte[] fingerprint) {
        this.id = id;
        this.secret = secret;
        this.fingerprint = fingerprint;
    }

    /** Creates a token for the cluster of this authority. */
    public static Invitation make(X509Certificate authority, SecureRandom random) {
        byte[] id = new byte[ID_BYTES];
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(id);
        random.nextBytes(secret);
        return new Invitation(HexFormat.of().formatHex(id), secret, fingerprint(authority));
    }

    public boolean isOfRecovery() {
        return id.equals(RECOVERY_ID);
    }

    public Invitation forRecovery() {
        return new Invitation(RECOVERY_ID, secret, fingerprint);
    }

    /** Creates a one-time token for the same cluster, which a host receives in exchange for this token. */
    Invitation forHost(String name, SecureRandom random) {
        byte[] own = new byte[SECRET_BYTES];
        random.nextBytes(own);
        return new Invitation(idOfHost(name), own, fingerprint);
    }

    /** The id of a host's one-time token follows from its name, so a host that starts again replaces its token. */
    public static String idOfHost(String name) {
        return HexFormat.of().formatHex(sha256(name.getBytes(StandardCharsets.UTF_8)), 0, ID_BYTES);
    }

    /** @throws IllegalArgumentException if the text is not a token; the message does not quote the text */
    public static Invitation parse(String text) {
        Matcher form = FORM.matcher(SecretText.strip(text));
        if (!form.matches()) {
            int length = SecretText.strip(text).length();
            throw new IllegalArgumentException(
                    "not a join token: it is ID.SECRET.FINGERPRINT, as it was printed, but this one has "
                            + (length == CHARACTERS
                                    ? "a wrong character"
                                    : length + " characters instead of " + CHARACTERS));
        }
        Base64.Decoder base64 = Base64.getUrlDecoder();
        return new Invitation(form.group(1), base64.decode(form.group(2)), base64.decode(form.group(3)));
    }

    /** Returns the whole token, including the secret. */
    public String text() {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        return id + "." + base64.encodeToString(secret) + "." + base64.encodeToString(fingerprint);
    }

    /** The text for a connection without TLS. Only the holders of the secret key can read it or make another. */
    public String sealed(String secretKey, String recipient, SecureRandom random) {
        ByteBuffer sealed = sealer(secretKey, random).seal(recipient, text().getBytes(StandardCharsets.UTF_8));
        return StandardCharsets.US_ASCII
                .decode(Base64.getUrlEncoder().encode(sealed))
                .toString();
    }

    /** @throws GeneralSecurityException unless the text was {@link #sealed} with this secret key for this recipient */
    public static Invitation open(String sealed, String secretKey, String recipient, SecureRandom random)
            throws GeneralSecurityException {
        try {
            byte[] text = sealer(secretKey, random)
                    .open(recipient, ByteBuffer.wrap(Base64.getUrlDecoder().decode(sealed)));
            return parse(new String(text, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("not a sealed join token", e);
        }
    }

    private static Sealer sealer(String secretKey, SecureRandom random) {
        return new Sealer(sha256(("join token:" + secretKey).getBytes(StandardCharsets.UTF_8)), random);
    }

    public String id() {
        return id;
    }

    byte[] secret() {
        return secret;
    }

    /** The hash that the cluster stores in place of the secret. */
    public byte[] secretHash() {
        return sha256(secret);
    }

    /** Whether the token's fingerprint matches this authority's certificate. The comparison takes constant time. */
    public boolean isFrom(X509Certificate authority) {
        return MessageDigest.isEqual(fingerprint, fingerprint(authority));
    }

    private static byte[] fingerprint(X509Certificate authority) {
        try {
            return sha256(authority.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("what was decoded can be encoded", e);
        }
    }

    /** Returns the SHA-256 hash, by which tokens and keys are compared. */
    public static byte[] sha256(byte[] bytes) {
        return ChecksumAlgorithm.SHA256.digest(bytes);
    }

    @Override
    public String toString() {
        return "Invitation[" + id + "]";
    }
}
