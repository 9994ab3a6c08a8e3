package io.coffer.metaserver.background.group;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand.RaiseClusterVersion;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterId;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.metaserver.background.step.Calls;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Raises the groups of an older store to {@link KnownVersions#SERVED}.
 *
 * <p>Each group is migrated by one entry of its log, which is atomic and may be repeated. The system group comes last, and nothing serves before it
 * has been raised. So an interrupted migration leaves a store that still waits for one.
 */
public final class GroupMigration {
    private GroupMigration() {}

    /**
     * Returns the bucket groups that have not answered. A group that was being split or created when the store stopped needs the background jobs, which
     * run only after the migration. Such a group serves nothing meanwhile, and {@link GroupVersions} raises it.
     */
    public static List<GroupId> run(Calls calls, Collection<GroupId> bucketGroups)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<GroupId> unavailable = new ArrayList<>();
        for (GroupId group : bucketGroups) {
            try {
                calls.submit(group, new RaiseGroupVersion(KnownVersions.SERVED));
            } catch (MetadataUnavailableException e) {
                unavailable.add(group);
            }
        }
        calls.submit(GroupId.SYSTEM, new RaiseClusterVersion(KnownVersions.SERVED));
        return unavailable;
    }

    /** Like {@link #run}, for a single node. It has no splits, so a group that does not answer is a failure. */
    public static void runOnSingleNode(Calls calls, Collection<GroupId> bucketGroups)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (GroupId group : bucketGroups) {
            calls.submit(group, new RaiseGroupVersion(KnownVersions.SERVED));
        }
        run(calls, List.of());
    }

    /** Keeps a job from doing anything while the store waits for its migration. */
    public static Step after(Calls calls, Step step) {
        AtomicBoolean migrated = new AtomicBoolean();
        return () -> {
            if (!migrated.get()) {
                migrated.set(calls.ask(GroupId.SYSTEM, new GetClusterId()).version() >= KnownVersions.SERVED);
            }
            return migrated.get() ? step.run() : Step.Progress.DONE;
        };
    }
}
