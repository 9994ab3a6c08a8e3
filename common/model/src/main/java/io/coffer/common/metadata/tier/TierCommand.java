package io.coffer.common.metadata.tier;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.identity.CountReply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.TierMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands of transitions and restores. They move no byte of a version, so no lock hinders them. */
public sealed interface TierCommand<R extends Reply> extends BucketGroupCommand<R> {
    /** The most keys that one command names. */
    int MAX_KEYS = 100;

    /** Gives versions another class, queues their keys, and returns their number. A version that is gone or has changed its class is left out. */
    record SetClasses(PartitionRef partition, List<ClassChange> changes) implements TierCommand<CountReply> {
        public SetClasses {
            changes = List.copyOf(changes);
        }
    }

    /**
     * Queues keys whose bytes may not be stored where their storage classes require.
     *
     * @param forLocks whether they join the queue of {@link TierQuery.ListNewLocks} instead
     */
    record QueueMoves(BucketId bucket, List<String> keys, boolean forLocks) implements TierCommand<Reply.Done> {
        public QueueMoves(BucketId bucket, List<String> keys) {
            this(bucket, keys, false);
        }

        public QueueMoves {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Takes keys off the queue, except those that were queued again since they were listed.
     *
     * @param forLocks whether they come from {@link TierQuery.ListNewLocks}
     */
    record FinishMoves(List<Revisit> moves, boolean forLocks) implements TierCommand<Reply.Done> {
        public FinishMoves {
            moves = List.copyOf(moves);
        }
    }

    /**
     * Orders a restore, and returns the one that the version already had, if any. A complete one gets the new expiry at once, and one in
     * progress stays as it is. The refusal is NO_SUCH_VERSION.
     *
     * @param repair whether a complete restore is only queued again as it is, so that its lost copies are replaced. No new one begins then
     */
    record BeginRestore(PartitionRef partition, VersionRestore restore, boolean repair)
            implements TierCommand<RestoresReply> {
        public BeginRestore(PartitionRef partition, VersionRestore restore) {
            this(partition, restore, false);
        }
    }

    /**
     * Makes a version readable until the restore's expiry, unless the restore was ordered again for other days.
     *
     * @param partition null if the bucket is gone
     */
    record FinishRestore(@Nullable PartitionRef partition, VersionRestore restore) implements TierCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            TierMessages.ChangeRestore.Builder m =
                    envelope.getFinishRestoreBuilder().setRestore(restore.toMessage());
            if (partition != null) {
                m.setPartition(partition.toMessage());
            }
        }

        public static FinishRestore fromMessage(TierMessages.ChangeRestore m) {
            return new FinishRestore(
                    m.hasPartition() ? PartitionRef.fromMessage(m.getPartition()) : null,
                    VersionRestore.fromMessage(m.getRestore()));
        }
    }

    /**
     * Keeps a local copy of a remote extent at least until a time. The count is 1 if it took the new copy, or if none is given and none is
     * needed. It is refused with EXTENT_TOO_OLD and NO_SUCH_VOLUME as a commit is.
     *
     * @param copy a new extent; null to prolong the copy that exists
     * @param lost an unreadable copy that the new one replaces
     */
    record KeepCopy(
            ExtentId remote,
            @Nullable ExtentSlice copy,
            long expiresMillis,
            @Nullable ExtentId lost) implements TierCommand<CountReply> {
        public KeepCopy(ExtentId remote, @Nullable ExtentSlice copy, long expiresMillis) {
            this(remote, copy, expiresMillis, null);
        }

        public TierMessages.KeepCopy toMessage() {
            TierMessages.KeepCopy.Builder m = TierMessages.KeepCopy.newBuilder()
                    .setRemote(IdCodec.encode(remote))
                    .setExpiresMillis(expiresMillis);
            if (copy != null) {
                m.setCopy(copy.toMessage());
            }
            if (lost != null) {
                m.setLost(IdCodec.encode(lost));
            }
            return m.build();
        }

        public static KeepCopy fromMessage(TierMessages.KeepCopy m) {
            return new KeepCopy(
                    IdCodec.extent(m.getRemote()),
                    m.hasCopy() ? ExtentSlice.fromMessage(m.getCopy()) : null,
                    m.getExpiresMillis(),
                    m.hasLost() ? IdCodec.extent(m.getLost()) : null);
        }
    }
}
