package io.coffer.common.backup;

import io.coffer.common.seal.Hmacs;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Mac;

/**
 * The key of a repository. It seals each file under its name, and derives the names of pieces. In an unencrypted repository the key is
 * public, and a seal only detects damage. Layout: {@code docs/internals/formats/backup.md}. Thread-safe.
 */
public final class RepositoryKey {
    static final int BYTES = 32;

    private static final byte VERSION = 1;
    private static final byte PLAIN = 0;
    private static final byte ENCRYPTED = 1;
    private static final int HEAD_BYTES = 2;
    private static final int MAC_BYTES = 32;

    private final boolean encrypting;
    private final byte[] naming;
    private final byte[] proving;
    private final Sealer sealer;

    /** @param key the key material, of {@link #BYTES} bytes */
    RepositoryKey(byte[] key, boolean encrypting, SecureRandom random) {
        this.encrypting = encrypting;
        this.naming = mac(key, "names of contents".getBytes(StandardCharsets.UTF_8));
        this.proving = mac(key, "proof of contents".getBytes(StandardCharsets.UTF_8));
        this.sealer = new Sealer(mac(key, "encryption of contents".getBytes(StandardCharsets.UTF_8)), random);
    }

    boolean isEncrypting() {
        return encrypting;
    }

    /**
     * The name of a piece of a file. It is the same for two files that are equal up to the end of the piece. Without the key, it does not
     * reveal whether the repository has some known bytes.
     *
     * @param start where the piece begins in the file
     * @param digest SHA-256 of the file up to the piece's end, which is computed for the whole file anyway
     */
    String nameOf(long start, byte[] digest) {
        byte[] named = ByteBuffer.allocate(Long.BYTES + digest.length)
                .putLong(start)
                .put(digest)
                .array();
        return HexFormat.of().formatHex(mac(naming, named));
    }

    public byte[] seal(String name, byte[] content) {
        if (encrypting) {
            return sealer.sealAfter(new byte[] {VERSION, ENCRYPTED}, name, content);
        }
        return ByteBuffer.allocate(HEAD_BYTES + MAC_BYTES + content.length)
                .put(VERSION)
                .put(PLAIN)
                .put(proof(name, content, 0))
                .put(content)
                .array();
    }

    /** @throws BackupException if it is damaged, was sealed under another name, or has a newer format */
    public byte[] open(String name, byte[] sealed) throws BackupException {
        // A piece is only read for a closing record of a known version, so another version in it is damage.
        if (sealed.length > 0 && sealed[0] > VERSION && !name.startsWith(SealedTarget.PIECES)) {
            throw new BackupException(name + " was written by a newer release of Coffer, which has to read it");
        }
        if (sealed.length >= HEAD_BYTES && sealed[0] == VERSION && sealed[1] == (encrypting ? ENCRYPTED : PLAIN)) {
            if (encrypting) {
                try {
                    return sealer.open(name, ByteBuffer.wrap(sealed, HEAD_BYTES, sealed.length - HEAD_BYTES));
                } catch (GeneralSecurityException e) {
                    throw new DamagedException(name + " is damaged");
                }
            }
            int start = HEAD_BYTES + MAC_BYTES;
            if (sealed.length >= start
                    && MessageDigest.isEqual(
                            Arrays.copyOfRange(sealed, HEAD_BYTES, start), proof(name, sealed, start))) {
                return Arrays.copyOfRange(sealed, start, sealed.length);
            }
        }
        throw new DamagedException(name + " is damaged");
    }

    private byte[] proof(String name, byte[] content, int from) {
        Mac mac = Hmacs.keyed(Hmacs.SHA_256, proving);
        mac.update(name.getBytes(StandardCharsets.UTF_8));
        mac.update((byte) 0);
        mac.update(content, from, content.length - from);
        return mac.doFinal();
    }

    private static byte[] mac(byte[] key, byte[] content) {
        return Hmacs.sign(Hmacs.SHA_256, key, content);
    }
}
