package io.coffer.gateway.feature.hardening;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.backuptarget.KnownTargets;
import io.coffer.gateway.feature.config.ClusterSettings;
import io.coffer.gateway.feature.hardening.Check.Item;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.tier.LockSettings;
import java.time.Duration;
import java.util.List;

/** The check of the store's bound on retentions. Its remedy proposes a length that every present bucket keeps to. */
final class RetentionReview {
    private static final String ID = "longest-retention";
    private static final String TITLE = "A bound on the retentions in all buckets";

    private long days = KnownTargets.USUAL_LONGEST_LOCK.toDays();

    /** Empty while no bucket needs more than the usual length. */
    private String neediest = "";

    private RetentionReview() {}

    static Check of(SettingsReview hosts, ClusterSettings settings, KnownTargets targets)
            throws RefusedException, RequestException {
        List<String> unbounded = hosts.gatewaysWithoutLongestRetention();
        if (unbounded.isEmpty()) {
            return new Item(ID, TITLE, "Run 'coffer admin harden' again when all hosts answer.")
                    .judge(
                            unbounded,
                            "",
                            hosts.gap(),
                            "Every gateway has a bound. Holds and earlier default retentions were not checked.");
        }
        RetentionReview review = new RetentionReview();
        Pages.forEach(targets.buckets().pages(null), bucket -> {
            if (bucket.state() == Bucket.State.ACTIVE) {
                review.admit(bucket, targets.locks().neededBy(bucket));
            }
        });
        // Only a refresh makes the nodes find out whether they may use stored settings.
        boolean storable = settings.refresh()
                .hostsWhere(LockSettings.LONGEST_RETENTION, state -> state.fixed() || !state.allowed())
                .isEmpty();
        return new Item(ID, TITLE, review.remedy(storable)).judge(unbounded, review.fault(), hosts.gap(), "");
    }

    private void admit(Bucket bucket, Duration needed) {
        long whole = Math.ceilDiv(needed.toMillis(), Duration.ofDays(1).toMillis());
        if (whole > days) {
            days = whole;
            neediest = bucket.qualifiedName();
        }
    }

    private String fault() {
        return "Through these hosts, a thief can fill the store with data that stay locked for a century."
                + (neediest.isEmpty()
                        ? ""
                        : " The default retention or the longest lock of the bucket %s needs a bound of %d days."
                                .formatted(neediest, days));
    }

    /** The dialogue of {@code coffer admin harden} takes its default from the command. */
    private String remedy(boolean storable) {
        return (storable
                                ? "Run 'coffer admin config set locks longest-retention=%dd'."
                                : "Set locks.longest-retention to %dd in the configuration of each of these hosts, and restart it.")
                        .formatted(days)
                + " Archives with longer retentions need a longer value.";
    }
}
