package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * One slot of a volume, and the disk that stores the chunks with this slot's index.
 *
 * @param behindSinceMillis 0 if the member is current; otherwise it may lack chunks of extents created since this time, until it has compared
 *     itself with the other members; 1 for a member that starts empty
 * @param previous the disk that held the slot before, which keeps its chunks under the same index and serves reads until this member is
 *     current; null if there is none, and always for a current member
 * @param previousComplete whether the two disks together have every write that the slot has acknowledged
 * @param missedWrites whether the two disks may still lack extents, because these were acknowledged without this slot or because one of the
 *     disks has restarted, perhaps from an image; recorded from cluster version 6 on
 * @param rebalancing whether it was current and moves only for a better balance or spread; recorded from cluster version 6 on
 */
public record Member(
        NodeId node,
        DiskId disk,
        long behindSinceMillis,
        @Nullable Location previous,
        boolean previousComplete,
        boolean missedWrites,
        boolean rebalancing) {
    /** Marks a member that starts empty, or that may have lost chunks of any age. */
    public static final long BEHIND_FROM_THE_START = 1;

    /** Marks a member that has to compare all its extents with the others, but still counts as a source for its own chunks. */
    public static final long BEHIND_AT_ANY_AGE = BEHIND_FROM_THE_START + 1;

    /** The location of a replica: a disk and its node. */
    public record Location(NodeId node, DiskId disk) {}

    public Member {
        if (behindSinceMillis < 0) {
            throw new IllegalArgumentException("behind since " + behindSinceMillis);
        }
        previous = behindSinceMillis == 0 ? null : previous;
        previousComplete = previousComplete && previous != null;
        missedWrites = missedWrites && previousComplete;
        rebalancing = rebalancing && previousComplete && !missedWrites;
    }

    /** A member that is not rebalancing. */
    public Member(
            NodeId node,
            DiskId disk,
            long behindSinceMillis,
            @Nullable Location previous,
            boolean previousComplete,
            boolean missedWrites) {
        this(node, disk, behindSinceMillis, previous, previousComplete, missedWrites, false);
    }

    /** A member without a record of missed writes. */
    public Member(
            NodeId node, DiskId disk, long behindSinceMillis, @Nullable Location previous, boolean previousComplete) {
        this(node, disk, behindSinceMillis, previous, previousComplete, false);
    }

    /** Creates a current member, which has every acknowledged extent. */
    public Member(NodeId node, DiskId disk) {
        this(node, disk, 0, null, false);
    }

    public Location location() {
        return new Location(node, disk);
    }

    public boolean isCurrent() {
        return behindSinceMillis == 0;
    }

    /** Whether the member is empty, or its chunks cannot be relied on. */
    public boolean isBehindFromTheStart() {
        return behindSinceMillis == BEHIND_FROM_THE_START;
    }

    public Member behindSince(long millis) {
        return new Member(node, disk, millis, previous, previousComplete, missedWrites, rebalancing);
    }

    /** The member that replaces this current member when rebalancing moves it to another disk. */
    public Member rebalancedTo(Location target) {
        return new Member(target.node(), target.disk(), BEHIND_FROM_THE_START, location(), true, false, true);
    }

    /** The same member after its slot may have missed an extent; unchanged unless it is moving. */
    public Member withMissedWrites() {
        return new Member(node, disk, behindSinceMillis, previous, previousComplete, true);
    }

    /** The same member after its disk or its previous disk has lost chunks. */
    public Member withPreviousIncomplete() {
        return new Member(node, disk, behindSinceMillis, previous, false);
    }

    /** The same member after a disk has moved to another node; unchanged if it does not use that disk. */
    public Member with(Location moved) {
        return new Member(
                disk.equals(moved.disk()) ? moved.node() : node,
                disk,
                behindSinceMillis,
                previous != null && previous.disk().equals(moved.disk()) ? moved : previous,
                previousComplete,
                missedWrites,
                rebalancing);
    }

    /** Whether both members are on the same disk, regardless of whether they are current. */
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
                    .setMissedWrites(missedWrites)
                    .setRebalancing(rebalancing);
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
                m.getMissedWrites(),
                m.getRebalancing());
    }
}
