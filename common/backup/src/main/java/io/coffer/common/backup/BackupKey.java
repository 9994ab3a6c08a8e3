package io.coffer.common.backup;

import io.coffer.common.seal.Hmacs;
import io.coffer.common.text.SecretText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The credential that opens a repository: a passphrase, a key file, or none, in which case nothing is encrypted. It is
 * never printed.
 */
public final class BackupKey {
    /** No encryption. Anyone who can read such a repository has the secrets in its backups. */
    public static final BackupKey NONE = new BackupKey(List.of());

    private static final int MIN_CHARACTERS = 12;

    /** The message that refuses a {@linkplain #isShort short} passphrase. */
    public static final String TOO_SHORT =
            "a new passphrase needs at least " + MIN_CHARACTERS + " characters: choose a longer one";

    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final String EMPTY_FILE = "the key file is empty: write a passphrase into it";

    private final List<byte[]> secrets;

    private final boolean random;

    private BackupKey(List<byte[]> secrets) {
        this(secrets, false);
    }

    private BackupKey(List<byte[]> secrets, boolean random) {
        this.secrets = secrets;
        this.random = random;
    }

    /** A passphrase that nobody can guess, so that its derivation need not be slow. */
    public static BackupKey ofRandom(String passphrase) {
        return new BackupKey(List.of(passphrase.getBytes(StandardCharsets.UTF_8)), true);
    }

    boolean isRandom() {
        return random;
    }

    /** Takes the text unconverted, as earlier releases did. Tests make the repositories of those releases with it. */
    public static BackupKey ofPassphrase(String passphrase) throws BackupException {
        if (passphrase.isEmpty()) {
            throw new BackupException("the passphrase is empty");
        }
        return new BackupKey(List.of(passphrase.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * The key in a file, whichever editor saved it: text is converted to plain UTF-8, and the white space around it is removed. The file
     * also opens a repository that was made with that white space, or with the unconverted bytes.
     */
    public static BackupKey ofFile(byte[] content) throws BackupException {
        if (isEmpty(content)) {
            throw new BackupException(EMPTY_FILE);
        }
        byte[] raw = withoutLineEnds(content);
        byte[] converted = withoutLineEnds(converted(content));
        byte[] trimmed = withoutTrailing(" \t\r\n", converted);
        List<byte[]> secrets = new ArrayList<>(List.of(stripped(converted)));
        for (byte[] other : List.of(converted, raw, trimmed)) {
            if (other.length > 0 && secrets.stream().noneMatch(one -> Arrays.equals(one, other))) {
                secrets.add(other);
            }
        }
        return new BackupKey(List.copyOf(secrets));
    }

    /** Whether a file with this content has nothing but line ends in it. */
    public static boolean isEmpty(byte[] content) {
        return withoutLineEnds(content).length == 0;
    }

    private static byte[] withoutLineEnds(byte[] content) {
        return withoutTrailing("\r\n", content);
    }

    private static byte[] withoutTrailing(String characters, byte[] content) {
        int length = content.length;
        while (length > 0 && characters.indexOf(content[length - 1]) >= 0) {
            length--;
        }
        return Arrays.copyOf(content, length);
    }

    /** Removes the white space around a text. A binary key stays as it is. */
    private static byte[] stripped(byte[] content) {
        try {
            return SecretText.decode(content).getBytes(StandardCharsets.UTF_8);
        } catch (IOException _) {
            return content;
        }
    }

    /** Only well-formed text is converted, so that a binary key that happens to begin with a byte-order mark stays as hard to guess. */
    private static byte[] converted(byte[] content) {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            try {
                String text =
                        charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
                if (text.startsWith(BYTE_ORDER_MARK)) {
                    return text.substring(BYTE_ORDER_MARK.length()).getBytes(StandardCharsets.UTF_8);
                }
            } catch (CharacterCodingException e) {
                // It is in another encoding, or it isn't text.
            }
        }
        return content;
    }

    /** Whether it is too easy to guess for a new location. It still opens an existing one. */
    public boolean isShort() {
        return !isNone()
                && new String(secrets.getFirst(), StandardCharsets.UTF_8)
                                .codePoints()
                                .count()
                        < MIN_CHARACTERS;
    }

    public boolean isNone() {
        return secrets.isEmpty();
    }

    /**
     * The secret for a new repository. Not to be changed.
     *
     * @throws BackupException if the file has only a byte-order mark or white space
     */
    byte[] secret() throws BackupException {
        if (secrets.getFirst().length == 0) {
            throw new BackupException(EMPTY_FILE);
        }
        return secrets.getFirst();
    }

    /** A digest by which the passphrase can be recognised later. It is fast to compute, so it must be stored as a secret. */
    public String digest() throws BackupException {
        return HexFormat.of()
                .formatHex(
                        Hmacs.sign(Hmacs.SHA_256, secret(), "retired passphrase".getBytes(StandardCharsets.US_ASCII)));
    }

    /** The secrets to try on an existing repository. Not to be changed. */
    List<byte[]> candidates() {
        return secrets;
    }

    @Override
    public String toString() {
        return isNone() ? "BackupKey[none]" : "BackupKey[hidden]";
    }
}
