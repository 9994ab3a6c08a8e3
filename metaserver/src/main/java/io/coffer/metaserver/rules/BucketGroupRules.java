package io.coffer.metaserver.rules;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionRules;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.encryption.SealRules;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.ObjectRules;
import io.coffer.metaserver.state.reclaim.ReclaimRules;
import io.coffer.metaserver.state.rewrite.RewriteRules;
import io.coffer.metaserver.state.standin.StandInRules;
import io.coffer.metaserver.state.upload.UploadRules;
import io.coffer.metaserver.store.Transaction;

/** Dispatches the commands of a bucket group to their rules. */
public final class BucketGroupRules implements GroupRules {
    private final PartitionRules partitions;
    private final ObjectRules objects;
    private final UploadRules uploads;
    private final ReclaimRules reclaim;

    /** @param self the group whose rules these are: the owner of the extents it is the first to commit */
    public BucketGroupRules(GroupId self) {
        ContentRules contents = new ContentRules(self);
        partitions = new PartitionRules(self);
        objects = new ObjectRules(contents);
        uploads = new UploadRules(contents);
        reclaim = new ReclaimRules(contents);
    }

    @Override
    public Reply apply(Transaction tx, Stamp stamp, RequestId request, Command<?> command) throws RefusedException {
        return switch (command) {
            case PartitionCommand<?> c -> partitions.apply(tx, stamp, c);
            case ObjectCommand<?> c -> objects.apply(tx, stamp, c);
            case UploadCommand<?> c -> uploads.apply(tx, stamp, c);
            case ReplaceStandIn c -> StandInRules.replace(tx, stamp, c);
            case RewriteCommand<?> c -> RewriteRules.apply(tx, stamp, c);
            case RenewSeals c -> SealRules.renew(tx, c);
            case RaiseGroupVersion c -> ClusterVersionRules.raise(tx, c.version());
            case ReclaimCommand<?> c -> reclaim.apply(tx, stamp, c);
            default -> throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a command of a bucket group");
        };
    }
}
