package io.coffer.metaserver.background;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** Takes a step of the {@link GroupSplit} of each bucket group that this server leads. The groups work side by side, so that none prolongs the pause of another. */
final class GroupSplitter implements Step {
    private final GroupSplit.Parts parts;
    private final Groups groups;
    private final Map<GroupId, GroupSplit> splits = new HashMap<>();
    private boolean isOffered;

    GroupSplitter(GroupSplit.Parts parts, Groups groups) {
        this.parts = parts;
        this.groups = groups;
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<GroupId> led = groups.ledBucketGroups();
        splits.keySet().retainAll(led);
        isOffered = isOffered || (!led.isEmpty() && parts.calls().hasReached(KnownVersions.DISK_FAULTS));
        if (!isOffered) {
            return Progress.DONE;
        }
        AtomicBoolean more = new AtomicBoolean();
        SideBySide.run(
                parts.threads(),
                led.stream()
                        .map(group -> splits.computeIfAbsent(group, _ -> new GroupSplit(parts, group)))
                        .toList(),
                split -> {
                    if (split.step()) {
                        more.set(true);
                    }
                });
        return more.get() ? Progress.MORE : Progress.DONE;
    }
}
