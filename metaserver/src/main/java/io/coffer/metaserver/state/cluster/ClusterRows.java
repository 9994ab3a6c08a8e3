package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.cluster.Volume;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.RowMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** The tables and row keys of the cluster map, the join tokens and the cluster's named values. Tables that share a column family begin with different letters. See {@code docs/internals/formats/metadata-rows.md}. */
public final class ClusterRows {
    public static final Table<Allocators> ALLOCATORS =
            Table.ofMessages(Family.META, RowMessages.AllocatorsRow.parser(), Allocators::toRow, Allocators::fromRow);
    public static final byte[] ALLOCATORS_ROW = Keys.utf8("allocators");

    public static final Table<ClusterId> CLUSTER_ID =
            Table.ofMessages(Family.META, ValueMessages.Id128.parser(), IdCodec::encode, IdCodec::cluster);
    public static final byte[] CLUSTER_ID_ROW = Keys.utf8("cluster");

    public static final Table<Node> NODES =
            Table.ofMessages(Family.CLUSTER, ValueMessages.Node.parser(), Node::toMessage, Node::fromMessage);
    public static final Table<Disk> DISKS =
            Table.ofMessages(Family.CLUSTER, ValueMessages.Disk.parser(), Disk::toMessage, Disk::fromMessage);
    public static final Table<Volume> VOLUMES =
            Table.ofMessages(Family.CLUSTER, ValueMessages.Volume.parser(), Volume::toMessage, Volume::fromMessage);

    public static final Table<MetadataGroup> GROUPS = Table.ofMessages(
            Family.CLUSTER, ValueMessages.MetadataGroup.parser(), MetadataGroup::toMessage, MetadataGroup::fromMessage);
    public static final Table<RemovedNode> REMOVED_NODES = Table.ofMessages(
            Family.CLUSTER, ValueMessages.RemovedNode.parser(), RemovedNode::toMessage, RemovedNode::fromMessage);

    public static final Table<ProtectionPolicy> POLICIES = Table.ofMessages(
            Family.CLUSTER,
            ValueMessages.ProtectionPolicy.parser(),
            ProtectionPolicy::toMessage,
            ProtectionPolicy::fromMessage);

    /** The name of the policy that new buckets get if their account has no default. The row is absent while none is set. */
    public static final Table<String> DEFAULT_POLICY = new Table<>(Family.META, ScalarRows.TEXT);

    public static final byte[] DEFAULT_POLICY_ROW = Keys.utf8("default-policy");

    /** The number of times that a member has been marked as behind. */
    public static final Table<Long> MEMBER_MARKS = new Table<>(Family.CLUSTER, ScalarRows.NUMBER);

    /** How often a slot of a volume may have lost chunks. The row is absent until the first time. */
    public static final Table<Long> SLOT_SETBACKS = new Table<>(Family.CLUSTER, ScalarRows.NUMBER);

    public static final Table<DiskReport> DISK_REPORTS =
            Table.ofRecords(Family.CLUSTER, DiskReport.class, RowMessages.DiskReportRow.getDefaultInstance());
    public static final Table<JoinToken> TOKENS = Table.ofMessages(
            Family.CLUSTER, ValueMessages.JoinToken.parser(), JoinToken::toMessage, JoinToken::fromMessage);
    public static final Table<DocumentReply> DOCUMENTS = Table.ofMessages(
            Family.CLUSTER, ValueMessages.Document.parser(), DocumentReply::toMessage, DocumentReply::fromMessage);

    private ClusterRows() {}

    public static byte[] node(NodeId node) {
        return uuid('n', node.value());
    }

    public static byte[] removedNode(NodeId node) {
        return uuid('o', node.value());
    }

    public static byte[] disk(DiskId disk) {
        return uuid('d', disk.value());
    }

    public static byte[] volume(VolumeId volume) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) 'v')
                .putLong(volume.value())
                .array();
    }

    public static byte[] group(GroupId group) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put((byte) 'g')
                .putInt(group.value())
                .array();
    }

    public static byte[] policy(String name) {
        return Keys.utf8("p" + name);
    }

    /** Extracts the name from a key made by {@link #policy}. */
    public static String policyOf(byte[] row) {
        return new String(row, 1, row.length - 1, StandardCharsets.UTF_8);
    }

    /** Extracts the node from a key made by {@link #node} or {@link #removedNode}. */
    public static NodeId nodeOf(byte[] row) {
        return new NodeId(uuidOf(row));
    }

    /** Extracts the disk from a key made by {@link #disk}. */
    public static DiskId diskOf(byte[] row) {
        return new DiskId(uuidOf(row));
    }

    /** Extracts the volume from a key made by {@link #volume}. */
    public static VolumeId volumeOf(byte[] row) {
        return new VolumeId(ByteBuffer.wrap(row).getLong(1));
    }

    /** Extracts the group from a key made by {@link #group}. */
    public static GroupId groupOf(byte[] row) {
        return new GroupId(ByteBuffer.wrap(row).getInt(1));
    }

    private static UUID uuidOf(byte[] row) {
        ByteBuffer id = ByteBuffer.wrap(row, 1, 2 * Long.BYTES);
        long high = id.getLong();
        return new UUID(high, id.getLong());
    }

    public static byte[] memberMarks(VolumeId volume, int index) {
        return slot('m', volume, index);
    }

    public static byte[] slotSetbacks(VolumeId volume, int index) {
        return slot('b', volume, index);
    }

    private static byte[] slot(char letter, VolumeId volume, int index) {
        return ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES)
                .put((byte) letter)
                .putLong(volume.value())
                .putInt(index)
                .array();
    }

    public static byte[] diskReport(DiskId disk) {
        return uuid('r', disk.value());
    }

    public static byte[] token(String id) {
        return Keys.utf8("t" + id);
    }

    public static byte[] document(String name) {
        return Keys.utf8("x" + name);
    }

    private static byte[] uuid(char letter, UUID id) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES)
                .put((byte) letter)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    /** Deleting a missing row would count in the hash of an entry's changes, which must equal that of a release without this value. */
    public static void deleteDocument(Transaction tx, String name) {
        if (tx.get(DOCUMENTS, document(name)) != null) {
            tx.delete(DOCUMENTS, document(name));
        }
    }
}
