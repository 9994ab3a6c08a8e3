package io.coffer.gateway.feature.replication;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.TrialReport;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.DestinationTrial;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.store.metadata.Pages;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the copies at the destinations that release 0.5.0 accepted without versioning. That release replaced and deleted copies there, and kept
 * their receipts. A new generation outdates those, once no gateway of that release is left. An instance is used by one thread.
 */
public final class FormerMirrors {
    /** The finding by which the trial of that release has marked such a destination. */
    static final String MARK =
            "The bucket there has no versioning, so each write replaces its copy, and a delete marker deletes it.";

    private static final Logger LOG = LoggerFactory.getLogger(FormerMirrors.class);

    private final OwnSite site;
    private boolean done;

    FormerMirrors(OwnSite site) {
        this.site = site;
    }

    /** Does nothing after its first success. */
    void recheck() {
        try {
            if (!done && site.metadata().hasReached(KnownVersions.RELEASE_0_6)) {
                Pages.forEach(site.subscriptions().buckets().pages(null), this::recheck);
                done = true;
            }
        } catch (RequestException e) {
            LOG.debug("the search for destinations without versioning is repeated: {}", e.getMessage());
        }
    }

    private void recheck(Bucket bucket) throws RequestException {
        if (bucket.state() != Bucket.State.ACTIVE) {
            return;
        }
        for (ReplicationDestination one :
                site.subscriptions().of(bucket).replication().configured()) {
            if (one.trial().missing().contains(MARK)) {
                site.redefine(bucket, one.bucket(), this::unmarked);
            }
        }
    }

    /** Another gateway may have been faster. */
    private ReplicationDestination unmarked(ReplicationDestination destination) {
        TrialReport trial = destination.trial();
        return with(destination, new TrialReport(reworded(trial.missing()), trial.unchecked(), trial.tagless()));
    }

    /** Gives a destination another report. If that removes the mark, no later search finds it, so its receipts are outdated at once. */
    ReplicationDestination with(ReplicationDestination destination, TrialReport report) {
        ReplicationDestination changed = destination.with(report);
        return destination.trial().missing().contains(MARK) && !report.missing().contains(MARK)
                ? changed.inNextGeneration(
                        site.metadata().idClock().millis(),
                        destination.generation().resynchronised())
                : changed;
    }

    /** Replaces the mark, which describes the former behaviour, with the finding of this release. */
    public static List<String> reworded(List<String> findings) {
        return findings.stream()
                .map(one -> one.equals(MARK) ? DestinationTrial.NO_VERSIONING : one)
                .toList();
    }
}
