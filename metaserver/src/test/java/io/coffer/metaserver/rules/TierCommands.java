package io.coffer.metaserver.rules;

import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.metaserver.machine.TestGroup;
import java.time.Duration;
import java.util.List;

/** The commands of transitions and restores, aimed at a version. */
final class TierCommands {

    private TierCommands() {}

    /** @param extent that of the version */
    static List<TierCommand<?>> at(TestGroup group, String key, VersionSelector version, ExtentSlice extent) {
        VersionId id = version instanceof VersionSelector.Exact(VersionId exact) ? exact : new VersionId(1);
        long tomorrow = group.nowMillis() + Duration.ofDays(1).toMillis();
        VersionRestore restore = new VersionRestore(TestGroup.BUCKET, key, id, 1, tomorrow);
        ClassMark cold = new ClassMark(VolumeId.ofTier(1).value(), true);
        return List.of(
                new TierCommand.SetClasses(TestGroup.PARTITION, List.of(new ClassChange(key, id, 0, cold, "COLD"))),
                new TierCommand.QueueMoves(TestGroup.BUCKET, List.of(key)),
                new TierCommand.QueueMoves(TestGroup.BUCKET, List.of(key), true),
                new TierCommand.FinishMoves(List.of(new Revisit(TestGroup.BUCKET, key, 1)), false),
                new TierCommand.FinishMoves(List.of(new Revisit(TestGroup.BUCKET, key, 1)), true),
                new TierCommand.BeginRestore(TestGroup.PARTITION, restore),
                new TierCommand.FinishRestore(TestGroup.PARTITION, restore),
                new TierCommand.BeginRestore(TestGroup.PARTITION, restore, true),
                new TierCommand.KeepCopy(extent.extent(), group.extent(extent.length()), tomorrow, extent.extent()),
                new TierCommand.KeepCopy(extent.extent(), group.extent(extent.length()), tomorrow));
    }
}
