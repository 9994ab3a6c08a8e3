package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.proto.metadata.CommandMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a rename, a composition or a large copy whose keys are in several partitions. The gateway describes the sources and brings their bytes. Without a
 * payload, a command makes all its checks and is then refused with NO_SUCH_PART, so that no bytes are moved in vain. {@link Payload.Assembled} takes
 * all parts of an upload. The commands need version 6 of the cluster.
 */
public sealed interface TransferCommand<R extends Reply> extends BucketGroupCommand<R> {
    /** The stored header of an upload that needs no room from quotas, because its rename frees as much. Clients cannot set it. */
    String UNCHARGED_HEADER = "x-coffer-uncharged";

    /**
     * The first step of a rename, in the partition of the new key. It is refused as {@link ObjectCommand.RenameObject} is, and with SOURCE_CHANGED if
     * it has a payload although its token was used meanwhile.
     *
     * @param source the current object of the old key; null if there is none
     * @param uncharged whether it needs no room from quotas, because a {@link ClaimSource} makes sure that the second step frees as much
     */
    record ReceiveRename(
            ObjectCommand.RenameObject rename,
            @Nullable ObjectVersion source,
            @Nullable Payload payload,
            boolean uncharged)
            implements TransferCommand<RenamedReply> {
        /** Whether the second step deletes the source permanently, so that the use of quotas does not grow. */
        public static boolean freesSource(ObjectVersion source, Versioning versioning) {
            return source.nullVersion() && versioning != Versioning.ENABLED;
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.ReceiveRename.Builder m = envelope.getReceiveRenameBuilder()
                    .setRename(message(rename).getRenameObject())
                    .setUncharged(uncharged);
            if (source != null) {
                m.setSource(source.toMessage());
            }
            if (payload != null) {
                m.setPayload(payload.toMessage());
            }
        }

        public static ReceiveRename fromMessage(CommandMessages.ReceiveRename m) {
            return new ReceiveRename(
                    ObjectCommand.RenameObject.fromMessage(m.getRename()),
                    m.hasSource() ? ObjectVersion.fromMessage(m.getSource()) : null,
                    m.hasPayload() ? Payload.fromMessage(m.getPayload()) : null,
                    m.getUncharged());
        }
    }

    /**
     * Claims the source version for the {@link FinishRename} of this rename, for 30 seconds. Meanwhile every other command that would remove or
     * claim it is refused with SPLITTING, so that its sender repeats it. SOURCE_CHANGED unless the version is current.
     */
    record ClaimSource(ObjectCommand.RenameObject rename) implements TransferCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.setClaimSource(message(rename).getRenameObject());
        }
    }

    /**
     * Keeps other renames from the source version until the {@link FinishRename} of this one, for 30 seconds. They are refused with SPLITTING, so that
     * their senders repeat them, unless they have the same token. SOURCE_CHANGED unless the version is current. It needs version 7 of the cluster.
     */
    record ReserveSource(ObjectCommand.RenameObject rename) implements TransferCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.setReserveSource(message(rename).getRenameObject());
        }
    }

    /** Ends the claim and the reservation of a rename whose first step was refused. */
    record ReleaseSource(ObjectCommand.RenameObject rename) implements TransferCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.setReleaseSource(message(rename).getRenameObject());
        }
    }

    /**
     * The second step, in the partition of the old key. It deletes the source if the rename's source version is still current. From version 7 of the
     * cluster, a rename without its reservation gets SPLITTING while another one has reserved the source, and SOURCE_CHANGED if the source is gone.
     * A repetition with the token of a successful step does nothing.
     */
    record FinishRename(ObjectCommand.RenameObject rename) implements TransferCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.setFinishRename(message(rename).getRenameObject());
        }
    }

    /**
     * A composition, in the partition of the new key. It is refused as {@link ObjectCommand.ComposeObject} is, and with SOURCE_CHANGED if a source
     * in this partition is another version by now.
     *
     * @param sources the version of each source; its key and all attributes but the encryption may be left out
     */
    record ReceiveCompose(
            ObjectCommand.ComposeObject compose,
            List<ObjectVersion> sources,
            @Nullable Payload payload) implements TransferCommand<CompleteReply> {
        public ReceiveCompose {
            sources = List.copyOf(sources);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.ReceiveCompose.Builder m = envelope.getReceiveComposeBuilder()
                    .setCompose(message(compose).getComposeObject())
                    .addAllSources(Messages.map(sources, ObjectVersion::toMessage));
            if (payload != null) {
                m.setPayload(payload.toMessage());
            }
        }

        public static ReceiveCompose fromMessage(CommandMessages.ReceiveCompose m) {
            return new ReceiveCompose(
                    ObjectCommand.ComposeObject.fromMessage(m.getCompose()),
                    Messages.map(m.getSourcesList(), ObjectVersion::fromMessage),
                    m.hasPayload() ? Payload.fromMessage(m.getPayload()) : null);
        }
    }

    /**
     * A copy whose bytes have arrived in the partition of the new key. It is refused as {@link ObjectCommand.PutObject} is.
     *
     * @param source the version whose parts or pieces the copy keeps
     */
    record ReceiveCopy(ObjectCommand.PutObject put, ObjectVersion source) implements TransferCommand<PutReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getReceiveCopyBuilder().setPut(message(put).getPutObject()).setSource(source.toMessage());
        }

        public static ReceiveCopy fromMessage(CommandMessages.ReceiveCopy m) {
            return new ReceiveCopy(
                    ObjectCommand.PutObject.fromMessage(m.getPut()), ObjectVersion.fromMessage(m.getSource()));
        }
    }

    private static CommandMessages.Command.Builder message(ObjectCommand<?> command) {
        CommandMessages.Command.Builder envelope = CommandMessages.Command.newBuilder();
        command.writeTo(envelope);
        return envelope;
    }
}
