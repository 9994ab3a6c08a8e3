package io.coffer.common.backup.disk;

import static com.google.common.base.Verify.verify;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.proto.backup.DiskMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * The secrets and addresses with which a recovery begins. Every disk has it, so that any host can admit the others and read the backup from theirs.
 *
 * @param authority the certificate authority with its key, in PEM
 * @param map the nodes, disks and groups, without anything that changes in a running cluster
 * @param copies the number of disks that have the backup itself
 * @param sharedAddresses the bytes of that named value
 */
public record Seed(
        ByteBuffer authority,
        ByteBuffer clusterKey,
        int clusterVersion,
        ClusterMap map,
        int copies,
        HostConfigurations hosts,
        ByteBuffer sharedAddresses) {
    /** Its name in the directory of a generation. */
    public static final String NAME = "seed";

    public Seed {
        map = ClusterMap.of(
                1,
                map.nodes().values().stream()
                        .filter(node -> !node.isSuperseded())
                        .map(node -> new Node(
                                node.id(),
                                node.role(),
                                node.name(),
                                node.location(),
                                node.address(),
                                node.peerAddress(),
                                Node.State.UP,
                                false))
                        .toList(),
                map.disks().values().stream()
                        .filter(disk -> !disk.isPlaceholder() && !disk.path().isEmpty())
                        .map(disk -> new Disk(disk.id(), disk.node(), disk.path(), Disk.State.HEALTHY, 0, 0))
                        .toList(),
                List.of(),
                map.groups().values().stream()
                        .map(group -> new MetadataGroup(group.id(), group.members()))
                        .toList());
    }

    public CertificateAuthority openAuthority() throws IOException {
        return CertificateAuthority.decode(
                ByteString.copyFrom(authority.duplicate()).toByteArray(), new SecureRandom());
    }

    public List<NodeId> metaservers() {
        return map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER)
                .map(Node::id)
                .toList();
    }

    public ClusterKey openClusterKey() {
        return ClusterKey.of(ByteString.copyFrom(clusterKey.duplicate()).toByteArray());
    }

    public SharedAddresses shared() {
        return sharedAddresses.hasRemaining()
                ? SharedAddresses.decode(sharedAddresses.duplicate())
                : SharedAddresses.NONE;
    }

    /** The result is opened once as a test, because it replaces a seed that works, and is next read in an emergency. */
    public byte[] seal(RecoveryKey key) {
        byte[] sealed = encrypt(key);
        verify(open(sealed, key).isPresent(), "a new seed cannot be opened");
        return sealed;
    }

    private byte[] encrypt(RecoveryKey key) {
        return ByteString.copyFrom(key.seedSealer()
                        .seal(
                                NAME,
                                DiskMessages.Seed.newBuilder()
                                        .setAuthority(ByteString.copyFrom(authority.duplicate()))
                                        .setClusterKey(ByteString.copyFrom(clusterKey.duplicate()))
                                        .setClusterVersion(clusterVersion)
                                        .setMap(map.toMessage().toByteString())
                                        .setCopies(copies)
                                        .setHosts(ByteString.copyFrom(hosts.encode()))
                                        .setSharedAddresses(ByteString.copyFrom(sharedAddresses.duplicate()))
                                        .build()
                                        .toByteArray()))
                .toByteArray();
    }

    /** Empty if it is damaged, or sealed with another key. */
    public static Optional<Seed> open(byte[] sealed, RecoveryKey key) {
        try {
            DiskMessages.Seed m = DiskMessages.Seed.parseFrom(key.seedSealer().open(NAME, ByteBuffer.wrap(sealed)));
            return Optional.of(new Seed(
                    m.getAuthority().asReadOnlyByteBuffer(),
                    m.getClusterKey().asReadOnlyByteBuffer(),
                    m.getClusterVersion(),
                    ClusterMap.fromMessage(ValueMessages.ClusterMap.parseFrom(m.getMap())),
                    m.getCopies(),
                    HostConfigurations.decode(m.getHosts().asReadOnlyByteBuffer()),
                    m.getSharedAddresses().asReadOnlyByteBuffer()));
        } catch (GeneralSecurityException | InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "Seed[hidden]";
    }
}
