package io.coffer.common.metadata.quota;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A quota with the ledger of its grants to the bucket groups. See {@code docs/internals/decisions/0046-quotas.md}.
 *
 * @param name the holder's name, for display
 * @param epoch rises whenever the groups may use more than the ledger can afford. Nothing is granted until all are recalled again
 * @param charged whether the partitions of all the holder's buckets know the quotas that they count towards
 */
public record Quota(
        long id,
        QuotaHolder holder,
        String name,
        QuotaLimits limits,
        long epoch,
        boolean charged,
        List<LedgerEntry> ledger) {
    public Quota {
        ledger = List.copyOf(ledger);
    }

    /** Whether every group was recalled in the present epoch. */
    public boolean isRecalled() {
        return ledger.stream().allMatch(entry -> entry.epoch() == epoch);
    }

    /** The part of the limits that can still be granted. It is negative if the groups use more than the limits. */
    public Quantity free() {
        return ledger.stream().map(LedgerEntry::committed).reduce(limits.inForce(), Quantity::minus);
    }

    /** A group's entry, which is blank if the ledger has none. */
    public LedgerEntry entry(GroupId group) {
        return ledger.stream()
                .filter(entry -> entry.group().equals(group))
                .findFirst()
                .orElseGet(() -> new LedgerEntry(group, Quantity.ZERO, Allowance.NONE, 0));
    }

    /** Adds an entry, or replaces that of its group. */
    public Quota with(LedgerEntry changed) {
        List<LedgerEntry> entries = Stream.concat(
                        ledger.stream().filter(entry -> !entry.group().equals(changed.group())), Stream.of(changed))
                .sorted(Comparator.comparing(LedgerEntry::group))
                .toList();
        return withLedger(entries);
    }

    /** @param entries in the order of their groups */
    public Quota withLedger(List<LedgerEntry> entries) {
        return new Quota(id, holder, name, limits, epoch, charged, entries);
    }

    public Quota withLimits(QuotaLimits changed) {
        return new Quota(id, holder, name, changed, epoch, charged, ledger);
    }

    public Quota inNextEpoch(boolean isCharged) {
        return new Quota(id, holder, name, limits, epoch + 1, isCharged, ledger);
    }

    /** The refusal of a request that needs more than a limit leaves. The text does not name the holder, because strangers may read it. */
    public RefusedException exceeded(String unit, long limit, long used, long needed) {
        return new RefusedException(
                Refusal.QUOTA_EXCEEDED,
                "The " + holder.kind() + "'s quota of " + unit + " is " + limit + ", with " + used
                        + " in use. The request needs " + needed + " more.");
    }
}
