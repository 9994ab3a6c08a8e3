package io.coffer.common.checksum;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The message digests of the JDK, without the search for a provider that {@link MessageDigest#getInstance} makes each time. Thread-safe. */
public enum Digests {
    MD5("MD5"),
    SHA_1("SHA-1"),
    SHA_256("SHA-256"),
    SHA_512("SHA-512");

    /** A digest that is never updated, so that any thread can copy it. */
    private final MessageDigest fresh;

    Digests(String algorithm) {
        try {
            fresh = MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK has no " + algorithm, e);
        }
    }

    public MessageDigest create() {
        return copy(fresh);
    }

    /** A digest that continues from the present state of another. */
    public static MessageDigest copy(MessageDigest digest) {
        try {
            return (MessageDigest) digest.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("this JDK's " + digest.getAlgorithm() + " cannot be copied", e);
        }
    }
}
