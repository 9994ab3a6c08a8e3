package io.coffer.gateway.store.rewrite;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.ExtentId;
import io.coffer.common.job.JobException;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.cache.Caches;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.tier.RemoteArchive;
import io.coffer.gateway.store.tier.TierObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Orders the restores of extents at remote archives for one job, and tells when to look again. The remote knows the state of each restore, so
 * nothing is stored, and a restart costs only one more look. Used by one thread.
 */
final class ArchiveWaits {

    /** The pause between two looks at an extent doubles from the first to the longest. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(30);

    /** The pause is at least this long for each awaited extent, so a job looks at ten a second however many it awaits. */
    private static final Duration PAUSE_PER_EXTENT = Duration.ofMillis(100);

    /** Further extents are ordered later. This bounds the memory, and the copies that could expire at the remote before they are fetched. */
    private static final int MAX_ORDERS = HeapShare.ARCHIVE_ORDERS.entries(400);

    /** No work has come back for an order that is overdue by this time, as after the deletion of its version. */
    private static final Duration FORGOTTEN_AFTER = Duration.ofHours(6);

    private static final int LOOKS_AT_A_TIME = 8;

    private final Rewrites rewrites;
    private final Map<ExtentId, Order> orders = new ConcurrentHashMap<>();

    /** Has an entry for each order, which is a quarter of its bytes. */
    private final Map<Object, Pause> resting = Caches.of(HeapShare.ARCHIVE_ORDERS.bytes() / 4, 100);

    private long forgottenMillis;

    /** A clock that was set back ends it too. */
    private record Pause(long fromMillis, long untilMillis) {
        boolean lastsAt(long nowMillis) {
            return nowMillis >= fromMillis && nowMillis < untilMillis;
        }
    }

    /** @param problem the failure of the last look; empty if it had none */
    private record Order(Pause pause, int looks, String problem) {}

    /**
     * The extents that cannot be read yet.
     *
     * @param nextMillis the time at which all of them may be looked at again
     * @param problem the reason why the remote may not be restoring one of them; empty if it restores all
     */
    record Awaited(Set<ExtentId> extents, long nextMillis, String problem) {}

    ArchiveWaits(Rewrites rewrites) {
        this.rewrites = rewrites;
    }

    /** @param slices in remote archives */
    Awaited order(List<ExtentSlice> slices, Retrieval retrieval) throws JobException, RequestException {
        long now = rewrites.clock.millis();
        forgetAbandoned(now);
        Set<ExtentId> seen = new HashSet<>();
        Set<ExtentId> awaited = new HashSet<>();
        List<ExtentSlice> due = new ArrayList<>();
        int room = MAX_ORDERS - orders.size();
        for (ExtentSlice slice : slices) {
            Order known = orders.get(slice.extent());
            if (!seen.add(slice.extent())) {
                continue;
            }
            if (known == null && room-- <= 0) {
                awaited.add(slice.extent());
            } else if (known == null || !known.pause().lastsAt(now)) {
                due.add(slice);
            }
        }
        long next = awaited.isEmpty() ? now : now + LONGEST_PAUSE.toMillis();
        try {
            Parallel.forEach("archive order", LOOKS_AT_A_TIME, due, slice -> look(slice, retrieval));
        } catch (CancellationException e) {
            throw new JobException("the gateway is stopping");
        }
        String problem = "";
        for (ExtentId extent : seen) {
            Order order = orders.get(extent);
            if (order != null) {
                awaited.add(extent);
                next = Math.max(next, order.pause().untilMillis());
                problem = order.problem().isEmpty() ? problem : order.problem();
            }
        }
        return new Awaited(awaited, next, problem);
    }

    private void look(ExtentSlice slice, Retrieval retrieval) throws RequestException {
        Order before = orders.get(slice.extent());
        RemoteArchive archive = rewrites.tiers.archive(slice.volume()).orElse(null);
        String problem = "";
        try {
            if (archive == null
                    || archive.order(TierObject.of(slice), retrieval, before == null && retrieval != Retrieval.BULK)) {
                orders.remove(slice.extent());
                return;
            }
        } catch (RemoteException e) {
            problem = "the remote has not restored it: " + e.getMessage();
        }
        int looks = before == null ? 0 : before.looks();
        long pause = Math.max(
                Math.min(FIRST_PAUSE.toMillis() << Math.min(looks, Short.SIZE), LONGEST_PAUSE.toMillis()),
                PAUSE_PER_EXTENT.toMillis() * orders.size());
        long now = rewrites.clock.millis();
        orders.put(slice.extent(), new Order(new Pause(now, now + pause), looks + 1, problem));
    }

    private void forgetAbandoned(long now) {
        if (Math.abs(now - forgottenMillis) > LONGEST_PAUSE.toMillis()) {
            orders.values().removeIf(order -> Math.abs(now - order.pause().untilMillis()) > FORGOTTEN_AFTER.toMillis());
            forgottenMillis = now;
        }
    }

    /** Lets the job skip a piece of work until a time, which spares the metadata. */
    void rest(Object work, long untilMillis) {
        resting.put(work, new Pause(rewrites.clock.millis(), untilMillis));
    }

    boolean isResting(Object work) {
        Pause pause = resting.get(work);
        if (pause != null && pause.lastsAt(rewrites.clock.millis())) {
            return true;
        }
        resting.remove(work);
        return false;
    }
}
