package io.coffer.gateway.feature.usage;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.time.Duration;

/** Drives the deletion of old usage records. The system group keeps the cursor, so any gateway can continue. */
public final class UsageRetention implements Step {
    private final MetadataService metadata;
    private final WorkAssignment.Source share;

    public UsageRetention(MetadataService metadata, WorkAssignment.Source share) {
        this.metadata = metadata;
        this.share = share;
    }

    public Job job() {
        return Job.of(JobKind.USAGE_EXPIRY, this, Duration.ofMillis(200), Duration.ofDays(1))
                .firstAfter(Duration.ofMinutes(10));
    }

    @Override
    public Progress run() throws RefusedException, RequestException {
        if (!share.get().test(0)) {
            return Progress.DONE;
        }
        return metadata.submit(new UsageCommand.ExpireUsage()).next().hasRemaining() ? Progress.MORE : Progress.DONE;
    }
}
