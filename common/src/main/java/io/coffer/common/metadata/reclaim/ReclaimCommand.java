package io.coffer.common.metadata.reclaim;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.ReclaimMessages;
import java.util.List;

/** Commands that change the reclaim queue, through which the bytes of removed versions and parts are given back. */
public sealed interface ReclaimCommand<R extends Reply> extends BucketGroupCommand<R> {
    /** Takes extents off the reclaim queue, after their chunks were deleted on every member. */
    record ForgetExtents(List<ExtentId> extents) implements ReclaimCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getForgetExtentsBuilder().addAllExtents(Messages.map(extents, IdCodec::encode));
        }

        public static ForgetExtents fromMessage(CommandMessages.ForgetExtents m) {
            return new ForgetExtents(Messages.map(m.getExtentsList(), IdCodec::extent));
        }
    }

    /** Releases the extents of discarded uploads and assemblies that are due, a bounded number of part rows at a time. */
    record ReleaseParts(int maxParts) implements ReclaimCommand<ReleasedReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getReleasePartsBuilder().setMaxParts(maxParts);
        }

        public static ReleaseParts fromMessage(CommandMessages.ReleaseParts m) {
            return new ReleaseParts(m.getMaxParts());
        }
    }

    /** Makes the group refuse new extents in these volumes with NO_SUCH_VOLUME, permanently. It precedes their deletion. */
    record FenceVolumes(List<VolumeId> volumes) implements ReclaimCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getFenceVolumesBuilder().addAllVolumes(Messages.map(volumes, VolumeId::value));
        }

        public static FenceVolumes fromMessage(ReclaimMessages.FenceVolumes m) {
            return new FenceVolumes(Messages.map(m.getVolumesList(), VolumeId::new));
        }
    }

    /** Moves queued extents to the postponed deletions of their volumes, because a member has not deleted its chunk. It can be repeated. */
    record PostponeExtents(List<ExtentId> extents) implements ReclaimCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getPostponeExtentsBuilder().addAllExtents(Messages.map(extents, IdCodec::encode));
        }

        public static PostponeExtents fromMessage(ReclaimMessages.PostponeExtents m) {
            return new PostponeExtents(Messages.map(m.getExtentsList(), IdCodec::extent));
        }
    }
}
