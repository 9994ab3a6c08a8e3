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
     * Reads a key regardless of case, spaces, hyphens and quotes. Digits that the text never has stand for the letters that they resemble.
     *
     * @throws IllegalArgumentException if the text is no key; the message does not repeat it
     */
    public static RecoveryKey parse(String text) {
        // People also save the whole output of the command that has shown it.
        Matcher printed = Pattern.compile(PREFIX + "(-\\w{6}){8}(?![\\w-])").matcher(text);
        String letters = (printed.find() ? printed.group() : text)
                .toUpperCase(Locale.ROOT)
                .replaceAll("[^A-Z0-9]", "")
                .replace('0', 'O')
                .replace('1', 'I')
                .replace('8', 'B');
        if (!letters.matches(PREFIX + "[A-Z2-7]{48}")) {
            throw new IllegalArgumentException(
                    "this is not a recovery key, which is " + PREFIX + " and eight groups of six letters and digits");
        }
        byte[] bytes = Base32.decode(letters.substring(PREFIX.length()));
        RecoveryKey key = new RecoveryKey(Arrays.copyOf(bytes, BYTES));
        if (!Arrays.equals(bytes, key.withChecksum())) {
            throw new IllegalArgumentException("the recovery key is mistyped: compare it with its original");
        }
        return key;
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
