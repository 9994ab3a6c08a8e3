package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.Volume;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.proto.metadata.ClusterMessages;
import io.coffer.proto.metadata.CommandMessages;
import java.util.List;

/** Commands that change volumes and their members. */
public sealed interface VolumeCommand<R extends Reply> extends SystemGroupCommand<R> {
    /** Adds a volume (its id and epoch are given by the group: pass 1 and 1), or is refused. */
    record CreateVolume(Volume volume) implements VolumeCommand<VolumeReply> {}

    /**
     * Replaces members or state if the volume still has {@code expectedEpoch}; STALE_EPOCH otherwise. A new member starts empty, with the
     * one it replaces as its previous place. A command that only opens or closes the volume leaves its epoch unchanged.
     */
    record UpdateVolume(Volume volume, long expectedEpoch) implements VolumeCommand<VolumeReply> {}

    /**
     * Takes a read-only volume off the map if it still has {@code expectedEpoch}; STALE_EPOCH otherwise. The sender has fenced the volume in
     * every bucket group, and then found none of their extents in it.
     */
    record DeleteVolume(VolumeId volume, long expectedEpoch) implements VolumeCommand<Reply.Done> {}

    /**
     * Takes a read-only volume off the map although objects still name it. It is refused with STALE_EPOCH unless the volume still has
     * {@code expectedEpoch} and is still beyond repair.
     */
    record GiveUpVolume(VolumeId volume, long expectedEpoch) implements VolumeCommand<Reply.Done> {}

    /**
     * Notes that members miss chunks, before a write that they missed is acknowledged. A write under another epoch than
     * the volume's is not noted and must not be acknowledged, because the disks that took part in it may no longer be
     * members.
     */
    record MarkBehind(List<MissedWrite> missed) implements VolumeCommand<BehindReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getMarkBehindBuilder().addAllMissed(Messages.map(missed, MissedWrite::toMessage));
        }

        public static MarkBehind fromMessage(ClusterMessages.MarkBehind m) {
            return new MarkBehind(Messages.map(m.getMissedList(), MissedWrite::fromMessage));
        }
    }

    /**
     * Marks a member as current after it has compared itself with the others. STALE_EPOCH when the volume has changed,
     * a write was missed or a source was set back meanwhile, which asks for another comparison.
     *
     * @param marks the result of {@link ClusterQuery.GetMemberMarks} before the comparison began
     * @param sequence the number of the disk's last durable commit after the copying. An earlier image lacks the
     *     copies, however old their extents are
     * @param sources the slots on which the comparison rests, with their setbacks before it began
     */
    record MemberCaughtUp(VolumeId volume, int index, long epoch, long marks, long sequence, List<SlotSetbacks> sources)
            implements VolumeCommand<Reply.Done> {
        public MemberCaughtUp {
            sources = List.copyOf(sources);
        }
    }
}
