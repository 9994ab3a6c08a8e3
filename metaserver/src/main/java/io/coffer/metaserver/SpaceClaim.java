package io.coffer.metaserver;

import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.usage.UsageCommand;
import java.util.List;

/** The claims of commands on the reserve of the metadata's disk. Each has room that those before it cannot use up. */
enum SpaceClaim {
    /** Commands that leave more behind than they take away. */
    GROWTH(100),
    /** The changes of clients that a full store still takes, although they add a little. */
    CHANGE(60),
    /** The deletions that may free space. */
    DELETION(45),
    /** An operator's rollback. */
    RECOVERY(30),
    /** The expiry of history, the cluster's own figures and an operator's commands. They are few, and a full store must start. */
    UPKEEP(25);

    private final int percentLeft;

    /** Answers the queries of the command's group. */
    interface State {
        <R extends Reply> R answer(Query<R> query) throws RefusedException, MetadataUnavailableException;
    }

    SpaceClaim(int percentLeft) {
        this.percentLeft = percentLeft;
    }

    /** The bytes of the reserve that such commands must leave free. */
    long leftOf(long reserveBytes) {
        return reserveBytes * percentLeft / 100;
    }

    static SpaceClaim of(Command<?> command, State state) throws MetadataUnavailableException {
        try {
            return command instanceof ObjectCommand<?> aboutObjects
                    ? ofObjects(aboutObjects, state)
                    : ofOthers(command, state);
        } catch (RefusedException e) {
            // The command's partition or bucket is gone, and its rules will say so.
            return CHANGE;
        }
    }

    private static SpaceClaim ofOthers(Command<?> command, State state)
            throws RefusedException, MetadataUnavailableException {
        return switch (command) {
            case UploadCommand.AbortUpload _ -> DELETION;
            case UploadCommand<?> _,
                    PartitionCommand.OpenPartition _,
                    RenewSeals _,
                    UpdateSearchIndex _,
                    SplitCommand.ForkGroup _,
                    UsageCommand.RecordTraffic _,
                    RewriteCommand.ReplaceRuns _,
                    ReplicaCommand.PutReplica _,
                    TransferCommand.ReceiveRename _,
                    TransferCommand.ReceiveCompose _,
                    TransferCommand.ReceiveCopy _,
                    BucketCommand.CreateBucket _ -> GROWTH;
            case RollBackKeys c -> c.uncharged() ? RECOVERY : CHANGE;
            case TransferCommand.FinishRename _, TierCommand.BeginRestore _, IdentityCommand.PutEntity _ -> CHANGE;
            case BucketCommand.SetBucketDocument c
            when c.content() != null -> servesRollback(c, state) ? RECOVERY : GROWTH;
            default -> UPKEEP;
        };
    }

    /** A rollback begins by disabling a thief's lifecycle rules. That of a backup target also records its few abandoned periods. */
    private static boolean servesRollback(BucketCommand.SetBucketDocument c, State state)
            throws RefusedException, MetadataUnavailableException {
        if (c.kind() == DocumentKind.ABANDONED_PERIODS) {
            return true;
        }
        return c.kind() == DocumentKind.LIFECYCLE
                && state.answer(new WindowQuery.GetWindow(c.bucket()))
                                .windows()
                                .getFirst()
                                .state()
                                .running()
                        != null;
    }

    private static SpaceClaim ofObjects(ObjectCommand<?> command, State state)
            throws RefusedException, MetadataUnavailableException {
        return switch (command) {
            case ObjectCommand.PutObject _,
                    ObjectCommand.AppendObject _,
                    ObjectCommand.ComposeObject _,
                    ObjectCommand.RenameObject _ -> GROWTH;
            case ObjectCommand.ChangeVersion _ -> CHANGE;
            case ObjectCommand.DeleteObject c ->
                ofDeletion(history(c.partition(), state), c.versioning(), List.of(c.target()));
            case ObjectCommand.DeleteObjects c ->
                ofDeletion(history(c.partition(), state), c.versioning(), c.targets());
            case ObjectCommand.PurgePartition c -> {
                HistoryReply history = history(new PartitionRef(c.bucket(), c.partition(), 0), state);
                // An undeletion waits for the end of the deletion.
                yield history.rollsBack() ? RECOVERY : history.hasWindow() ? GROWTH : DELETION;
            }
        };
    }

    /** A recovery window keeps all that is deleted, and a delete marker frees nothing. */
    private static SpaceClaim ofDeletion(HistoryReply history, Versioning versioning, List<DeleteTarget> targets) {
        if (history.hasWindow()) {
            return GROWTH;
        }
        return versioning == Versioning.UNVERSIONED || targets.stream().allMatch(target -> target.version() != null)
                ? DELETION
                : CHANGE;
    }

    private static HistoryReply history(PartitionRef partition, State state)
            throws RefusedException, MetadataUnavailableException {
        return state.answer(new HistoryQuery.GetHistory(partition));
    }
}
