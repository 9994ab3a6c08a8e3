package io.coffer.metaserver.state.quota;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.quota.LedgerEntry;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Stores quotas in the system group, and grants parts of them. Invariant: no grant takes the committed total of a ledger above its limits. */
public final class Ledgers {
    /** The most that a grant adds to the amount that was asked for. */
    private static final Quantity MAX_SPARE = new Quantity(64L << 30, 100_000, 100_000);

    private Ledgers() {}

    public static @Nullable Quota get(Reader reader, long id) {
        return reader.get(QuotaRows.QUOTAS, QuotaRows.quota(id));
    }

    public static @Nullable Quota find(Reader reader, QuotaHolder holder) {
        Long id = reader.get(QuotaRows.IDS, QuotaRows.holder(holder));
        return id == null ? null : get(reader, id);
    }

    /** A quota without limits, which is not stored yet. */
    public static Quota blank(Stamp stamp, QuotaHolder holder, String name) {
        return new Quota(
                stamp.tick(), holder, name, QuotaLimits.none(QuotaLimits.Authority.ACCOUNT), 1, false, List.of());
    }

    public static void put(Transaction tx, Quota quota) {
        tx.put(QuotaRows.QUOTAS, QuotaRows.quota(quota.id()), quota);
        tx.put(QuotaRows.IDS, QuotaRows.holder(quota.holder()), quota.id());
    }

    public static void delete(Transaction tx, QuotaHolder holder) {
        Quota quota = find(tx, holder);
        if (quota != null) {
            tx.delete(QuotaRows.QUOTAS, QuotaRows.quota(quota.id()));
            tx.delete(QuotaRows.IDS, QuotaRows.holder(holder));
        }
    }

    /** Orders the buckets of an account that changes its tenant to be charged again. A quota without limits carries the order if need be. */
    public static void accountMoves(Transaction tx, Stamp stamp, Account account, String tenant) {
        Quota joined = find(tx, new QuotaHolder.OfTenant(tenant));
        if (joined != null) {
            put(tx, joined.inNextEpoch(false));
        }
        if (find(tx, new QuotaHolder.OfTenant(account.tenant())) != null) {
            QuotaHolder holder = new QuotaHolder.OfAccount(account.id());
            Quota own = find(tx, holder);
            put(tx, own == null ? blank(stamp, holder, account.name()) : own.inNextEpoch(false));
        }
    }

    /** Returns the quota with the command's recalls, and with its grant if the ledger can afford it. */
    public static Quota grant(Quota before, QuotaCommand.RequestGrant c) {
        Map<GroupId, LedgerEntry> entries = new TreeMap<>();
        before.ledger().forEach(entry -> entries.put(entry.group(), entry));
        entries.computeIfAbsent(c.group(), before::entry);
        for (LedgerEntry recall : c.recalls()) {
            if (recall.epoch() == before.epoch()) {
                Quantity granted =
                        entries.computeIfAbsent(recall.group(), before::entry).granted();
                entries.put(
                        recall.group(), new LedgerEntry(recall.group(), granted, recall.recalled(), recall.epoch()));
            }
        }
        Quota quota = before.withLedger(List.copyOf(entries.values()));
        LedgerEntry entry = quota.entry(c.group());
        Quantity need = c.wanted().above(entry.granted());
        Quantity free = quota.free();
        if (!quota.isRecalled() || !free.covers(need)) {
            return quota;
        }
        int groups = quota.ledger().size();
        Quantity grant = new Quantity(
                withSpare(need.bytes(), free.bytes(), groups, MAX_SPARE.bytes()),
                withSpare(need.objects(), free.objects(), groups, MAX_SPARE.objects()),
                withSpare(need.entries(), free.entries(), groups, MAX_SPARE.entries()));
        return quota.with(new LedgerEntry(entry.group(), entry.granted().plus(grant), entry.recalled(), entry.epoch()));
    }

    /** Grants shrink with the free part of the quota, so that little is left to recall near the limit. */
    private static long withSpare(long need, long free, int groups, long maxSpare) {
        return need == 0 ? 0 : need + Math.min(maxSpare, (free - need) / (2L * groups));
    }
}
