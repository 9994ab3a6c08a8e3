package io.coffer.gateway.feature.quota;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.quota.LedgerEntry;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.common.metadata.quota.QuotasReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.metadata.QuotaRefusals;
import io.coffer.gateway.store.metadata.QuotaUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/** Sets and reads quotas for every protocol. The caller has authorised the sender. Thread-safe; blocks. */
public final class Quotas {
    /** The buckets that are charged at the same time. */
    private static final int BUCKETS_PER_PAGE = 64;

    private final MetadataService metadata;
    private final BucketService buckets;

    /** @param next the id after which the next page begins; 0 after the last page */
    public record Listed(List<QuotaUse> quotas, long next) {}

    /** Computes new limits from the present ones. It may be called several times. */
    @FunctionalInterface
    public interface Change<E extends Exception> {
        QuotaLimits of(QuotaLimits before) throws E;
    }

    public Quotas(MetadataService metadata, BucketService buckets) {
        this.metadata = metadata;
        this.buckets = buckets;
    }

    /** Replaces a holder's limits. They hold for every write when this returns. QUOTA_PROTECTED. */
    public void set(QuotaHolder holder, QuotaLimits limits) throws RefusedException, RequestException {
        enforce(metadata.submit(new QuotaCommand.SetQuota(holder, limits)).first());
    }

    /** Like {@link #set}, but it starts from the stored limits, so that no concurrent change is lost. */
    public <E extends Exception> void change(QuotaHolder holder, Change<E> change)
            throws E, RefusedException, RequestException {
        metadata.compareAndSet(() -> {
            QuotaLimits before = limits(holder);
            enforce(metadata.submit(new QuotaCommand.SetQuota(holder, change.of(before), before))
                    .first());
            return Reply.DONE;
        });
    }

    /** A holder's limits, which are all unlimited if it has no quota. */
    public QuotaLimits limits(QuotaHolder holder) throws RefusedException, RequestException {
        return metadata.query(new QuotaQuery.FindQuota(holder))
                .first()
                .map(Quota::limits)
                .filter(limits -> !limits.isUnlimited())
                .orElseGet(() -> QuotaLimits.none(QuotaLimits.Authority.ACCOUNT));
    }

    /** Finishes the change of a holder's quota that the move of an account has begun. */
    public void enforce(QuotaHolder holder) throws RefusedException, RequestException {
        enforce(metadata.query(new QuotaQuery.FindQuota(holder)).first());
    }

    /** Charges the holder's buckets and recalls its allowances, as far as that is still to do. Every step may be repeated. */
    void enforce(Optional<Quota> found) throws RefusedException, RequestException {
        Optional<Quota> quota = found;
        while (quota.isPresent() && !(quota.get().charged() && quota.get().isRecalled())) {
            quota = nextStep(quota.get()).first();
        }
    }

    private QuotasReply nextStep(Quota quota) throws RefusedException, RequestException {
        if (quota.charged()) {
            List<LedgerEntry> recalls = metadata.allowances().recall(quota);
            return metadata.submit(new QuotaCommand.RequestGrant(
                    quota.id(),
                    recalls,
                    recalls.getFirst().group(),
                    recalls.getFirst().granted()));
        }
        switch (quota.holder()) {
            case QuotaHolder.OfBucket(BucketId bucket) -> metadata.allowances().charge(bucket);
            case QuotaHolder.OfAccount(AccountId account) -> chargeBuckets(account);
            case QuotaHolder.OfTenant(String tenant) -> chargeAccounts(tenant);
        }
        return metadata.submit(new QuotaCommand.NoteCharged(quota.id(), quota.epoch()));
    }

    private void chargeAccounts(String tenant) throws RefusedException, RequestException {
        Pages.forEach(
                after -> Page.byName(
                        metadata.query(new IdentityQuery.PageAccounts(tenant, after, Query.MAX_PAGE))
                                .accounts(),
                        Account::name),
                account -> chargeBuckets(account.id()));
    }

    private void chargeBuckets(AccountId owner) throws RefusedException, RequestException {
        BucketsReply page = new BucketsReply(List.of(), true);
        while (page.truncated()) {
            String after =
                    page.buckets().isEmpty() ? "" : page.buckets().getLast().qualifiedName();
            page = buckets.listWithDeleted(owner, "", after, BUCKETS_PER_PAGE);
            charge(page.buckets());
        }
    }

    private void charge(List<Bucket> page) throws RefusedException, RequestException {
        List<Future<Bucket>> charges = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Bucket bucket : page) {
                charges.add(threads.submit(() -> {
                    metadata.allowances().charge(bucket.id());
                    return bucket;
                }));
            }
        }
        for (Future<Bucket> charge : charges) {
            if (charge.state() != Future.State.SUCCESS) {
                switch (charge.exceptionNow()) {
                    case RefusedException e -> throw e;
                    case RequestException e -> throw e;
                    case Throwable e -> throw new IllegalStateException("a bucket could not be charged", e);
                }
            }
        }
    }

    /** A holder's quota; empty if it has none. */
    public Optional<QuotaUse> find(QuotaHolder holder) throws RefusedException, RequestException {
        return refusals().mark(metadata.allowances().uses(new QuotaQuery.FindQuota(holder))).stream()
                .filter(use -> !use.quota().limits().isUnlimited())
                .findFirst();
    }

    /** A page of the quotas within a tenant, or of all quotas if its name is empty, with the oldest first. */
    public Listed list(String tenant, long after, int limit) throws RefusedException, RequestException {
        return list(tenant, after, limit, _ -> true);
    }

    /** The same for some holders, so that the groups of the others are not asked. A page may be empty before the last. */
    public Listed list(String tenant, long after, int limit, Predicate<QuotaHolder> wanted)
            throws RefusedException, RequestException {
        QuotasReply page = metadata.query(new QuotaQuery.ListQuotas(tenant, after, limit));
        List<QuotasReply.Counted> some = page.quotas().stream()
                .filter(one -> wanted.test(one.quota().holder()))
                .toList();
        return new Listed(limiting(new QuotasReply(some)), page.next());
    }

    QuotaRefusals refusals() {
        return metadata.allowances().refusals();
    }

    QuotasReply page(long after) throws RefusedException, RequestException {
        return metadata.query(new QuotaQuery.ListQuotas("", after, Query.MAX_PAGE));
    }

    /** Reads the use of quotas, and leaves out those that are being removed. */
    List<QuotaUse> limiting(QuotasReply quotas) throws RefusedException, RequestException {
        return refusals().mark(metadata.allowances().uses(quotas)).stream()
                .filter(use -> !use.quota().limits().isUnlimited())
                .toList();
    }
}
