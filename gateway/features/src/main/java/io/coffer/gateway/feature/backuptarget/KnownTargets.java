package io.coffer.gateway.feature.backuptarget;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.key.KeyPurpose;
import io.coffer.gateway.access.key.ProgramKey;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.ClientSpace;
import io.coffer.gateway.feature.health.fitness.TargetSurvey;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.placement.UsableSpace;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Stores the records of backup targets, and gives them their default bounds. The caller has authorised the sender. Thread-safe; blocks. */
public record KnownTargets(
        MetadataService metadata,
        BucketService buckets,
        Protections protections,
        ClientSpace spaces,
        InstantSource clock,
        TargetSurvey survey,
        Quotas quotas,
        LockBounds locks) {
    /** A yearly backup, with the month by which Veeam lengthens its locks. */
    public static final Duration USUAL_LONGEST_LOCK = Duration.ofDays(400);

    /** The share of the free space that a quota gets by default. */
    static final int QUOTA_PERCENT = 80;

    private static final long LEAST_QUOTA = 1L << 20;

    /** The quota while no disk has reported its size. */
    private static final long BLIND_QUOTA = 1L << 40;

    /** The bits of a default quota that are kept, so that it is a round number. */
    private static final int QUOTA_BITS = 4;

    /** Whether new targets get bounds by default, as in every store that release 0.5.0 or a later one has founded. */
    public boolean areBounded() throws RequestException {
        return mark().read().revision() != 0;
    }

    public void boundNewOnes() throws RefusedException, RequestException {
        mark().update(_ -> "true");
    }

    private NamedValue<String, RequestException> mark() {
        return NamedValue.ofText(metadata, ValueNames.BOUNDED_TARGETS);
    }

    /**
     * The record of a bucket in its present state.
     *
     * @param before gives it the longest lock and the check of names; null for neither
     */
    public KnownTarget describe(Bucket bucket, String program, @Nullable KnownTarget before) throws RequestException {
        return new KnownTarget(
                program,
                clock.millis(),
                survey.fitness().losses(bucket),
                before == null ? 0 : before.longestLockMillis(),
                before != null && before.ofOperator(),
                before != null && before.checksNames());
    }

    /** The record with another longest lock, which the bucket's default retention must keep to. */
    public static KnownTarget bounded(Bucket bucket, KnownTarget target, Duration longest, boolean byOperator)
            throws TargetException {
        if (!LockBounds.admits(longest, bucket)) {
            throw TargetChecks.unfit("the bucket's default retention would outlast a longest lock of "
                    + Durations.print(longest) + "; give a longer one (--longest-lock), or off");
        }
        return target.withLongestLock(longest, target.ofOperator() || byOperator);
    }

    /**
     * Stores a record, or removes it with null. Giving up a protection is a protected act.
     *
     * @param before the record on which the change is based. ConcurrentModification if another one is stored
     */
    public Bucket replace(
            Bucket bucket,
            @Nullable KnownTarget before,
            @Nullable KnownTarget after,
            boolean byOperator,
            ActCheck check)
            throws TargetException, RequestException {
        if (before != null && before.ofOperator() && !byOperator && (after == null || after.locksLongerThan(before))) {
            throw new TargetException(
                    TargetException.Reason.NEEDS_OPERATOR,
                    "an operator has bounded the locks of this target, and only an operator can loosen that");
        }
        if (before != null && (after == null || after.isWeakerThan(before))) {
            check.protect(Act.CHANGE_BACKUP_TARGET, bucket, after == null ? -1 : after.losses());
        }
        if ((before == null || after == null) && bucket.settings().revisionOf(DocumentKind.ABANDONED_PERIODS) != 0) {
            // The removals must not outlast the record, on which their alarm depends.
            buckets.change(bucket, DocumentKind.ABANDONED_PERIODS, _ -> null);
        }
        return buckets.change(bucket, DocumentKind.BACKUP_TARGET, stored -> {
            if (!Objects.equals(before, stored == null ? null : KnownTarget.decode(stored))) {
                throw new RequestException(RequestError.CONCURRENT_MODIFICATION);
            }
            return after == null ? null : after.encode();
        });
    }

    /**
     * Gives a bucket without a quota most of the free space, or its share of that.
     *
     * @param shares the number of buckets among which the space is divided
     * @param announce is told the size of the quota before it is stored
     */
    public void giveQuota(Bucket bucket, int shares, QuotaLimits.Authority authority, LongConsumer announce)
            throws RefusedException, RequestException {
        QuotaHolder holder = new QuotaHolder.OfBucket(bucket.id());
        if (!quotas.limits(holder).isUnlimited()) {
            return;
        }
        UsableSpace space = spaces.of(protections.currentMap(), protections.nameOf(bucket));
        long free = metadata.allowances().uses(bucket).stream()
                .mapToLong(use -> use.left().bytes())
                .reduce(space.total() == 0 ? BLIND_QUOTA : space.free(), Math::min);
        long room = Math.max(LEAST_QUOTA, free / 100 * QUOTA_PERCENT / shares);
        // A customer learns no more of the free space than from the files for Veeam.
        long step = Long.highestOneBit(room) >> (authority == QuotaLimits.Authority.OPERATOR ? QUOTA_BITS : 0);
        long bytes = room / step * step
                + buckets.usage(bucket).stream()
                        .mapToLong(UsageReply::bytesWithKept)
                        .sum();
        announce.accept(bytes);
        quotas.change(
                holder,
                old -> old.isUnlimited()
                        ? new QuotaLimits(
                                new Quantity(bytes, QuotaLimits.UNLIMITED, QuotaLimits.UNSTATED),
                                QuotaLimits.UNLIMITED,
                                0,
                                authority)
                        : old);
    }

    /** The buckets of the enabled backup keys on a page that are not known as targets, with their programs. A key counts only for the buckets of its own account. */
    public Map<Bucket, KeyPurpose> unknownAmong(List<AccessKeys.Listed> keys)
            throws RefusedException, RequestException {
        Map<Bucket, KeyPurpose> found = new LinkedHashMap<>();
        for (AccessKeys.Listed listed : keys) {
            ProgramKey key =
                    listed.key().enabled() ? ProgramKey.of(listed.key()).orElse(null) : null;
            if (key == null) {
                continue;
            }
            Account account = metadata.query(
                            new AccountQuery.GetAccount(listed.key().account()))
                    .account();
            for (String name : key.buckets()) {
                find(account, name)
                        .filter(bucket -> !KnownTarget.isTarget(bucket))
                        .ifPresent(bucket -> found.putIfAbsent(bucket, key.program()));
            }
        }
        return found;
    }

    public Optional<Bucket> find(Account account, String name) throws RequestException {
        return metadata.findBucket(name, account.tenant())
                .filter(bucket -> bucket.owner().equals(account.id()));
    }
}
