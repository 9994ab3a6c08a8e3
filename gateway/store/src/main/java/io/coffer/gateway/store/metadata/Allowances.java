package io.coffer.gateway.store.metadata;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.quota.Allowance;
import io.coffer.common.metadata.quota.GetAllowances;
import io.coffer.common.metadata.quota.LedgerEntry;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.common.metadata.quota.QuotasReply;
import io.coffer.common.metadata.quota.SetAllowance;
import io.coffer.common.metadata.quota.Shortfall;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;

/** Moves room from the ledgers of quotas to the bucket groups and back, and reads their use. Thread-safe; blocks. */
public final class Allowances {
    /** How often a commit is tried while other writers take the room that was granted. */
    private static final int MAX_ATTEMPTS = 64;

    private static final int UNPAUSED_ATTEMPTS = 4;
    private static final int MAX_PAUSE_MILLIS = 50;
    private static final int GROUPS_PER_THREAD = 8;
    private static final int MAX_THREADS = 64;

    /** With so much ungranted room beyond a write, a second-old view of the ledger is exact enough. */
    private static final Quantity AMPLE = new Quantity(1L << 30, 1000, 1000);

    private final MetadataService metadata;
    private final QuotaRefusals refusals;
    private final Recent<Place, Allowance> recent;

    /** The part of each quota that is not granted. Replacements never ask for a grant, so their group may have no room. */
    private final Recent<Long, Quantity> recentlyFree;

    private record Place(long quota, GroupId group) {}

    /** Computes the net growth of a write, which may take a lookup. */
    @FunctionalInterface
    public interface Growth {
        Quantity get() throws RequestException;
    }

    Allowances(MetadataService metadata, InstantSource clock) {
        this.metadata = metadata;
        this.refusals = new QuotaRefusals(metadata, clock);
        this.recent = new Recent<>(clock);
        this.recentlyFree = new Recent<>(clock);
    }

    /** Commits a command, and first fetches the grants that its group lacks for it. QUOTA_EXCEEDED, or NO_ALLOWANCE if it gets none. */
    <R extends Reply> R submit(BucketId bucket, GroupId group, Command<R> command)
            throws RefusedException, RequestException {
        for (int attempt = 1; ; attempt++) {
            try {
                return metadata.submit(group, command);
            } catch (RefusedException refused) {
                if (refused.refusal() != Refusal.NO_ALLOWANCE) {
                    throw refused;
                }
                if (attempt == MAX_ATTEMPTS) {
                    throw new RefusedException(
                            Refusal.NO_ALLOWANCE, "other writers took the room " + attempt + " times");
                }
                try {
                    if (attempt > UNPAUSED_ATTEMPTS) {
                        // Writers in different groups may be recalling the last room from one another.
                        RetriedCalls.pause(
                                Duration.ofMillis(ThreadLocalRandom.current().nextInt(MAX_PAUSE_MILLIS)));
                    }
                    refill(bucket, group, Shortfall.of(refused));
                } catch (RequestException e) {
                    // Unlike this failure, a refusal tells the caller that it may free the bytes of the command.
                    throw new RefusedException(Refusal.NO_ALLOWANCE, e.error().code() + ": " + e.why());
                }
            }
        }
    }

    private void refill(BucketId bucket, GroupId group, Shortfall shortfall) throws RefusedException, RequestException {
        QuotasReply found = metadata.query(new QuotaQuery.GetQuota(shortfall.quota()));
        Quota quota = found.first().orElse(null);
        if (quota == null) {
            charge(bucket);
            return;
        }
        Quantity wanted = shortfall.wanted();
        Quantity need = wanted.above(quota.entry(group).granted());
        if (!need.equals(Quantity.ZERO)) {
            quota = quota.with(quota.entry(group));
            List<LedgerEntry> recalls = List.of();
            if (!quota.isRecalled() || !quota.free().covers(need)) {
                requireRoom(uses(found).getFirst(), shortfall.growth());
                recalls = recall(quota);
                wanted = recalls.stream()
                        .filter(entry -> entry.group().equals(group))
                        .map(entry -> entry.recalled().received())
                        .reduce(shortfall.growth(), Quantity::plus);
            }
            quota = metadata.submit(new QuotaCommand.RequestGrant(quota.id(), recalls, group, wanted))
                    .first()
                    .orElse(quota);
        }
        metadata.submit(group, new SetAllowance(quota.id(), quota.entry(group).granted(), false));
        recent.forget(new Place(quota.id(), group));
        recentlyFree.forget(quota.id());
    }

    /** Takes the room of all groups away. The ledger learns of it from the returned entries. */
    public List<LedgerEntry> recall(Quota quota) throws RefusedException, RequestException {
        Queue<LedgerEntry> recalls = new ConcurrentLinkedQueue<>();
        inGroups(quota.ledger(), entry -> {
            Allowance recalled = metadata.submit(entry.group(), new SetAllowance(quota.id(), entry.granted(), true))
                    .allowances()
                    .getFirst();
            recalls.add(new LedgerEntry(entry.group(), entry.granted(), recalled, quota.epoch()));
            recent.forget(new Place(quota.id(), entry.group()));
        });
        recentlyFree.forget(quota.id());
        return List.copyOf(recalls);
    }

    /** Makes a call for each group; side by side if there are many, as in a bucket that was split often. */
    private static <T> void inGroups(Collection<T> groups, Parallel.Action<T, Exception> call)
            throws RefusedException, RequestException {
        try {
            Parallel.forEach("quota-groups", Math.min(groups.size() / GROUPS_PER_THREAD, MAX_THREADS), groups, call);
        } catch (CancellationException e) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        } catch (RefusedException | RequestException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Tells the partitions of a bucket the quotas that they count towards now. A bucket that is gone needs nothing. */
    public void charge(BucketId id) throws RefusedException, RequestException {
        try {
            Bucket bucket = metadata.submit(new QuotaCommand.ChargeBucket(id)).bucket();
            if (bucket.settings().isPending()) {
                PendingSettings.apply(metadata, bucket);
            }
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_BUCKET && e.refusal() != Refusal.WRONG_PARTITION) {
                throw e;
            }
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_BUCKET) {
                throw e;
            }
        }
    }

    /** Reads the use of quotas with one query for each group. */
    public List<QuotaUse> uses(QuotasReply quotas) throws RefusedException, RequestException {
        Map<GroupId, List<Long>> byGroup = new HashMap<>();
        for (QuotasReply.Counted one : quotas.quotas()) {
            one.quota()
                    .ledger()
                    .forEach(entry -> byGroup.computeIfAbsent(entry.group(), _ -> new ArrayList<>())
                            .add(one.quota().id()));
        }
        Map<Long, Quantity> used = new ConcurrentHashMap<>();
        inGroups(byGroup.entrySet(), group -> {
            List<Allowance> allowances = metadata.query(group.getKey(), new GetAllowances(group.getValue()))
                    .allowances();
            for (int i = 0; i < allowances.size(); i++) {
                used.merge(group.getValue().get(i), allowances.get(i).used(), Quantity::plus);
            }
        });
        return quotas.quotas().stream()
                .map(one -> new QuotaUse(
                        one.quota(), used.getOrDefault(one.quota().id(), Quantity.ZERO), one.buckets(), false))
                .toList();
    }

    /** The quotas that a query finds, with their use. It starts again if a split has taken a part of the use to a group that was not asked. */
    public List<QuotaUse> uses(QuotaQuery query) throws RefusedException, RequestException {
        QuotasReply quotas = metadata.query(query);
        while (true) {
            List<QuotaUse> uses = uses(quotas);
            List<Integer> before = ledgerSizes(quotas);
            quotas = metadata.query(query);
            if (before.equals(ledgerSizes(quotas))) {
                return uses;
            }
        }
    }

    private static List<Integer> ledgerSizes(QuotasReply quotas) {
        return quotas.quotas().stream().map(one -> one.quota().ledger().size()).toList();
    }

    /** The quotas that a bucket counts towards, with their use. */
    public List<QuotaUse> uses(Bucket bucket) throws RequestException {
        try {
            List<QuotaUse> uses = new ArrayList<>();
            for (long quota : bucket.quotas()) {
                uses.addAll(uses(new QuotaQuery.GetQuota(quota)));
            }
            return uses;
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /**
     * Refuses a write that certainly exceeds a quota, before its body is read. The commit decides about all others.
     *
     * @param most an upper bound of the growth, which usually makes {@code exact} unnecessary
     */
    public void checkEarly(Bucket bucket, String key, Quantity most, Growth exact) throws RequestException {
        try {
            for (long id : bucket.quotas()) {
                Place place = new Place(
                        id,
                        MetadataService.partitionOf(metadata.newest(bucket), key)
                                .group());
                if (recent.get(place, () -> read(place)).room().covers(most)
                        || recentlyFree.get(id, () -> readFree(id)).covers(most)) {
                    continue;
                }
                Quantity growth = exact.get();
                if (growth.equals(Quantity.ZERO)) {
                    return;
                }
                for (QuotaUse use : uses(metadata.query(new QuotaQuery.GetQuota(id)))) {
                    requireRoom(use, growth);
                }
            }
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Refuses a growth that the quotas of a bucket have no room for now, and returns a number of bytes by which it can grow. */
    public long requireRoom(Bucket bucket, Quantity growth) throws RequestException {
        long room = Long.MAX_VALUE;
        try {
            for (long id : bucket.quotas()) {
                if (recentlyFree.get(id, () -> readFree(id)).covers(growth.plus(AMPLE))) {
                    room = Math.min(room, growth.bytes() + AMPLE.bytes() / 2);
                    continue;
                }
                for (QuotaUse use : uses(new QuotaQuery.GetQuota(id))) {
                    requireRoom(use, growth);
                    room = Math.min(room, Math.max(0, use.left().bytes()));
                }
            }
            return room;
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    private void requireRoom(QuotaUse use, Quantity growth) throws RefusedException {
        try {
            use.requireRoom(growth);
        } catch (RefusedException e) {
            refusals.note(use.quota().id(), growth);
            throw e;
        }
    }

    public QuotaRefusals refusals() {
        return refusals;
    }

    private Allowance read(Place place) throws RequestException {
        try {
            return metadata.query(place.group(), new GetAllowances(List.of(place.quota())))
                    .allowances()
                    .getFirst();
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    private Quantity readFree(long quota) throws RequestException {
        return metadata.read(new QuotaQuery.GetQuota(quota))
                .first()
                .map(Quota::free)
                .orElse(Quantity.ZERO);
    }
}
