package io.coffer.metaserver.background.group;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand.RaiseClusterVersion;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterId;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the bucket groups that are led from here the version of the cluster, each by its own log; new groups begin with the first one. */
public final class GroupVersions implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(GroupVersions.class);

    private final Calls calls;
    private final Groups groups;

    /** The version sent to each group during this leadership. */
    private final Map<GroupId, Integer> told = new HashMap<>();

    public GroupVersions(Calls calls, Groups groups) {
        this.calls = calls;
        this.groups = groups;
    }

    /** Gives a cluster that is being founded the newest version at once: there is no earlier release to go back to. */
    public static void begin(Calls calls, KnownVersions versions)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterIdReply known = calls.ask(GroupId.SYSTEM, new GetClusterId());
        if (known.cluster() == null && known.version() < versions.newest()) {
            calls.submit(GroupId.SYSTEM, new RaiseClusterVersion(versions.newest()));
        }
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<GroupId> led = groups.ledBucketGroups();
        told.keySet().retainAll(led);
        if (led.isEmpty()) {
            return Progress.DONE;
        }
        int version = calls.ask(GroupId.SYSTEM, new GetClusterId()).version();
        for (GroupId group : led) {
            if (told.getOrDefault(group, KnownVersions.FIRST) < version) {
                calls.submit(group, new RaiseGroupVersion(version));
                told.put(group, version);
                LOG.debug("metadata group {} is at cluster version {}", group.value(), version);
            }
        }
        return Progress.DONE;
    }
}
