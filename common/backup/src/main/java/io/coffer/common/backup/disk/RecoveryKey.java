package io.coffer.common.backup.disk;

import com.google.protobuf.ByteString;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.seal.Hmacs;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.bouncycastle.util.encoders.Base32;
import org.jspecify.annotations.Nullable;

/** The secret that opens the backup on the data disks. People may have to type it, so its text has a checksum. It is never printed by accident. */
public final class RecoveryKey {
    private static final int BYTES = 28;
    private static final int CHECK_BYTES = 2;
    private static final String PREFIX = "COFFER";

    private static final int CHARACTERS = 48;

    /** Matches before the prefix, so that a label such as "Coffer key" does not hide the key after it. */
    private static final Pattern CANDIDATE =
            Pattern.compile("(?=C[O0]FFER((?:[^A-Z0-9]*+[A-Z0-9]){" + CHARACTERS + "})(?![A-Z0-9]))");

    private static final Pattern PRINTED = Pattern.compile(PREFIX + "(-\\w{6}){8}(?![\\w-])");

    private final byte[] secret;

    RecoveryKey(byte[] secret) {
        this.secret = secret;
    }

    public static RecoveryKey make(SecureRandom random) {
        byte[] secret = new byte[BYTES];
        random.nextBytes(secret);
        return new RecoveryKey(secret);
    }

    /**
     * Finds a key in a text, regardless of labels, case, spaces, hyphens and line breaks. Digits that the text never has stand for the letters that they resemble.
     *
     * @throws IllegalArgumentException if the text is no key; the message does not repeat it
     */
    public static RecoveryKey parse(String text) {
        // People also save the whole output of the command that has shown it.
        Matcher printed = PRINTED.matcher(text);
        String capitals = (printed.find() ? printed.group() : text).toUpperCase(Locale.ROOT);
        return CANDIDATE
                .matcher(capitals)
                .results()
                .flatMap(found -> checked(letters(found.group(1))).stream())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(cause(capitals)));
    }

    private static String letters(String capitals) {
        return capitals.replaceAll("[^A-Z0-9]", "")
                .replace('0', 'O')
                .replace('1', 'I')
                .replace('8', 'B');
    }

    private static Optional<RecoveryKey> checked(String letters) {
        if (letters.contains("9")) {
            return Optional.empty();
        }
        byte[] bytes = Base32.decode(letters);
        RecoveryKey key = new RecoveryKey(Arrays.copyOf(bytes, BYTES));
        return Arrays.equals(bytes, key.withChecksum()) ? Optional.of(key) : Optional.empty();
    }

    private static String cause(String capitals) {
        String letters = letters(capitals);
        int prefix = letters.lastIndexOf(PREFIX);
        int count = letters.length() - prefix - PREFIX.length();
        if (prefix >= 0 && count == CHARACTERS) {
            return "the recovery key is mistyped: compare it with its original";
        }
        return "this is not a recovery key, which is " + PREFIX + " and eight groups of six letters and digits: "
                + (prefix < 0
                        ? "the word " + PREFIX + " is missing"
                        : count + " letters and digits follow that word instead of " + CHARACTERS);
    }

    private byte[] withChecksum() {
        CRC32C checksum = new CRC32C();
        checksum.update(secret);
        return ByteBuffer.allocate(BYTES + CHECK_BYTES)
                .put(secret)
                .putShort((short) checksum.getValue())
                .array();
    }

    /** The whole secret, as it is shown to an operator. */
    public String text() {
        return PREFIX + Base32.toBase32String(withChecksum()).replaceAll(".{6}", "-$0");
    }

    /** The text is the passphrase, so a file with it opens a copy like any other backup. */
    public BackupKey backupKey() {
        return BackupKey.ofRandom(text());
    }

    Sealer seedSealer() {
        return new Sealer(
                Hmacs.sign(Hmacs.SHA_256, secret, "seed".getBytes(StandardCharsets.US_ASCII)), new SecureRandom());
    }

    ByteString toBytes() {
        return ByteString.copyFrom(secret);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RecoveryKey key && MessageDigest.isEqual(secret, key.secret);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(secret);
    }

    @Override
    public String toString() {
        return "RecoveryKey[hidden]";
    }
}
