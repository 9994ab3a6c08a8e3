package io.coffer.metaserver.state.bucket;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DefaultPoliciesReply;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.account.AccountRows;
import io.coffer.metaserver.state.account.AccountRules;
import io.coffer.metaserver.state.account.StoredAccount;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.cluster.MapRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Protection policies and their defaults. Invariants: a policy never changes, and every name that a bucket or a default has is that of a
 * policy in the cluster map, so that its volumes are made.
 */
public final class ProtectionRules {
    private ProtectionRules() {}

    public static Reply apply(Transaction tx, ProtectionCommand command) throws RefusedException {
        switch (command) {
            case ProtectionCommand.CreatePolicy c -> create(tx, c.policy());
            case ProtectionCommand.DeletePolicy c -> delete(tx, c.name());
            case ProtectionCommand.SetDefaultPolicy c -> setDefault(tx, c);
        }
        return Reply.DONE;
    }

    private static void create(Transaction tx, ProtectionPolicy policy) throws RefusedException {
        if (policy.name().isEmpty()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a protection policy needs a name");
        }
        Optional<ProtectionPolicy> existing = find(tx, policy.name());
        if (existing.isPresent() && !existing.get().equals(policy)) {
            throw new RefusedException(Refusal.POLICY_EXISTS, policy.name());
        }
        if (existing.isEmpty() && defined(tx) >= StateLimits.MAX_POLICIES) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT,
                    "a cluster has at most " + StateLimits.MAX_POLICIES + " protection policies");
        }
        MapRows.put(tx, ClusterRows.POLICIES, ClusterRows.policy(policy.name()), policy);
    }

    private static long defined(Transaction tx) {
        return tx.all(ClusterRows.POLICIES, Keys.letter('p')).stream()
                .filter(policy -> !policy.isBuiltIn())
                .count();
    }

    private static void delete(Transaction tx, String name) throws RefusedException {
        if (tx.get(ClusterRows.POLICIES, ClusterRows.policy(name)) == null) {
            throw new RefusedException(Refusal.NO_SUCH_POLICY, name);
        }
        if (clusterDefault(tx).equals(name)) {
            throw new RefusedException(Refusal.POLICY_IN_USE, "it is the default of the cluster");
        }
        for (StoredAccount stored : accounts(tx)) {
            if (stored.defaultPolicy().equals(name)) {
                throw new RefusedException(
                        Refusal.POLICY_IN_USE,
                        "it is the default of account " + stored.account().name());
            }
        }
        try (Rows<StoredBucket> rows = tx.scanPrefix(BucketRows.BUCKETS, Keys.letter('b'))) {
            for (; rows.valid(); rows.next()) {
                Bucket bucket = rows.value().bucket();
                if (bucket.policy().equals(name)) {
                    throw new RefusedException(Refusal.POLICY_IN_USE, "bucket " + bucket.qualifiedName() + " has it");
                }
            }
        }
        MapRows.delete(tx, ClusterRows.POLICIES, ClusterRows.policy(name));
    }

    private static void setDefault(Transaction tx, ProtectionCommand.SetDefaultPolicy c) throws RefusedException {
        AccountId account = c.account();
        String name = c.name();
        if (c.ifName() != null
                && !c.ifName()
                        .equals(
                                account == null
                                        ? clusterDefault(tx)
                                        : AccountRules.require(tx, account).defaultPolicy())) {
            throw new RefusedException(Refusal.STALE_EPOCH);
        }
        if (!name.isEmpty()) {
            use(tx, name);
        }
        if (account != null) {
            tx.put(
                    AccountRows.ACCOUNTS,
                    AccountRows.account(account),
                    AccountRules.require(tx, account).withDefaultPolicy(name));
        } else if (name.isEmpty()) {
            tx.delete(ClusterRows.DEFAULT_POLICY, ClusterRows.DEFAULT_POLICY_ROW);
        } else {
            tx.put(ClusterRows.DEFAULT_POLICY, ClusterRows.DEFAULT_POLICY_ROW, name);
        }
    }

    /**
     * The name of a new bucket's policy: the one that was asked for, else the owner's default, else the cluster's. It is empty if there is
     * none of them, as in every log from before version 3.
     */
    static String choose(Transaction tx, StoredAccount owner, String asked) throws RefusedException {
        if (!asked.isEmpty()) {
            use(tx, asked);
            return asked;
        }
        return owner.defaultPolicy().isEmpty() ? clusterDefault(tx) : owner.defaultPolicy();
    }

    /** A built-in policy enters the cluster map when it is first named. */
    static void use(Transaction tx, String name) throws RefusedException {
        ProtectionPolicy policy = find(tx, name).orElseThrow(() -> new RefusedException(Refusal.NO_SUCH_POLICY, name));
        MapRows.put(tx, ClusterRows.POLICIES, ClusterRows.policy(name), policy);
    }

    private static Optional<ProtectionPolicy> find(Transaction tx, String name) {
        return Optional.ofNullable(tx.get(ClusterRows.POLICIES, ClusterRows.policy(name)))
                .or(() -> ProtectionPolicy.builtIn(name));
    }

    static DefaultPoliciesReply defaults(Reader reader) {
        return new DefaultPoliciesReply(
                clusterDefault(reader),
                accounts(reader).stream()
                        .filter(stored -> !stored.defaultPolicy().isEmpty())
                        .collect(Collectors.toMap(stored -> stored.account().id(), StoredAccount::defaultPolicy)));
    }

    private static String clusterDefault(Reader reader) {
        String name = reader.get(ClusterRows.DEFAULT_POLICY, ClusterRows.DEFAULT_POLICY_ROW);
        return name == null ? "" : name;
    }

    private static List<StoredAccount> accounts(Reader reader) {
        return reader.all(AccountRows.ACCOUNTS, Keys.letter('a'));
    }
}
