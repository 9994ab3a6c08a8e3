package io.coffer.metaserver.rules;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.quota.SetAllowance;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.PartitionRules;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.change.ChangeRules;
import io.coffer.metaserver.state.encryption.SealRules;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.ObjectRules;
import io.coffer.metaserver.state.object.ReplicaRules;
import io.coffer.metaserver.state.object.RollbackRules;
import io.coffer.metaserver.state.object.SourceClaims;
import io.coffer.metaserver.state.object.TierRules;
import io.coffer.metaserver.state.object.TransferRules;
import io.coffer.metaserver.state.quota.AllowanceRules;
import io.coffer.metaserver.state.reclaim.ReclaimRules;
import io.coffer.metaserver.state.rewrite.PlaintextRules;
import io.coffer.metaserver.state.rewrite.RewriteRules;
import io.coffer.metaserver.state.search.SearchRules;
import io.coffer.metaserver.state.split.SplitRules;
import io.coffer.metaserver.state.standin.StandInRules;
import io.coffer.metaserver.state.upload.UploadRules;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Dispatches the commands of a bucket group to their rules, and holds their net growth to the allowances of quotas. */
public final class BucketGroupRules implements GroupRules {
    private final PartitionRules partitions;
    private final ObjectRules objects;
    private final UploadRules uploads;
    private final ReclaimRules reclaim;
    private final ReplicaRules replicas;
    private final TransferRules transfers;
    private final SplitRules splits;

    /** @param self the group whose rules these are: the owner of the extents it is the first to commit */
    public BucketGroupRules(GroupId self) {
        ContentRules contents = new ContentRules(self);
        partitions = new PartitionRules(self);
        objects = new ObjectRules(contents);
        uploads = new UploadRules(contents);
        splits = new SplitRules(self, contents);
        transfers = new TransferRules(contents, UploadRules::assembleReplica);
        reclaim = new ReclaimRules(contents);
        replicas = new ReplicaRules(contents, UploadRules::assembleReplica);
    }

    @Override
    public Reply apply(Transaction tx, Stamp stamp, RequestId request, Command<?> command) throws RefusedException {
        SplitRules.requireServing(tx, command);
        // A split deletes only what another group has.
        List<SourceClaims.Claim> claims = command instanceof SplitCommand ? List.of() : SourceClaims.inForce(tx, stamp);
        Reply reply = charge(tx, stamp, command);
        SourceClaims.requireKept(tx, claims);
        return reply;
    }

    private Reply charge(Transaction tx, Stamp stamp, Command<?> command) throws RefusedException {
        PartitionRef grown = mayGrow(command);
        StoredPartition stored = grown == null ? null : tx.partition(BucketRows.PARTITIONS, grown.partition());
        if (stored == null || stored.settings().quotas().isEmpty() || isUncharged(tx, stored, command)) {
            return dispatch(tx, stamp, command);
        }
        PartitionId partition = stored.partition().id();
        Usage before = Usage.of(tx, partition);
        Reply reply = dispatch(tx, stamp, command);
        AllowanceRules.spend(
                tx, stored.settings().quotas(), Usage.of(tx, partition).growthSince(before, tx));
        return reply;
    }

    /** In a full quota, a rename between partitions needs no room for what it frees in the other one. */
    private static boolean isUncharged(Transaction tx, StoredPartition stored, Command<?> command) {
        return switch (command) {
            case TransferCommand.ReceiveRename c ->
                c.uncharged()
                        && !stored.settings().window().isOn()
                        && c.source() != null
                        && TransferCommand.ReceiveRename.freesSource(
                                c.source(),
                                stored.settings().versioning(c.rename().versioning()));
            case UploadCommand.CreateUpload c -> c.attributes().headers().containsKey(TransferCommand.UNCHARGED_HEADER);
            case UploadCommand.PutPart c -> UploadRules.isUncharged(tx, c);
            case RollBackKeys c -> c.uncharged();
            default -> false;
        };
    }

    /** The partition whose use a command can raise; null if it can raise none, or is a deletion, whose rules charge each key by itself. */
    private static @Nullable PartitionRef mayGrow(Command<?> command) {
        return switch (command) {
            case ObjectCommand<?> aboutObjects ->
                switch (aboutObjects) {
                    case ObjectCommand.PutObject c -> c.partition();
                    case ObjectCommand.AppendObject c -> c.partition();
                    case ObjectCommand.ComposeObject c -> c.partition();
                    case ObjectCommand.RenameObject c -> c.partition();
                    case ObjectCommand.ChangeVersion _,
                            ObjectCommand.DeleteObject _,
                            ObjectCommand.DeleteObjects _,
                            ObjectCommand.PurgePartition _ -> null;
                };
            case UploadCommand<?> aboutUploads ->
                switch (aboutUploads) {
                    case UploadCommand.CreateUpload c -> c.partition();
                    case UploadCommand.PutPart c -> c.partition();
                    case UploadCommand.CompleteUpload _, UploadCommand.AbortUpload _ -> null;
                };
            case ReplicaCommand.PutReplica c -> c.partition();
            case RollBackKeys c -> c.partition();
            case TransferCommand.ReceiveRename c -> c.rename().partition();
            case TransferCommand.ReceiveCompose c -> c.compose().partition();
            case TransferCommand.ReceiveCopy c -> c.put().partition();
            default -> null;
        };
    }

    private Reply dispatch(Transaction tx, Stamp stamp, Command<?> command) throws RefusedException {
        return switch (command) {
            case SetAllowance c -> AllowanceRules.set(tx, c);
            case PartitionCommand<?> c -> partitions.apply(tx, stamp, c);
            case ObjectCommand<?> c -> objects.apply(tx, stamp, c);
            case UploadCommand<?> c -> uploads.apply(tx, stamp, c);
            case ReplaceStandIn c -> StandInRules.replace(tx, stamp, c);
            case RewriteCommand<?> c -> RewriteRules.apply(tx, stamp, c);
            case PlaintextCommand<?> c -> PlaintextRules.apply(tx, stamp, c);
            case TierCommand<?> c -> TierRules.apply(tx, stamp, c);
            case RenewSeals c -> SealRules.renew(tx, c);
            case RaiseGroupVersion c -> PartitionRules.raiseVersion(tx, stamp, c.version());
            case ChangeCommand.SetSubscriptions c -> PartitionRules.subscribe(tx, stamp, c);
            case ChangeCommand<?> c -> ChangeRules.apply(tx, stamp, c);
            case UpdateSearchIndex c -> SearchRules.update(tx, stamp, c);
            case ReplicaCommand<?> c -> replicas.apply(tx, stamp, c);
            case TransferCommand<?> c -> transfers.apply(tx, stamp, c);
            case RollBackKeys c -> RollbackRules.apply(tx, stamp, c);
            case SplitCommand c -> splits.apply(tx, stamp, c);
            case ReclaimCommand<?> c -> reclaim.apply(tx, stamp, c);
            default -> throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a command of a bucket group");
        };
    }
}
