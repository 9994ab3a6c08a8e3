package io.coffer.metaserver.rules;

import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.rate.SetRates;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.account.AccessKeyRules;
import io.coffer.metaserver.state.account.AccountIndexes;
import io.coffer.metaserver.state.account.AccountRules;
import io.coffer.metaserver.state.account.ChangeLog;
import io.coffer.metaserver.state.bucket.BucketRules;
import io.coffer.metaserver.state.bucket.ConversionRules;
import io.coffer.metaserver.state.bucket.ProtectionRules;
import io.coffer.metaserver.state.bucket.QuotaRules;
import io.coffer.metaserver.state.bucket.WindowRules;
import io.coffer.metaserver.state.cluster.ClusterRules;
import io.coffer.metaserver.state.cluster.CommittedMap;
import io.coffer.metaserver.state.cluster.NodeRules;
import io.coffer.metaserver.state.cluster.VolumeRules;
import io.coffer.metaserver.state.identity.IdentityRules;
import io.coffer.metaserver.state.rate.RateRules;
import io.coffer.metaserver.state.split.LayoutRules;
import io.coffer.metaserver.state.usage.UsageRules;
import io.coffer.metaserver.store.Transaction;

/** Dispatches the commands of the system group to their rules. */
public final class SystemGroupRules implements GroupRules {
    private final CommittedMap map;

    public SystemGroupRules(CommittedMap map) {
        this.map = map;
    }

    @Override
    public Reply apply(Transaction tx, Stamp stamp, RequestId request, Command<?> command) throws RefusedException {
        UsageRules.prepareFor(tx, stamp, command);
        return switch (command) {
            case ClusterCommand.RaiseClusterVersion c -> {
                QuotaRules.prepareForVersion(tx, c.version());
                yield AccountIndexes.raiseVersion(tx, c.version());
            }
            case ClusterCommand.SetDocument c -> {
                Reply stored = ClusterRules.apply(tx, stamp, c);
                Subjects.ofValue(c.name()).ifPresent(subject -> ChangeLog.noteIfPaired(tx, subject));
                yield stored;
            }
            case ClusterCommand<?> c -> ClusterRules.apply(tx, stamp, c);
            case AccountCommand<?> c -> AccountRules.apply(tx, stamp, c);
            case IdentityCommand c -> IdentityRules.apply(tx, stamp, c);
            case BucketCommand<?> c -> BucketRules.apply(tx, stamp, c);
            case WindowCommand c -> WindowRules.apply(tx, stamp, c);
            case ProtectionCommand c -> ProtectionRules.apply(tx, c);
            case ConversionCommand c -> ConversionRules.apply(tx, stamp, c);
            case LayoutCommand<?> c -> LayoutRules.apply(tx, c);
            case SetRates c -> RateRules.apply(tx, c);
            case QuotaCommand<?> c -> QuotaRules.apply(tx, stamp, c);
            case UsageCommand<?> c -> UsageRules.apply(tx, stamp, c);
            case NodeCommand.RemoveNode c -> {
                Reply done = NodeRules.apply(tx, map, stamp, c);
                AccessKeyRules.deleteOfHost(tx, c.node());
                yield done;
            }
            case NodeCommand<?> c -> NodeRules.apply(tx, map, stamp, c);
            case VolumeCommand<?> c -> VolumeRules.apply(tx, stamp, c);
            default -> throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a command of the system group");
        };
    }
}
