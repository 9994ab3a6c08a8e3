package io.coffer.metaserver.state.rate;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.rate.Rate;
import io.coffer.common.metadata.rate.RateLimit;
import io.coffer.common.metadata.rate.RateLimitsReply;
import io.coffer.common.metadata.rate.RateQuery;
import io.coffer.common.metadata.rate.Rates;
import io.coffer.common.metadata.rate.SetRates;
import io.coffer.metaserver.state.account.AccountRows;
import io.coffer.metaserver.state.account.RateRows;
import io.coffer.metaserver.state.account.StoredAccount;
import io.coffer.metaserver.state.bucket.BucketRules;
import io.coffer.metaserver.state.bucket.StoredBucket;
import io.coffer.metaserver.state.identity.IdentityRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Sets and finds rate limits. The gateways enforce them. */
public final class RateRules {
    private RateRules() {}

    public static Reply apply(Transaction tx, SetRates c) throws RefusedException {
        if (describe(tx, c.holder(), c.changes()).isEmpty()) {
            throw new RefusedException(Refusal.NO_SUCH_ENTITY, "holder of this rate limit");
        }
        Map<Rate, Long> limits = new EnumMap<>(Rate.class);
        Rates before = tx.get(RateRows.RATES, RateRows.key(c.holder()));
        if (before != null) {
            before.setBy().requireChangeableBy(c.changes().setBy(), "rate limit");
            limits.putAll(before.perSecond());
        }
        limits.putAll(c.changes().perSecond());
        limits.values().removeIf(limit -> limit == QuotaLimits.UNLIMITED);
        for (Map.Entry<Rate, Long> limit : limits.entrySet()) {
            Rate rate = limit.getKey();
            if (limit.getValue() < rate.minimum()) {
                throw new RefusedException(
                        Refusal.INVALID_ARGUMENT,
                        "a limit on " + rate.words() + " must be at least " + rate.minimum() + " per second");
            }
        }
        if (limits.isEmpty()) {
            RateRows.delete(tx, c.holder());
        } else {
            RateRows.put(tx, c.holder(), new Rates(limits, c.changes().setBy()));
        }
        return Reply.DONE;
    }

    public static Reply answer(Reader reader, RateQuery query) {
        List<RateLimit> found = new ArrayList<>();
        switch (query) {
            case RateQuery.FindRateLimits(List<String> holders) -> {
                for (String holder : holders) {
                    Optional.ofNullable(reader.get(RateRows.RATES, RateRows.key(holder)))
                            .flatMap(rates -> describe(reader, holder, rates))
                            .ifPresent(found::add);
                }
            }
            case RateQuery.ListRateLimits(String after) -> {
                try (Rows<Rates> rows = reader.scan(
                        RateRows.RATES, Keys.after(RateRows.key(after)), Keys.successor(RateRows.key("")))) {
                    for (; rows.valid() && found.size() < Query.MAX_PAGE; rows.next()) {
                        describe(reader, RateRows.holder(rows.key()), rows.value())
                                .ifPresent(found::add);
                    }
                }
            }
        }
        return new RateLimitsReply(found);
    }

    /** Empty if there is no such holder. */
    private static Optional<RateLimit> describe(Reader reader, String holder, Rates rates) {
        if (holder.isEmpty()) {
            return Optional.empty();
        }
        String id = holder.substring(1);
        try {
            return switch (holder.charAt(0)) {
                case Subjects.TENANT ->
                    Optional.ofNullable(reader.get(AccountRows.TENANTS, AccountRows.tenant(id)))
                            .map(_ -> new RateLimit(holder, id, "", id, rates));
                case Subjects.ACCOUNT -> inAccount(reader, new AccountId(id), holder, Account::name, rates);
                case Subjects.ENTITY ->
                    reader.get(IdentityRows.ENTITIES, IdentityRows.entity(id)) instanceof User user
                            ? inAccount(
                                    reader,
                                    user.account(),
                                    holder,
                                    account -> account.name() + '/' + user.name(),
                                    rates)
                            : Optional.empty();
                case Subjects.BUCKET ->
                    Optional.ofNullable(BucketRules.find(reader, new BucketId(Long.parseLong(id))))
                            .map(StoredBucket::bucket)
                            .flatMap(bucket ->
                                    inAccount(reader, bucket.owner(), holder, _ -> bucket.qualifiedName(), rates));
                default -> Optional.empty();
            };
        } catch (IllegalArgumentException malformedId) {
            return Optional.empty();
        }
    }

    private static Optional<RateLimit> inAccount(
            Reader reader, AccountId id, String holder, Function<Account, String> name, Rates rates) {
        return Optional.ofNullable(reader.get(AccountRows.ACCOUNTS, AccountRows.account(id)))
                .map(StoredAccount::account)
                .map(account ->
                        new RateLimit(holder, name.apply(account), Subjects.ofAccount(id), account.tenant(), rates));
    }
}
