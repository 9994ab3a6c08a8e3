package io.coffer.common.renewal;

import com.google.protobuf.ByteString;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.CertificateRequest;
import io.coffer.common.rpc.Invitation;
import io.coffer.proto.rpc.RenewalMessages.FollowedRenewal;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key that a node has made for one renewal, and that no earlier copy of the node has. It is durable before the driver sees it, because a
 * second key for the same node ends the renewal.
 */
public final class NewNodeKey {
    static final String FILE = "renewal.node";

    private static final Logger LOG = LoggerFactory.getLogger(NewNodeKey.class);
    private static final int MAX_BYTES = 2 * CertificateRequest.MAX_BYTES;
    private static final int FINGERPRINT_BYTES = 16;

    private final UUID renewal;
    private final PrivateKey privateKey;
    private final ByteString request;
    private final String fingerprint;

    private NewNodeKey(FollowedRenewal stored) throws GeneralSecurityException {
        this.renewal = IdCodec.uuid(stored.getId());
        this.privateKey = KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(stored.getKey().toByteArray()));
        this.request = stored.getCertificateRequest();
        this.fingerprint = fingerprint(CertificateRequest.publicKey(request.toByteArray()));
    }

    static NewNodeKey findOrMake(FileSystem keys, UUID renewal, NodeId node, SecureRandom random) throws IOException {
        if (existsIn(keys)) {
            byte[] content = keys.readSmall(FILE, MAX_BYTES);
            try {
                FollowedRenewal stored = FollowedRenewal.parseFrom(content);
                if (IdCodec.uuid(stored.getId()).equals(renewal)) {
                    return new NewNodeKey(stored);
                }
            } catch (IOException | GeneralSecurityException e) {
                LOG.warn("keys/{} is damaged, and is made again", FILE);
            }
        }
        KeyPair pair = CertificateAuthority.newKeys(random);
        FollowedRenewal made = FollowedRenewal.newBuilder()
                .setId(IdCodec.encode(renewal))
                .setKey(ByteString.copyFrom(pair.getPrivate().getEncoded()))
                .setCertificateRequest(ByteString.copyFrom(CertificateRequest.make(pair, node)))
                .build();
        keys.replaceSecret(FILE, made.toByteArray());
        try {
            return new NewNodeKey(made);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a new key cannot be read", e);
        }
    }

    static boolean existsIn(FileSystem keys) throws IOException {
        return keys.exists(FILE);
    }

    static void destroy(FileSystem keys) throws IOException {
        if (existsIn(keys)) {
            keys.destroy(FILE);
        }
    }

    /** Returns the short hash by which the driver and the operator identify a key. */
    public static String fingerprint(PublicKey key) {
        return HexFormat.of().formatHex(Invitation.sha256(key.getEncoded()), 0, FINGERPRINT_BYTES);
    }

    boolean isFor(UUID id) {
        return renewal.equals(id);
    }

    String fingerprint() {
        return fingerprint;
    }

    PrivateKey privateKey() {
        return privateKey;
    }

    /** The signed request for its certificate. */
    ByteString request() {
        return request;
    }
}
