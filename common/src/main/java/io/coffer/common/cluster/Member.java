package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * A slot of a volume: the disk of the node that stores the chunks of this slot's index.
 *
 * @param behindSinceMillis 0 when it has every chunk it should have; otherwise chunks of extents born since then may be missing
 *     until it has compared itself with the other members: 1 for a member that starts empty
 * @param previous the disk that had the slot before and keeps its chunks until this one is current: another place to read them from,
 *     under the same index; null when there is none, and always for a current member
 * @param previousComplete whether every write that the slot ever acknowledged is on one of the two
 * @param missedWrites whether such a pair of disks may still lack extents, because they were acknowledged without this slot or because one
 *     of the disks has restarted, perhaps from an image; recorded from cluster version 6 on
 */
public record Member(
        NodeId node,
        DiskId disk,
        long behindSinceMillis,
        @Nullable Location previous,
        boolean previousComplete,
        boolean missedWrites) {
    /** Of a member that has nothing yet. */
    public static final long BEHIND_FROM_THE_START = 1;

    /** Marks a member that has to compare all its extents with the others, but counts as a source of what it has. */
    public static final long BEHIND_AT_ANY_AGE = BEHIND_FROM_THE_START + 1;

    /** A disk of a node. */
    public record Location(NodeId node, DiskId disk) {}

    public Member {
        if (behindSinceMillis < 0) {
            throw new IllegalArgumentException("behind since " + behindSinceMillis);
        }
        previous = behindSinceMillis == 0 ? null : previous;
        previousComplete = previousComplete && previous != null;
        missedWrites = missedWrites && previousComplete;
    }

    /** A member without a record of missed writes. */
    public Member(
            NodeId node, DiskId disk, long behindSinceMillis, @Nullable Location previous, boolean previousComplete) {
        this(node, disk, behindSinceMillis, previous, previousComplete, false);
    }

    /** A member that has everything. */
    public Member(NodeId node, DiskId disk) {
        this(node, disk, 0, null, false);
    }

    public Location location() {
        return new Location(node, disk);
    }

    public boolean isCurrent() {
        return behindSinceMillis == 0;
    }

    /** Whether it has nothing, or nothing that one may rely on. */
    public boolean isBehindFromTheStart() {
        return behindSinceMillis == BEHIND_FROM_THE_START;
    }

    public Member behindSince(long millis) {
        return new Member(node, disk, millis, previous, previousComplete, missedWrites);
    }

    /** The same member after its slot may have missed an extent; unchanged unless it is moving. */
    public Member withMissedWrites() {
        return new Member(node, disk, behindSinceMillis, previous, previousComplete, true);
    }

    /** After its disk, or the one before it, has lost something. */
    public Member withPreviousIncomplete() {
        return new Member(node, disk, behindSinceMillis, previous, false);
    }

    /** The same member after a disk has moved to the node of this place; unchanged if it does not use that disk. */
    public Member with(Location moved) {
        return new Member(
                disk.equals(moved.disk()) ? moved.node() : node,
                disk,
                behindSinceMillis,
                previous != null && previous.disk().equals(moved.disk()) ? moved : previous,
                previousComplete,
                missedWrites);
    }

    /** Whether it is the same slot of the same disk, however far it is. */
    public boolean isSameDisk(Member other) {
        return node.equals(other.node) && disk.equals(other.disk);
    }

    public ValueMessages.Member toMessage() {
        ValueMessages.Member.Builder m = ValueMessages.Member.newBuilder()
                .setNode(IdCodec.encode(node))
                .setDisk(IdCodec.encode(disk))
                .setBehindSinceMillis(behindSinceMillis);
        if (previous != null) {
            m.setPreviousNode(IdCodec.encode(previous.node()))
                    .setPreviousDisk(IdCodec.encode(previous.disk()))
                    .setPreviousComplete(previousComplete)
                    .setMissedWrites(missedWrites);
        }
        return m.build();
    }

    public static Member fromMessage(ValueMessages.Member m) {
        return new Member(
                IdCodec.node(m.getNode()),
                IdCodec.disk(m.getDisk()),
                m.getBehindSinceMillis(),
                m.hasPreviousDisk()
                        ? new Location(IdCodec.node(m.getPreviousNode()), IdCodec.disk(m.getPreviousDisk()))
                        : null,
                m.getPreviousComplete(),
                m.getMissedWrites());
    }
}
