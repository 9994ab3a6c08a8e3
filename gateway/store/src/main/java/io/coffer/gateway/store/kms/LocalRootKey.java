package io.coffer.gateway.store.kms;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.checksum.Checksummer;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Hmacs;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;

/** An encryption key that this process was given. Its name is a digest, so that a wrong one is noticed and none is given away. */
public final class LocalRootKey implements RootKey {
    private static final int NAME_BYTES = 8;

    private final String name;
    private final ClusterKey key;
    private final Sealer sealer;

    public LocalRootKey(ClusterKey key, SecureRandom random) {
        this.name = "key:" + fingerprint(key.bytes());
        this.key = key;
        this.sealer = key.sealer(random);
    }

    private static String fingerprint(byte[] key) {
        Checksummer digest = ChecksumAlgorithm.SHA256.newChecksummer();
        digest.update("coffer root key".getBytes(StandardCharsets.US_ASCII));
        digest.update(key);
        return HexFormat.of().formatHex(digest.digest(), 0, NAME_BYTES);
    }

    /** The material of {@link BuiltInKey#CONVERTED}, if this is the cluster key. */
    byte[] convertedKey() {
        return Hmacs.sign(
                Hmacs.SHA_256, key.bytes(), "coffer key of converted data".getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ByteBuffer wrap(String of, byte[] key) {
        return sealer.seal(of, key);
    }

    @Override
    public byte[] unwrap(String of, ByteBuffer wrapped) throws GeneralSecurityException {
        return sealer.open(of, wrapped);
    }
}
