package io.coffer.gateway.feature.quota;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.quota.QuotasReply;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GroupRotation;
import io.coffer.gateway.store.metadata.QuotaUse;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Reads the use of all quotas for metrics and alarms, less often the more quotas and groups there are, and finishes the changes that a gateway has left. */
public final class QuotaSurvey implements Measured {
    private static final String ENTRIES = "entries";
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(15);
    private static final Duration PAUSE_PER_QUOTA = Duration.ofMillis(3);

    private final MetricSet metrics = new MetricSet();
    private final Quotas quotas;
    private volatile List<QuotaUse> latest = List.of();

    public QuotaSurvey(Quotas quotas) {
        this.quotas = quotas;
        metrics.onScrape(scrape -> latest.forEach(use -> {
            QuotaLimits limits = use.quota().limits();
            export(scrape, use, "bytes", limits.stored().bytes(), use.used().bytes());
            export(scrape, use, "objects", limits.stored().objects(), use.used().objects());
            export(scrape, use, ENTRIES, limits.inForce().entries(), use.used().entries());
            export(scrape, use, "buckets", limits.buckets(), use.buckets());
        }));
    }

    private static void export(MetricSet scrape, QuotaUse use, String resource, long limit, long used) {
        MetricSet series = scrape.labelled(
                "kind", use.quota().holder().kind(), "name", use.quota().name(), "resource", resource);
        if (limit != QuotaLimits.UNLIMITED) {
            series.gauge("coffer.quota.limit", "A limit of a quota", () -> limit);
        }
        // Entries take shared space, so operators see them before they set a limit.
        if (limit != QuotaLimits.UNLIMITED || resource.equals(ENTRIES)) {
            series.gauge("coffer.quota.used", "The use that counts towards that limit", () -> used);
        }
    }

    public Job job(WorkAssignment.Source share) {
        Step step = () -> {
            run(share.get());
            return Step.Progress.DONE;
        };
        return Job.of(
                        JobKind.QUOTAS,
                        step,
                        () -> Duration.ZERO,
                        () -> SHORTEST_PAUSE
                                .plus(PAUSE_PER_QUOTA.multipliedBy(latest.size()))
                                .plus(GroupRotation.restAfter(latest.stream()
                                        .mapToInt(use -> use.quota().ledger().size())
                                        .max()
                                        .orElse(0))))
                .watching(Changes.Kind.DATA)
                .wokenBy(quotas.refusals().news())
                .abandonedAfter(Duration.ZERO);
    }

    /**
     * Makes one pass. A change that cannot be finished fails the pass only after all other work is done.
     *
     * @param isOwn tells by its id whether this gateway finishes the change of a quota
     */
    public void run(LongPredicate isOwn) throws RefusedException, RequestException {
        quotas.refusals().share();
        List<QuotasReply> pages = new ArrayList<>(List.of(quotas.page(0)));
        while (pages.getLast().next() != 0) {
            pages.add(quotas.page(pages.getLast().next()));
        }
        RuntimeException failure = null;
        for (QuotasReply page : pages) {
            for (QuotasReply.Counted one : page.quotas()) {
                try {
                    quotas.enforce(Optional.of(one.quota()).filter(quota -> isOwn.test(quota.id())));
                } catch (RefusedException | RequestException | RuntimeException e) {
                    failure = new IllegalStateException(
                            "the change of the quota of %s %s is unfinished: %s"
                                    .formatted(
                                            one.quota().holder().kind(),
                                            one.quota().name(),
                                            e.getMessage()),
                            e);
                }
            }
        }
        List<QuotaUse> all = new ArrayList<>();
        for (QuotasReply page : pages) {
            all.addAll(quotas.limiting(page));
        }
        latest = all;
        if (failure != null) {
            throw failure;
        }
    }

    /** The quotas that were refusing writes or had reached their soft level at the last survey. */
    public List<QuotaUse> tight() {
        return latest.stream()
                .filter(use -> use.isRefusing() || use.isAtSoftLevel())
                .toList();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
