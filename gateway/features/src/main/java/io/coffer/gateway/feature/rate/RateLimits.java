package io.coffer.gateway.feature.rate;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.IdentityChangesReply;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.rate.RateLimit;
import io.coffer.common.metadata.rate.RateQuery;
import io.coffer.common.metadata.rate.Rates;
import io.coffer.common.metadata.rate.SetRates;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.IdentityLog;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets rate limits and keeps all of them in memory. The last known ones stay in effect while the metadata are unavailable. Thread-safe. */
public final class RateLimits {
    private static final Logger LOG = LoggerFactory.getLogger(RateLimits.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final MetadataService metadata;
    private final Map<String, RateLimit> byHolder = new ConcurrentHashMap<>();
    private final ReentrantLock following = new ReentrantLock();

    /** The position in the log of changes. Guarded by the lock. */
    private long revision = -1;

    public RateLimits(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** See {@link SetRates}. The caller has authorised the sender. */
    public void change(String holder, Rates changes) throws RefusedException, RequestException {
        metadata.submit(new SetRates(holder, changes));
        follow();
    }

    public Optional<RateLimit> find(String holder) throws RefusedException, RequestException {
        follow();
        return Optional.ofNullable(byHolder.get(holder));
    }

    /** All limits, in no order. */
    public Collection<RateLimit> list() throws RefusedException, RequestException {
        follow();
        return Collections.unmodifiableCollection(byHolder.values());
    }

    /** The limits by holder, as they were about a second ago. */
    Map<String, RateLimit> known() {
        return byHolder;
    }

    /** Loads the limits before the first request, and returns the job that follows their changes. */
    public Job loadAndFollow() {
        try {
            follow();
        } catch (RefusedException | RequestException e) {
            LOG.debug("the rate limits cannot be loaded yet", e);
        }
        return Job.every(JobKind.RATE_LIMITS, INTERVAL, () -> follow(true))
                .watching(Changes.Kind.SETTINGS)
                .abandonedAfter(Duration.ZERO);
    }

    void follow() throws RefusedException, RequestException {
        follow(false);
    }

    /** @param shared whether an answer suffices that another follower has just got */
    private void follow(boolean shared) throws RefusedException, RequestException {
        following.lock();
        try {
            IdentityLog log = metadata.identityLog();
            IdentityChangesReply changes = (shared ? log.askUnlessRecent(revision) : log.ask(revision)).changes();
            if (changes.complete()) {
                load(changes.subjects());
            } else {
                loadAll();
            }
            revision = changes.revision();
        } finally {
            following.unlock();
        }
    }

    private void load(List<String> subjects) throws RefusedException, RequestException {
        Set<String> changed = new HashSet<>(subjects);
        changed.removeIf(subject -> subject.charAt(0) == Subjects.KEY || subject.charAt(0) == Subjects.NAMED_BUCKET);
        if (changed.stream().anyMatch(subject -> subject.charAt(0) == Subjects.ACCOUNT)) {
            // An account may have taken its users and buckets to another tenant.
            changed.addAll(byHolder.values().stream()
                    .filter(limit -> changed.contains(limit.account()))
                    .map(RateLimit::holder)
                    .toList());
        }
        for (List<String> holders :
                changed.stream().gather(Gatherers.windowFixed(Query.MAX_PAGE)).toList()) {
            replace(
                    holders,
                    metadata.query(new RateQuery.FindRateLimits(holders)).limits());
        }
    }

    private void loadAll() throws RefusedException, RequestException {
        List<RateLimit> all = Pages.all(after ->
                Page.byName(metadata.query(new RateQuery.ListRateLimits(after)).limits(), RateLimit::holder));
        replace(byHolder.keySet(), all);
    }

    private void replace(Collection<String> holders, List<RateLimit> found) {
        Set<String> gone = new HashSet<>(holders);
        for (RateLimit limit : found) {
            gone.remove(limit.holder());
            byHolder.put(limit.holder(), limit);
        }
        gone.forEach(byHolder::remove);
    }
}
