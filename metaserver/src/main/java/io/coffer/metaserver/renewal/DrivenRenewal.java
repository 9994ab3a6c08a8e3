package io.coffer.metaserver.renewal;

import static com.google.common.base.Verify.verify;

import com.google.protobuf.ByteString;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalDesk.Prepared;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.proto.rpc.RenewalMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A renewal with its new secrets, which only the driver has. They are in a file of its own, because the former secrets open the metadata.
 *
 * <p>Invariant: the secrets stay with their renewal, which passes through its steps in order, and a node's new key never changes once it is
 * known.
 *
 * @param key the new version of the cluster key
 */
public record DrivenRenewal(Prepared prepared, CertificateAuthority authority, ClusterKey key) {
    static final String FILE = "renewal.driver";

    private static final Logger LOG = LoggerFactory.getLogger(DrivenRenewal.class);
    private static final int MAX_BYTES = 1 << 20;

    public Renewal renewal() {
        return prepared.renewal();
    }

    DrivenRenewal with(Renewal next) {
        Renewal now = renewal();
        List<RenewalStep> steps = now.scope().steps();
        int advance = steps.indexOf(next.step()) - steps.indexOf(now.step());
        verify(next.id().equals(now.id()), "the new secrets belong to another renewal");
        verify(advance == 0 || advance == 1, "a renewal cannot go from %s to %s", now.step(), next.step());
        Map<NodeId, String> fingerprints = new HashMap<>();
        now.members().forEach(member -> fingerprints.putIfAbsent(member.node(), member.fingerprint()));
        for (Renewal.Member member : next.members()) {
            String known = fingerprints.getOrDefault(member.node(), "");
            verify(
                    known.isEmpty() || known.equals(member.fingerprint()),
                    "node %s would get a second key",
                    member.node());
        }
        return new DrivenRenewal(
                new Prepared(next, prepared.rootAccessKey(), prepared.rootSecretKey(), prepared.recoveryKey()),
                authority,
                key);
    }

    void save(FileSystem keys) throws IOException {
        keys.replaceSecret(
                FILE,
                withChecksum(RenewalMessages.DrivenRenewal.newBuilder()
                        .setPrepared(prepared.toMessage())
                        .setAuthority(ByteString.copyFrom(authority.encode()))
                        .setClusterKey(ByteString.copyFrom(key.bytes()))
                        .build()
                        .toByteArray()));
    }

    /** Empty if the file is missing or damaged. A changed bit in a new key would otherwise go unnoticed. */
    static Optional<DrivenRenewal> load(FileSystem keys, SecureRandom random) throws IOException {
        if (!keys.exists(FILE)) {
            return Optional.empty();
        }
        byte[] content = keys.readSmall(FILE, MAX_BYTES);
        byte[] message = Arrays.copyOf(content, Math.max(0, content.length - Integer.BYTES));
        if (message.length == 0 || !Arrays.equals(content, withChecksum(message))) {
            LOG.warn("keys/{} is damaged, and is dropped", FILE);
            keys.destroy(FILE);
            return Optional.empty();
        }
        RenewalMessages.DrivenRenewal stored = RenewalMessages.DrivenRenewal.parseFrom(message);
        return Optional.of(new DrivenRenewal(
                Prepared.fromMessage(stored.getPrepared()),
                CertificateAuthority.decode(stored.getAuthority().toByteArray(), random),
                ClusterKey.of(stored.getClusterKey().toByteArray())));
    }

    private static byte[] withChecksum(byte[] message) {
        CRC32C checksum = new CRC32C();
        checksum.update(message);
        return ByteBuffer.allocate(message.length + Integer.BYTES)
                .put(message)
                .putInt((int) checksum.getValue())
                .array();
    }
}
