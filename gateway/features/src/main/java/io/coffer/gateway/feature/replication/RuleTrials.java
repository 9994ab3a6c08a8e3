package io.coffer.gateway.feature.replication;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.TrialReport;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.outbound.Failures;
import io.coffer.gateway.feature.replication.link.DestinationOwners;
import io.coffer.gateway.feature.replication.link.DestinationTrial;
import io.coffer.gateway.feature.replication.link.Link;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.transfer.Attempts;
import io.coffer.gateway.store.remote.Trial;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Decides when the destination of a rule is tried, and whether the result refuses the rule. Thread-safe; blocks. */
record RuleTrials(OwnSite site) {

    /** The rules of a destination can be changed while it is down. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /**
     * The report to store with a destination. Only a new one can be refused. A known one is tried again for an operator, or to clear its warnings.
     */
    TrialReport report(Bucket bucket, ReplicationDestination destination, boolean isNew, boolean ofOperator)
            throws RequestException {
        TrialReport before = destination.trial();
        if (!DestinationOwners.isOwnable(destination.bucket())
                || !(isNew || ofOperator || !before.warnings().isEmpty())) {
            return before;
        }
        return isNew ? first(bucket, destination) : again(bucket, destination);
    }

    private TrialReport first(Bucket bucket, ReplicationDestination destination) throws RequestException {
        Trial trial;
        try {
            trial = new DestinationTrial(site, bucket, destination).run();
        } catch (IOException e) {
            throw Replications.unusable(destination.bucket(), e);
        }
        if (trial.isRefused()) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The destination " + destination.bucket() + " cannot be used. " + trial.inWords());
        }
        return trial.report();
    }

    private TrialReport again(Bucket bucket, ReplicationDestination destination) {
        FutureTask<TrialReport> trial = new FutureTask<>(() -> {
            // The account may have lost the use of the destination.
            var _ = Link.to(site, bucket, destination);
            return new DestinationTrial(site, bucket, destination).run().report();
        });
        Thread.ofVirtual().name("trial").start(trial);
        String reason;
        try {
            return trial.get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            reason = e.getCause() instanceof Exception cause ? Attempts.describe(cause) : Failures.reason(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            reason = "the gateway is stopping";
        }
        // The trial is left to end by itself, so that it aborts its upload.
        TrialReport before = destination.trial();
        return new TrialReport(before.missing(), List.of("all calls (" + reason + ")"), before.tagless());
    }
}
