package io.coffer.metaserver.background.reclaim;

import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.reclaim.ReclaimCommand.ReleaseParts;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.time.Duration;

/** Lets the groups release the parts of discarded uploads and assemblies, a bounded number of rows per command. */
public final class PartReleaser implements Step {
    private final Calls calls;
    private final Groups groups;

    public PartReleaser(Calls calls, Groups groups) {
        this.calls = calls;
        this.groups = groups;
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        Progress progress = Progress.DONE;
        for (GroupId group : groups.local()) {
            if (groups.leads(group)
                    && calls.submit(group, new ReleaseParts(ReclaimLimits.RELEASED_PER_STEP))
                            .more()) {
                progress = Progress.MORE;
            }
        }
        return progress;
    }

    public Duration lateness() throws MetadataUnavailableException, RefusedException, InterruptedException {
        long waited = 0;
        for (GroupId group : groups.ledBucketGroups()) {
            waited = Math.max(
                    waited,
                    calls.now()
                            - calls.ask(group, new ReclaimQuery.GetReclaimBacklog())
                                    .firstReleaseMillis());
        }
        return Duration.ofMillis(waited).minus(ReclaimLimits.RECLAIM_DEADLINE);
    }
}
