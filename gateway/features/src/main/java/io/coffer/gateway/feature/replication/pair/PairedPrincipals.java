package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Role;
import io.coffer.gateway.access.identity.NamedPrincipals;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.Pinning;
import io.coffer.gateway.core.policy.PrincipalName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a grant with its holder when one site stores a policy while the other deletes or renames a user or role that it names. If the
 * deletion arrives first, the unsent policy is {@linkplain Pinning pinned}. If the policy arrives first, its receiver pins it to the
 * id that the sender gives for the name. Used by one thread.
 */
final class PairedPrincipals {
    private final Pairs.Dependencies dependencies;
    private final Items items;
    private final Ledger ledger;

    PairedPrincipals(Pairs.Dependencies dependencies, Items items, Ledger ledger) {
        this.dependencies = dependencies;
        this.items = items;
        this.ledger = ledger;
    }

    /** The ids of the users and roles that the policies of these items name, by their ARNs. */
    Map<String, String> holdersIn(List<Item> offered) throws RequestException {
        Set<PrincipalName> names = new HashSet<>();
        for (Item item : offered) {
            names.addAll(Pinning.principalsIn(policyOf(item.name(), item.fields())));
        }
        Map<String, String> holders = new HashMap<>();
        for (PrincipalName name : names) {
            Optional<Pinning> named = Pinning.toNobody(name);
            if (named.isPresent()) {
                dependencies.principals().holderOf(named.get().named()).ifPresent(id -> holders.put(name.text(), id));
            }
        }
        return holders;
    }

    /** Returns the wanted fields with a new policy pinned to those of the sender's holders that have lost their names here. */
    @Nullable
    ItemFields pinned(
            String item, @Nullable ItemFields before, @Nullable ItemFields wanted, Map<String, String> holders)
            throws RequestException {
        String offered = policyOf(item, wanted);
        if (wanted == null || offered.equals(policyOf(item, before))) {
            return wanted;
        }
        String policy = offered;
        for (PrincipalName name : Pinning.principalsIn(offered)) {
            String id = holders.get(name.text());
            Entity named = Pinning.toNobody(name).map(Pinning::named).orElse(null);
            if (named == null || name.isPinned()) {
                continue;
            }
            Optional<String> holder = dependencies.principals().holderOf(named);
            if (holder.isEmpty() && isBucket(item)) {
                dependencies.principals().freed().add(named);
            }
            // A holder that the ledger does not know has yet to arrive.
            if (id != null && !holder.equals(Optional.of(id)) && ledger.knows(EntityItems.nameOf(named.kind(), id))) {
                policy = new Pinning(named, id, find(id).isPresent())
                        .apply(policy, isBucket(item) ? BucketPolicy.MAX_BYTES : Integer.MAX_VALUE);
            }
        }
        return policy.equals(offered)
                ? wanted
                : wanted.copy()
                        .set(
                                fieldOf(item),
                                isBucket(item) ? ItemFields.text(StandardCharsets.UTF_8.encode(policy)) : policy);
    }

    /**
     * Pins the unsent policies to the users and roles that the offered items delete or rename. The other site has dealt with the
     * policies that it knows, and may have granted the same again to a newcomer.
     */
    void beforeMerging(List<Item> offered) throws RequestException {
        List<Pinning> released = new ArrayList<>();
        for (Item item : offered) {
            if (isOf(EntityKind.USER, item.name()) || isOf(EntityKind.ROLE, item.name())) {
                ItemFields theirs = item.fields();
                find(item.name().substring(item.name().indexOf(':') + 1))
                        .filter(ours -> theirs == null
                                || !theirs.get("name").equals(ours.name())
                                || !theirs.get("path").equals(ours.info().path()))
                        .ifPresent(ours -> released.add(new Pinning(ours, ours.id(), theirs != null)));
            }
        }
        dependencies.principals().pin(released, new NamedPrincipals.Selection() {
            @Override
            public boolean includes(Bucket bucket) throws RequestException {
                return isUnsent(BucketItems.KIND + ':' + BucketItems.idOf(bucket));
            }

            @Override
            public boolean includes(Role role) throws RequestException {
                return isUnsent(EntityItems.nameOf(EntityKind.ROLE, role.id()));
            }
        });
    }

    /**
     * Whether a user or role arrives at a name that the policies here may still grant to a former holder. It must wait for the sender's
     * policies. A rewrite here would compete with those, and could undo a revocation in them.
     */
    boolean takesFreedName(String item, @Nullable ItemFields before, ItemFields wanted) throws RequestException {
        return (isOf(EntityKind.USER, item) || isOf(EntityKind.ROLE, item))
                && (before == null
                        || !before.get("name").equals(wanted.get("name"))
                        || !before.get("path").equals(wanted.get("path")))
                && dependencies
                        .principals()
                        .freed()
                        .mayContain(new AccountId(wanted.get("account")), wanted.get("name"));
    }

    static boolean mayHavePolicy(String item) {
        return isBucket(item) || isOf(EntityKind.ROLE, item);
    }

    /** From now on, the other site pins the item's policy. */
    void afterSending(Item taken) throws RefusedException, RequestException {
        ledger.confirm(taken);
    }

    /** A policy whose offer has failed or was refused is still unsent. The threads of a rewrite take turns at the ledger. */
    private synchronized boolean isUnsent(String item) throws RequestException {
        try {
            ItemFields fields = items.read(item);
            return fields == null || !ledger.isShared(item, fieldOf(item), fields.get(fieldOf(item)));
        } catch (PairException e) {
            // An unreadable item is not sent.
            return true;
        }
    }

    private Optional<Entity> find(String id) throws RequestException {
        return dependencies.metadata().read(new IdentityQuery.GetEntities(List.of(id))).entities().stream()
                .findFirst();
    }

    /** The policy of a bucket or the trust policy of a role; empty for none. */
    private static String policyOf(String item, @Nullable ItemFields fields) {
        if (fields != null && isBucket(item)) {
            return StandardCharsets.UTF_8
                    .decode(ItemFields.document(fields.get(BucketItems.POLICY)))
                    .toString();
        }
        return fields != null && isOf(EntityKind.ROLE, item) ? fields.get(EntityItems.TRUST) : "";
    }

    /** The field that holds an item's policy, if it has one. */
    static String fieldOf(String item) {
        return isBucket(item) ? BucketItems.POLICY : EntityItems.TRUST;
    }

    private static boolean isBucket(String item) {
        return item.startsWith(BucketItems.KIND + ':');
    }

    private static boolean isOf(EntityKind kind, String item) {
        return item.startsWith(EntityItems.nameOf(kind, ""));
    }
}
