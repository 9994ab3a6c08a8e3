package io.coffer.metaserver.state.usage;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.usage.BucketSize;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.TrafficEntry;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.common.metadata.usage.UsageName;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.metadata.usage.UsageTotals;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.account.AccountRows;
import io.coffer.metaserver.state.account.StoredAccount;
import io.coffer.metaserver.state.bucket.BucketRules;
import io.coffer.metaserver.state.bucket.StoredBucket;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.usage.UsageRows.Note;
import io.coffer.metaserver.state.usage.UsageRows.RecordedSize;
import io.coffer.metaserver.store.Transaction;
import java.util.List;

/** Records traffic and sizes. Invariant: every addition to a subject is also made to its account, its tenant and the cluster. */
public final class UsageRules {
    /** Older traffic is recorded in the hour of its delivery, which bounds the rows that it changes. */
    private static final int MAX_DELAY_HOURS = 7 * 24;

    private UsageRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, UsageCommand<?> command) {
        return switch (command) {
            case UsageCommand.RecordTraffic c -> recordTraffic(tx, stamp, c);
            case UsageCommand.RecordSizes c -> recordSizes(tx, stamp, c);
            case UsageCommand.ExpireUsage _ -> ExpiryRules.expire(tx, stamp);
        };
    }

    /** Prepares the records for a command of another subject. A refusal of that command undoes this too. */
    public static void prepareFor(Transaction tx, Stamp stamp, Command<?> command) {
        switch (command) {
            case AccountCommand.DeleteAccount c
            when ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_3) ->
                tx.put(
                        UsageRows.NOTES,
                        UsageRows.deletedAccount(c.id()),
                        new Note(Hours.of(stamp.nowMillis()), 0, subjectOf(tx, c.id())));
            case IdentityCommand.SetAccountTenant c -> {
                byte[] buckets = UsageRows.seriesWithin(subjectOf(tx, c.account()), UsageSubject.BUCKET, "");
                tx.all(UsageRows.SERIES, buckets)
                        .forEach(series -> markOutdated(
                                tx, series.subject().at(UsageSubject.BUCKET).id()));
            }
            case ConversionCommand.ConvertBucket c ->
                markOutdated(tx, c.bucket().value());
            default -> {}
        }
    }

    private static void markOutdated(Transaction tx, long bucket) {
        RecordedSize old = tx.get(UsageRows.SIZES, UsageRows.size(bucket));
        if (old != null) {
            tx.put(
                    UsageRows.SIZES,
                    UsageRows.size(bucket),
                    new RecordedSize(old.subject(), old.policy(), old.size(), true));
        }
    }

    private static Reply recordTraffic(Transaction tx, Stamp stamp, UsageCommand.RecordTraffic c) {
        Note last = tx.get(UsageRows.NOTES, UsageRows.writer(c.writer()));
        if (last != null && last.sequence() >= c.sequence()) {
            return Reply.DONE;
        }
        long nowMillis = plausible(c.sentMillis(), stamp);
        int now = Hours.of(nowMillis);
        long correction = Math.floorDiv(nowMillis - c.sentMillis() + Hours.MILLIS / 2, Hours.MILLIS);
        tx.put(UsageRows.NOTES, UsageRows.writer(c.writer()), new Note(now, c.sequence(), UsageSubject.CLUSTER));
        Additions additions = new Additions();
        for (TrafficEntry entry : c.entries()) {
            UsageSubject account = subjectOf(tx, entry.account());
            long hour = entry.hour() + correction;
            boolean isDated = entry.hour() != TrafficEntry.UNDATED && hour <= now && hour >= now - MAX_DELAY_HOURS;
            additions.add(
                    entry.bucket().equals(UsageName.NONE) ? account : account.child(entry.bucket()),
                    isDated ? (int) hour : now,
                    UsageTotals.of(entry.traffic()));
        }
        additions.writeTo(tx);
        return Reply.DONE;
    }

    private static Reply recordSizes(Transaction tx, Stamp stamp, UsageCommand.RecordSizes c) {
        int hour = Hours.of(plausible(c.sentMillis(), stamp));
        Additions additions = new Additions();
        for (BucketSize sample : c.sizes()) {
            byte[] row = UsageRows.size(sample.bucket().value());
            RecordedSize old = tx.get(UsageRows.SIZES, row);
            if (old != null) {
                additions.add(
                        old.subject(), hour, UsageTotals.ofChange(old.policy(), Quantity.ZERO.minus(old.size()), hour));
                tx.delete(UsageRows.SIZES, row);
            }
            StoredBucket stored = BucketRules.find(tx, sample.bucket());
            if (stored != null && !sample.size().equals(Quantity.ZERO)) {
                Bucket bucket = stored.bucket();
                UsageSubject subject = subjectOf(tx, bucket.owner()).child(UsageName.of(bucket));
                String policy = bucket.policy().isEmpty() ? c.defaultPolicy() : bucket.policy();
                additions.add(subject, hour, UsageTotals.ofChange(policy, sample.size(), hour));
                tx.put(UsageRows.SIZES, row, new RecordedSize(subject, policy, sample.size(), false));
            }
        }
        additions.writeTo(tx);
        return Reply.DONE;
    }

    /** Confines a gateway's time between the lock clock, which is never early, and the group's time, which stays ahead once a leader's clock was. */
    private static long plausible(long sentMillis, Stamp stamp) {
        return Math.min(Math.max(sentMillis, stamp.lockMillis()), stamp.nowMillis());
    }

    /** An account that a restore has removed is named by its id. */
    private static UsageSubject subjectOf(Transaction tx, AccountId id) {
        StoredAccount stored = tx.get(AccountRows.ACCOUNTS, AccountRows.account(id));
        if (stored == null) {
            Note deleted = tx.get(UsageRows.NOTES, UsageRows.deletedAccount(id));
            return deleted != null
                    ? deleted.account()
                    : new UsageSubject(List.of(UsageName.NONE, new UsageName(id.value(), IdCodec.encode(id))));
        }
        Tenant tenant =
                tx.get(AccountRows.TENANTS, AccountRows.tenant(stored.account().tenant()));
        return new UsageSubject(
                List.of(tenant == null ? UsageName.NONE : UsageName.of(tenant), UsageName.of(stored.account())));
    }
}
