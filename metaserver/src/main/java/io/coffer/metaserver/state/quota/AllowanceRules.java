package io.coffer.metaserver.state.quota;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.quota.Allowance;
import io.coffer.common.metadata.quota.AllowancesReply;
import io.coffer.common.metadata.quota.GetAllowances;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.SetAllowance;
import io.coffer.common.metadata.quota.Shortfall;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.Objects;

/** The allowances of a bucket group. Invariant: the use of each is the sum over the partitions whose settings name its quota. */
public final class AllowanceRules {
    private AllowanceRules() {}

    public static Reply set(Transaction tx, SetAllowance c) {
        Allowance before = get(tx, c.quota());
        Quantity arrived = c.granted().above(before.received());
        Allowance after = new Allowance(
                before.used(),
                c.recall() ? Quantity.ZERO : before.room().plus(arrived),
                before.received().plus(arrived));
        put(tx, c.quota(), after);
        return new AllowancesReply(List.of(after));
    }

    public static Reply answer(Reader reader, GetAllowances q) throws RefusedException {
        if (q.quotas().size() > Query.MAX_PAGE) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, q.quotas().size() + " allowances");
        }
        return new AllowancesReply(
                q.quotas().stream().map(quota -> get(reader, quota)).toList());
    }

    /** Adds a change, which may be negative, to the use of these quotas. */
    public static void count(Transaction tx, List<Long> quotas, Quantity change) {
        for (long quota : quotas) {
            Allowance before = get(tx, quota);
            put(tx, quota, new Allowance(before.used().plus(change), before.room(), before.received()));
        }
    }

    /** Takes the net growth of a command out of the room of these quotas. NO_ALLOWANCE. */
    public static void spend(Transaction tx, List<Long> quotas, Quantity growth) throws RefusedException {
        for (long quota : quotas) {
            Allowance before = get(tx, quota);
            if (!before.room().covers(growth)) {
                throw new Shortfall(quota, growth, before.received().plus(growth.above(before.room()))).toRefusal();
            }
            put(tx, quota, new Allowance(before.used(), before.room().minus(growth), before.received()));
        }
    }

    /** Forgets all use and room. */
    public static void clear(Transaction tx) {
        tx.keys(QuotaRows.ALLOWANCES, Keys.letter(QuotaRows.LETTER))
                .forEach(row -> tx.delete(QuotaRows.ALLOWANCES, row));
    }

    private static Allowance get(Reader reader, long quota) {
        return Objects.requireNonNullElse(reader.get(QuotaRows.ALLOWANCES, QuotaRows.quota(quota)), Allowance.NONE);
    }

    private static void put(Transaction tx, long quota, Allowance allowance) {
        tx.put(QuotaRows.ALLOWANCES, QuotaRows.quota(quota), allowance);
    }
}
