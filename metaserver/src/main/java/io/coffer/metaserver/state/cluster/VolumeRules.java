package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeLoss;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.BehindReply;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.SlotSetbacks;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand.CreateVolume;
import io.coffer.common.metadata.cluster.VolumeCommand.MarkBehind;
import io.coffer.common.metadata.cluster.VolumeCommand.MemberCaughtUp;
import io.coffer.common.metadata.cluster.VolumeCommand.UpdateVolume;
import io.coffer.common.metadata.cluster.VolumeReply;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands for volumes and the states of their members. Invariants: a volume's members are distinct disks of the map; its epoch
 * rises with every change of members and when it becomes read-only; a member is current only if it has missed no acknowledged write since its last comparison.
 *
 * <p>The dataserver decides whether a comparison proves its member complete. These rules only refuse a result that has become outdated.
 */
public final class VolumeRules {
    private VolumeRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, VolumeCommand<?> command) throws RefusedException {
        return switch (command) {
            case VolumeCommand.CreateVolume c -> create(tx, c);
            case VolumeCommand.UpdateVolume c -> update(tx, c);
            case VolumeCommand.DeleteVolume c -> delete(tx, c);
            case VolumeCommand.GiveUpVolume c -> giveUp(tx, c);
            case VolumeCommand.MarkBehind c -> markBehind(tx, c);
            case VolumeCommand.MemberCaughtUp c -> caughtUp(tx, stamp, c);
        };
    }

    static Reply create(Transaction tx, CreateVolume c) throws RefusedException {
        checkMembers(tx, c.volume());
        for (Member member : c.volume().members()) {
            refuseDraining(tx, member);
        }
        Allocators ids = Allocators.read(tx).nextVolume();
        tx.put(ClusterRows.ALLOCATORS, ClusterRows.ALLOCATORS_ROW, ids);
        return put(tx, with(c.volume(), ids.volume(), 1, c.volume().members()));
    }

    static Reply update(Transaction tx, UpdateVolume c) throws RefusedException {
        Volume wanted = c.volume();
        Volume existing = find(tx, wanted.id());
        if (existing == null) {
            throw new RefusedException(Refusal.NO_SUCH_VOLUME);
        }
        if (existing.epoch() != c.expectedEpoch()) {
            throw new RefusedException(Refusal.STALE_EPOCH, Long.toString(existing.epoch()));
        }
        boolean isAsBefore =
                existing.scheme().equals(wanted.scheme()) && existing.policy().equals(wanted.policy());
        if (!isAsBefore && !hasMoreCopies(existing, wanted)) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "a volume keeps its policy and scheme, unless it gets more copies");
        }
        if (isAsBefore && onlyOpensOrCloses(existing, wanted)) {
            // A new epoch would fail the writes that are under way.
            return put(tx, existing.with(wanted.state()));
        }
        checkMembers(tx, wanted);
        List<Member> members = new ArrayList<>();
        for (int index = 0; index < wanted.members().size(); index++) {
            Member after = wanted.members().get(index);
            if (index >= existing.members().size()) {
                refuseDraining(tx, after);
                members.add(new Member(after.node(), after.disk(), Member.BEHIND_FROM_THE_START, null, false));
                count(tx, wanted.id(), index);
                continue;
            }
            Member before = existing.members().get(index);
            if (after.isSameDisk(before)) {
                // A member falls behind and catches up without a new epoch, so the caller's copy may be outdated.
                members.add(before);
            } else {
                refuseDraining(tx, after);
                Member successor = before.isCurrent() && after.rebalancing()
                        ? before.rebalancedTo(after.location())
                        : successor(before, after);
                members.add(before.isCurrent() ? successor : withMissedWrites(tx, successor));
                count(tx, wanted.id(), index);
            }
        }
        return put(tx, with(wanted, wanted.id(), existing.epoch() + 1, members));
    }

    /** Two jobs may close a volume at the same time. */
    private static boolean onlyOpensOrCloses(Volume existing, Volume wanted) {
        return (existing.state() == Volume.State.CLOSED || wanted.state() == Volume.State.CLOSED)
                && existing.state() != Volume.State.READ_ONLY
                && wanted.state() != Volume.State.READ_ONLY
                && IntStream.range(0, existing.members().size())
                        .allMatch(index -> existing.members()
                                .get(index)
                                .isSameDisk(wanted.members().get(index)));
    }

    static Reply delete(Transaction tx, VolumeCommand.DeleteVolume c) throws RefusedException {
        Volume volume = find(tx, c.volume());
        if (volume == null) {
            throw new RefusedException(Refusal.NO_SUCH_VOLUME);
        }
        if (volume.epoch() != c.expectedEpoch()) {
            throw new RefusedException(Refusal.STALE_EPOCH, Long.toString(volume.epoch()));
        }
        if (volume.state() != Volume.State.READ_ONLY) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "only a read-only volume can be deleted");
        }
        for (int index = 0; index < volume.members().size(); index++) {
            tx.delete(ClusterRows.MEMBER_MARKS, ClusterRows.memberMarks(volume.id(), index));
            tx.delete(ClusterRows.SLOT_SETBACKS, ClusterRows.slotSetbacks(volume.id(), index));
        }
        MapRows.delete(tx, ClusterRows.VOLUMES, ClusterRows.volume(volume.id()));
        return Reply.DONE;
    }

    /** A disk may have returned since the sender looked, and that does not change the epoch. */
    static Reply giveUp(Transaction tx, VolumeCommand.GiveUpVolume c) throws RefusedException {
        Volume volume = find(tx, c.volume());
        ClusterMap hardware = ClusterMap.of(
                0, tx.all(ClusterRows.NODES, Keys.letter('n')), tx.all(ClusterRows.DISKS, Keys.letter('d')), List.of());
        if (volume != null && !VolumeLoss.isBeyondRepair(hardware, volume)) {
            throw new RefusedException(Refusal.STALE_EPOCH, Long.toString(volume.epoch()));
        }
        return delete(tx, new VolumeCommand.DeleteVolume(c.volume(), c.expectedEpoch()));
    }

    private static boolean hasMoreCopies(Volume existing, Volume wanted) {
        return existing.scheme() instanceof ProtectionScheme.Replicated before
                && wanted.scheme() instanceof ProtectionScheme.Replicated after
                && after.copies() > before.copies();
    }

    /**
     * Creates the member that replaces another. Its previous disk is the one with more of the slot's chunks: the replaced disk, or that disk's
     * predecessor if it was still being filled. In the second case, writes that reached only the replaced disk are on neither of the two.
     */
    private static Member successor(Member before, Member after) {
        boolean isFilled = before.previous() == null;
        Member.Location previous = isFilled ? before.location() : before.previous();
        return new Member(
                after.node(),
                after.disk(),
                Member.BEHIND_FROM_THE_START,
                after.location().equals(previous) ? null : previous,
                isFilled && !before.isBehindFromTheStart());
    }

    private static Member withMissedWrites(Transaction tx, Member member) {
        return ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_3) ? member.withMissedWrites() : member;
    }

    /** A plan from before the drain began must not put a member on a disk that an operator has seen empty. */
    private static void refuseDraining(Transaction tx, Member added) throws RefusedException {
        if (NodeRules.requireDisk(tx, added.disk()).draining()) {
            throw new RefusedException(Refusal.STALE_EPOCH, "disk " + added.disk() + " is being drained");
        }
    }

    private static void checkMembers(Transaction tx, Volume volume) throws RefusedException {
        Set<DiskId> disks = new HashSet<>();
        for (Member member : volume.members()) {
            if (!NodeRules.requireDisk(tx, member.disk()).node().equals(member.node())) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "disk " + member.disk() + " is on another node");
            }
            if (!disks.add(member.disk())) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "disk " + member.disk() + " is a member twice");
            }
        }
    }

    /**
     * Marks the members of a disk that has started, because they may lack chunks of extents created since the given time. So may a moving
     * member whose previous disk this is.
     */
    static void markBehind(Transaction tx, CommittedMap map, DiskId disk, long sinceMillis) {
        for (Volume volume : map.volumesOn(tx, disk)) {
            Volume now = volume;
            for (int index = 0; index < volume.members().size(); index++) {
                Member member = now.members().get(index);
                boolean isMember = member.disk().equals(disk);
                boolean isPrevious =
                        member.previous() != null && member.previous().disk().equals(disk);
                if (!isMember && !isPrevious) {
                    continue;
                }
                now = sinceMillis == Member.BEHIND_FROM_THE_START
                        ? put(tx, now, index, member.withPreviousIncomplete())
                        : markMissedWrites(tx, now, index);
                countSetback(tx, volume.id(), index);
                if (isMember) {
                    now = markBehind(tx, now, index, sinceMillis);
                }
            }
        }
    }

    static Reply markBehind(Transaction tx, MarkBehind c) throws RefusedException {
        if (c.missed().size() > StateLimits.MAX_MISSED_WRITES) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, c.missed().size() + " missed writes");
        }
        Set<VolumeId> stale = new LinkedHashSet<>();
        for (MissedWrite missed : c.missed()) {
            Volume volume = find(tx, missed.volume());
            if (volume == null
                    || volume.epoch() != missed.epoch()
                    || missed.index() < 0
                    || missed.index() >= volume.members().size()) {
                stale.add(missed.volume());
            } else {
                if (missed.bornMillis() <= Member.BEHIND_FROM_THE_START) {
                    countSetback(tx, volume.id(), missed.index());
                }
                Volume marked = markBehind(
                        tx, volume, missed.index(), Math.max(Member.BEHIND_FROM_THE_START, missed.bornMillis()));
                markMissedWrites(tx, marked, missed.index());
            }
        }
        return new BehindReply(List.copyOf(stale));
    }

    private static Volume markMissedWrites(Transaction tx, Volume volume, int index) {
        Member member = volume.members().get(index);
        Member marked = withMissedWrites(tx, member);
        return marked.equals(member) ? volume : put(tx, volume, index, marked);
    }

    private static Volume markBehind(Transaction tx, Volume volume, int index, long sinceMillis) {
        count(tx, volume.id(), index);
        Member member = volume.members().get(index);
        return member.isCurrent() || sinceMillis < member.behindSinceMillis()
                ? put(tx, volume, index, member.behindSince(sinceMillis))
                : volume;
    }

    static Reply caughtUp(Transaction tx, Stamp stamp, MemberCaughtUp c) throws RefusedException {
        Volume volume = find(tx, c.volume());
        if (volume == null) {
            throw new RefusedException(Refusal.NO_SUCH_VOLUME);
        }
        if (c.index() < 0 || c.index() >= volume.members().size()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "no member " + c.index());
        }
        boolean isSourceSetBack = false;
        for (SlotSetbacks source : c.sources()) {
            if (source.index() < 0 || source.index() >= volume.members().size()) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "no member " + source.index());
            }
            isSourceSetBack |= setbacks(tx, c.volume(), source.index()) != source.setbacks();
        }
        if (volume.epoch() != c.epoch() || marks(tx, c.volume(), c.index()) != c.marks() || isSourceSetBack) {
            throw new RefusedException(Refusal.STALE_EPOCH, Long.toString(volume.epoch()));
        }
        Member member = volume.members().get(c.index());
        NodeRules.remember(tx, stamp, member.disk(), c.sequence());
        put(tx, volume, c.index(), member.behindSince(0));
        return Reply.DONE;
    }

    private static Volume put(Transaction tx, Volume volume, int index, Member member) {
        List<Member> members = new ArrayList<>(volume.members());
        members.set(index, member);
        Volume changed = with(volume, volume.id(), volume.epoch(), members);
        put(tx, changed);
        return changed;
    }

    private static void count(Transaction tx, VolumeId volume, int index) {
        tx.put(ClusterRows.MEMBER_MARKS, ClusterRows.memberMarks(volume, index), marks(tx, volume, index) + 1);
    }

    private static long marks(Transaction tx, VolumeId volume, int index) {
        Long marks = tx.get(ClusterRows.MEMBER_MARKS, ClusterRows.memberMarks(volume, index));
        return marks == null ? 0 : marks;
    }

    private static void countSetback(Transaction tx, VolumeId volume, int index) {
        if (ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_3)) {
            tx.put(ClusterRows.SLOT_SETBACKS, ClusterRows.slotSetbacks(volume, index), setbacks(tx, volume, index) + 1);
        }
    }

    private static long setbacks(Transaction tx, VolumeId volume, int index) {
        Long setbacks = tx.get(ClusterRows.SLOT_SETBACKS, ClusterRows.slotSetbacks(volume, index));
        return setbacks == null ? 0 : setbacks;
    }

    private static @Nullable Volume find(Transaction tx, VolumeId id) {
        return tx.get(ClusterRows.VOLUMES, ClusterRows.volume(id));
    }

    static Volume with(Volume volume, VolumeId id, long epoch, List<Member> members) {
        return new Volume(id, epoch, volume.policy(), volume.scheme(), volume.state(), members);
    }

    static Reply put(Transaction tx, Volume volume) {
        MapRows.put(tx, ClusterRows.VOLUMES, ClusterRows.volume(volume.id()), volume);
        return new VolumeReply(volume);
    }
}
