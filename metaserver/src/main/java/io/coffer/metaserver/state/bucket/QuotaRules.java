package io.coffer.metaserver.state.bucket;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.common.metadata.quota.QuotasReply;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.account.AccountIndexes;
import io.coffer.metaserver.state.account.AccountRows;
import io.coffer.metaserver.state.account.AccountRules;
import io.coffer.metaserver.state.account.StoredAccount;
import io.coffer.metaserver.state.account.TenantRules;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.quota.Ledgers;
import io.coffer.metaserver.state.quota.QuotaRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sets quotas, and decides which of them a bucket counts towards. {@link Ledgers} has the rules of grants. */
public final class QuotaRules {
    private static final int MAX_PERCENT = 100;

    private QuotaRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, QuotaCommand<?> command) throws RefusedException {
        return switch (command) {
            case QuotaCommand.SetQuota c -> reply(set(tx, stamp, c));
            case QuotaCommand.ChargeBucket c -> charge(tx, c.bucket());
            case QuotaCommand.BeginEpochs(BucketId bucket) -> beginEpochs(tx, bucket);
            case QuotaCommand.NoteCharged c -> reply(noteCharged(tx, c));
            case QuotaCommand.RequestGrant c -> {
                Quota before = Ledgers.get(tx, c.quota());
                yield reply(before == null ? null : put(tx, Ledgers.grant(before, c)));
            }
        };
    }

    private static Quota set(Transaction tx, Stamp stamp, QuotaCommand.SetQuota c) throws RefusedException {
        QuotaLimits limits = c.limits();
        long automatic = hasFloor(tx) ? QuotaLimits.AUTOMATIC_WITH_FLOOR : QuotaLimits.AUTOMATIC;
        if (limits.stored().bytes() < 0
                || limits.stored().objects() < 0
                || limits.stored().entries() < automatic
                || limits.buckets() < 0
                || limits.softPercent() < 0
                || limits.softPercent() > MAX_PERCENT) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT,
                    "limits must not be negative, and the soft level must be at most 100 percent");
        }
        String name = nameOf(tx, c.holder());
        Quota found = Ledgers.find(tx, c.holder());
        Quota before = found == null ? Ledgers.blank(stamp, c.holder(), name) : found;
        QuotaLimits old = before.limits();
        if (!old.isUnlimited()) {
            old.setBy().requireChangeableBy(limits.setBy(), "quota");
        }
        QuotaLimits expected = c.expected();
        if (expected != null && !(expected.isUnlimited() ? old.isUnlimited() : expected.equals(old))) {
            throw new RefusedException(Refusal.STALE_EPOCH, "the quota was changed meanwhile");
        }
        if (limits.stored().entries() == QuotaLimits.UNSTATED
                && !limits.isUnlimited()
                && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4)) {
            limits = limits.withEntries(
                    old.isUnlimited() ? QuotaLimits.AUTOMATIC : old.stored().entries());
        }
        if (limits.hasAutomaticEntries()) {
            limits = limits.withEntries(automatic);
        }
        boolean keepsBuckets = !old.isUnlimited() && !limits.isUnlimited();
        long epoch = before.epoch() + (keepsBuckets && limits.inForce().covers(old.inForce()) ? 0 : 1);
        return put(
                tx,
                withGroups(
                        tx,
                        new Quota(
                                before.id(),
                                c.holder(),
                                name,
                                limits,
                                epoch,
                                keepsBuckets && before.charged(),
                                before.ledger())));
    }

    private static boolean hasFloor(Reader reader) {
        return ClusterVersionRules.hasReached(reader, KnownVersions.RELEASE_0_5);
    }

    /** Gives the automatic limits their floor just before the group is raised to a version that has it. Limits only rise, so all grants stay valid. */
    public static void prepareForVersion(Transaction tx, int version) {
        if (version < KnownVersions.RELEASE_0_5 || hasFloor(tx)) {
            return;
        }
        for (Quota quota : tx.all(QuotaRows.QUOTAS, Keys.letter(QuotaRows.LETTER))) {
            if (quota.limits().hasAutomaticEntries()) {
                Ledgers.put(tx, quota.withLimits(quota.limits().withEntries(QuotaLimits.AUTOMATIC_WITH_FLOOR)));
            }
        }
    }

    private static String nameOf(Transaction tx, QuotaHolder holder) throws RefusedException {
        return switch (holder) {
            case QuotaHolder.OfTenant(String tenant) -> {
                TenantRules.require(tx, tenant);
                yield tenant;
            }
            case QuotaHolder.OfAccount(AccountId account) ->
                AccountRules.require(tx, account).account().name();
            case QuotaHolder.OfBucket(BucketId bucket) ->
                BucketRules.requireEvenDeleted(tx, bucket).bucket().qualifiedName();
        };
    }

    /** Follows the deletion or the return of a bucket with a recovery window, so that no two quotas have one name. */
    static void rename(Transaction tx, Bucket bucket) {
        Quota old = Ledgers.find(tx, new QuotaHolder.OfBucket(bucket.id()));
        if (old != null) {
            Ledgers.put(
                    tx,
                    new Quota(
                            old.id(),
                            old.holder(),
                            bucket.qualifiedName(),
                            old.limits(),
                            old.epoch(),
                            old.charged(),
                            old.ledger()));
        }
    }

    /** Gives the ledger an entry for each group that may hold buckets of the holder. */
    private static Quota withGroups(Transaction tx, Quota quota) throws RefusedException {
        List<GroupId> groups = quota.holder() instanceof QuotaHolder.OfBucket(BucketId bucket)
                ? BucketRules.requireEvenDeleted(tx, bucket).bucket().partitions().stream()
                        .map(Partition::group)
                        .toList()
                : BucketRules.groups(tx);
        Quota complete = quota;
        for (GroupId group : groups) {
            complete = complete.with(complete.entry(group));
        }
        return complete;
    }

    private static @Nullable Quota noteCharged(Transaction tx, QuotaCommand.NoteCharged c) throws RefusedException {
        Quota quota = Ledgers.get(tx, c.quota());
        if (quota == null || quota.charged() || quota.epoch() != c.epoch()) {
            return quota;
        }
        if (quota.limits().isUnlimited()) {
            Ledgers.delete(tx, quota.holder());
            return null;
        }
        // Earlier recalls have missed the buckets that were charged after them.
        return put(tx, withGroups(tx, quota.inNextEpoch(true)));
    }

    /** A quota that is not charged yet has its next epoch ahead anyway. */
    private static Reply beginEpochs(Transaction tx, BucketId bucket) throws RefusedException {
        for (long id : BucketRules.requireEvenDeleted(tx, bucket).bucket().quotas()) {
            Quota quota = Ledgers.get(tx, id);
            if (quota != null && quota.charged()) {
                put(tx, quota.inNextEpoch(true));
            }
        }
        return Reply.DONE;
    }

    private static Quota put(Transaction tx, Quota quota) {
        Ledgers.put(tx, quota);
        return quota;
    }

    private static Reply charge(Transaction tx, BucketId id) throws RefusedException {
        StoredBucket stored = BucketRules.requireEvenDeleted(tx, id);
        List<Quota> quotas = new ArrayList<>();
        addLimiting(tx, new QuotaHolder.OfBucket(id), quotas);
        quotas.addAll(of(tx, AccountRules.require(tx, stored.bucket().owner()).account()));
        StoredBucket charged = stored.withSettings(stored.bucket().settings().withQuotas(ids(quotas)));
        BucketRules.put(tx, charged);
        return new BucketReply(charged.bucket());
    }

    /** The quotas that all buckets of an account count towards. */
    static List<Quota> of(Reader reader, Account owner) {
        List<Quota> quotas = new ArrayList<>();
        addLimiting(reader, new QuotaHolder.OfAccount(owner.id()), quotas);
        addLimiting(reader, new QuotaHolder.OfTenant(owner.tenant()), quotas);
        return quotas;
    }

    static List<Long> ids(List<Quota> quotas) {
        return quotas.stream().map(Quota::id).toList();
    }

    private static void addLimiting(Reader reader, QuotaHolder holder, List<Quota> quotas) {
        Quota quota = Ledgers.find(reader, holder);
        if (quota != null && !quota.limits().isUnlimited()) {
            quotas.add(quota);
        }
    }

    static void requireRoomForBucket(Reader reader, List<Quota> quotas) throws RefusedException {
        for (Quota quota : quotas) {
            long buckets = limitedBuckets(reader, quota);
            if (buckets >= quota.limits().buckets()) {
                throw quota.exceeded("buckets", quota.limits().buckets(), buckets, 1);
            }
        }
    }

    /** The number of the holder's buckets, or 0 if the quota does not limit them. */
    private static long limitedBuckets(Reader reader, Quota quota) {
        if (quota.limits().buckets() == QuotaLimits.UNLIMITED) {
            return 0;
        }
        return switch (quota.holder()) {
            case QuotaHolder.OfTenant(String tenant) -> AccountIndexes.bucketsOf(reader, tenant);
            case QuotaHolder.OfAccount(AccountId account) -> {
                StoredAccount stored = reader.get(AccountRows.ACCOUNTS, AccountRows.account(account));
                yield stored == null ? 0 : stored.buckets();
            }
            case QuotaHolder.OfBucket _ -> 0;
        };
    }

    public static Reply answer(Reader reader, QuotaQuery query) {
        return switch (query) {
            case QuotaQuery.GetQuota q -> reply(Ledgers.get(reader, q.quota()));
            case QuotaQuery.FindQuota q ->
                new QuotasReply(Optional.ofNullable(Ledgers.find(reader, q.holder())).stream()
                        .map(quota -> counted(reader, quota))
                        .toList());
            case QuotaQuery.ListQuotas q -> list(reader, q);
        };
    }

    private static Reply list(Reader reader, QuotaQuery.ListQuotas q) {
        List<QuotasReply.Counted> page = new ArrayList<>();
        try (Rows<Quota> rows = reader.scan(
                QuotaRows.QUOTAS,
                Keys.after(QuotaRows.quota(q.after())),
                Keys.successor(Keys.letter(QuotaRows.LETTER)))) {
            long last = 0;
            for (int seen = 0; rows.valid() && seen < Query.MAX_PAGE && page.size() < q.limit(); seen++) {
                Quota quota = rows.value();
                if (q.tenant().isEmpty() || q.tenant().equals(tenantOf(reader, quota.holder()))) {
                    page.add(counted(reader, quota));
                }
                last = quota.id();
                rows.next();
            }
            return new QuotasReply(page, rows.valid() ? last : 0);
        }
    }

    /** Empty if the holder belongs to no tenant, or is gone. */
    private static String tenantOf(Reader reader, QuotaHolder holder) {
        try {
            return switch (holder) {
                case QuotaHolder.OfTenant(String tenant) -> tenant;
                case QuotaHolder.OfAccount(AccountId account) -> {
                    StoredAccount stored = reader.get(AccountRows.ACCOUNTS, AccountRows.account(account));
                    yield stored == null ? "" : stored.account().tenant();
                }
                case QuotaHolder.OfBucket(BucketId bucket) ->
                    tenantOf(
                            reader,
                            new QuotaHolder.OfAccount(BucketRules.requireEvenDeleted(reader, bucket)
                                    .bucket()
                                    .owner()));
            };
        } catch (RefusedException _) {
            return "";
        }
    }

    /** Writers get this reply, so it does not count buckets. */
    private static Reply reply(@Nullable Quota quota) {
        return new QuotasReply(quota == null ? List.of() : List.of(new QuotasReply.Counted(quota, 0)));
    }

    private static QuotasReply.Counted counted(Reader reader, Quota quota) {
        return new QuotasReply.Counted(quota, limitedBuckets(reader, quota));
    }
}
