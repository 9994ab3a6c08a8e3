package io.coffer.gateway.access.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.EntitiesReply;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.grants.KnownAccounts;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.Pinning;
import io.coffer.gateway.core.policy.PrincipalName;
import io.coffer.gateway.core.policy.TrustPolicy;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the grants of bucket policies and trust policies with the user or role that they were made for. Before a name becomes free,
 * the policies that have it are {@linkplain Pinning pinned} to the id of its holder. That changes nobody's rights, so the work may break off
 * at any point. Thread-safe; blocks.
 */
public final class NamedPrincipals {
    private final MetadataService metadata;
    private final BucketService buckets;
    private final BucketDocuments documents;

    public NamedPrincipals(MetadataService metadata, BucketService buckets, BucketDocuments documents) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.documents = documents;
    }

    /** Chooses the changes of a policy by its principals. */
    @FunctionalInterface
    private interface Plan {
        List<Pinning> of(Set<PrincipalName> principals) throws RequestException;

        static Plan only(Pinning pinning) {
            return principals -> pinning.concerns(principals) ? List.of(pinning) : List.of();
        }
    }

    /** Precedes a deletion or a rename. The policy of any account may name the holder, so this reads all buckets and roles. */
    void beforeRelease(Entity holder, boolean renamed) throws RefusedException, RequestException {
        if (isPrincipal(holder)) {
            pinEverywhere(Plan.only(new Pinning(holder, holder.id(), renamed)));
        }
    }

    /**
     * Precedes a creation or a rename. A bucket policy names only users and roles that exist, so a free name in one means a former holder,
     * as when the policy was stored during that holder's deletion. A trust policy may name a future one.
     */
    void beforeTaking(Entity newcomer) throws RefusedException, RequestException {
        if (isPrincipal(newcomer)) {
            pinInBuckets(newcomer.account(), Plan.only(Pinning.toNobody(newcomer)));
        }
    }

    /** Ends all grants to names that nobody has. Releases before 0.6.0 left them behind with each deletion. */
    public void endUnheldGrants() throws RefusedException, RequestException {
        pinEverywhere(unheldGrants());
    }

    /** The buckets whose policies name a user or role that does not exist. */
    public List<String> bucketsWithUnheldNames() throws RefusedException, RequestException {
        Plan plan = unheldGrants();
        List<String> names = new ArrayList<>();
        Pages.forEach(after -> buckets(null, after), bucket -> {
            if (bucket.isLive() && !plan.of(principalsOf(bucket)).isEmpty()) {
                names.add(bucket.qualifiedName());
            }
        });
        return names;
    }

    private Plan unheldGrants() {
        KnownAccounts accounts = new KnownAccounts(metadata);
        return principals -> {
            List<Pinning> unheld = new ArrayList<>();
            for (PrincipalName name : principals) {
                Optional<Pinning> pinning = Pinning.toNobody(name);
                if (pinning.isPresent() && !accounts.now().knows(name)) {
                    unheld.add(pinning.get());
                }
            }
            return unheld;
        };
    }

    private static boolean isPrincipal(Entity entity) {
        return entity instanceof User || entity instanceof Role;
    }

    private void pinEverywhere(Plan plan) throws RefusedException, RequestException {
        pinInBuckets(null, plan);
        Pages.forEach(this::accounts, account -> pinInRoles(account.id(), plan));
    }

    /** @param owner null for all accounts */
    private void pinInBuckets(@Nullable AccountId owner, Plan plan) throws RefusedException, RequestException {
        Pages.forEach(after -> buckets(owner, after), bucket -> {
            try {
                for (Pinning pinning : plan.of(principalsOf(bucket))) {
                    metadata.compareAndSet(() -> pinInBucket(bucket, pinning));
                }
            } catch (RefusedException e) {
                // Before cluster version 9, a deleted bucket in its recovery window gives this answer too.
                if (e.refusal() != Refusal.NO_SUCH_BUCKET) {
                    throw e;
                }
            }
        });
    }

    private Page<Bucket> buckets(@Nullable AccountId owner, String after) throws RequestException {
        BucketsReply page = buckets.listWithDeleted(owner, "", after, Query.MAX_PAGE);
        return new Page<>(page.buckets(), page.next());
    }

    /** Empty for a bucket that is gone, and for an unreadable policy, which admits nobody. */
    private Set<PrincipalName> principalsOf(Bucket bucket) throws RequestException {
        Bucket live = bucket.isLive() ? bucket : bucket.asUndeleted();
        try {
            BucketPolicy policy = documents.find(
                    bucket, DocumentKind.POLICY, BucketPolicy.class, content -> BucketPolicy.parse(content, live));
            return policy == null ? Set.of() : policy.principals();
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_BUCKET && e.error() != RequestError.MALFORMED_POLICY) {
                throw e;
            }
            return Set.of();
        }
    }

    private Bucket pinInBucket(Bucket bucket, Pinning pinning) throws RefusedException, RequestException {
        BucketDocumentReply stored = buckets.stored(bucket, DocumentKind.POLICY);
        if (stored == null || !isCurrent(pinning)) {
            return bucket;
        }
        String text =
                StandardCharsets.UTF_8.decode(stored.content().duplicate()).toString();
        String pinned = pinning.apply(text, BucketPolicy.MAX_BYTES);
        return pinned.equals(text)
                ? bucket
                : buckets.replace(
                        bucket, DocumentKind.POLICY, StandardCharsets.UTF_8.encode(pinned), stored.revision());
    }

    private Page<Account> accounts(String after) throws RequestException {
        return Page.byName(
                metadata.read(new IdentityQuery.PageAccounts("", after, IdentityQuery.MAX_PAGE))
                        .accounts(),
                IdentityQuery.MAX_PAGE,
                Account::name);
    }

    private void pinInRoles(AccountId account, Plan plan) throws RefusedException, RequestException {
        Pages.forEach(after -> roles(account, after), role -> {
            for (Pinning pinning :
                    plan.of(TrustPolicy.parseStored(((Role) role).trustPolicy()).principals())) {
                // A role that trusts itself takes its policy with it.
                if (!role.id().equals(pinning.id())) {
                    metadata.compareAndSet(() -> pinInRole(role.id(), pinning));
                }
            }
        });
    }

    private Page<Entity> roles(AccountId account, String after) throws RequestException {
        Optional<EntitiesReply> page = metadata.readIfPresent(
                new IdentityQuery.ListEntities(account, EntityKind.ROLE, "", after, IdentityQuery.MAX_PAGE),
                Refusal.NO_SUCH_ACCOUNT);
        return page.map(found -> new Page<>(found.entities(), found.next())).orElse(new Page<>(List.of(), ""));
    }

    private String pinInRole(String id, Pinning pinning) throws RefusedException, RequestException {
        for (Entity entity :
                metadata.query(new IdentityQuery.GetEntities(List.of(id))).entities()) {
            if (entity instanceof Role role && isCurrent(pinning)) {
                String pinned = pinning.apply(role.trustPolicy(), Integer.MAX_VALUE);
                if (!pinned.equals(role.trustPolicy())) {
                    metadata.submit(new IdentityCommand.PutEntity(role.withTrustPolicy(pinned)));
                }
            }
        }
        return id;
    }

    /** Whether the ARN still has the expected holder, or none. Asking after the policy was read spares a grant to a newer holder. */
    private boolean isCurrent(Pinning pinning) throws RefusedException, RequestException {
        Entity named = pinning.named();
        return metadata
                .queryIfPresent(
                        new IdentityQuery.FindEntity(named.account(), named.kind(), named.name()),
                        Refusal.NO_SUCH_ACCOUNT)
                .stream()
                .flatMap(reply -> reply.entities().stream())
                // The ARN of a role's session has no path.
                .filter(found -> found instanceof Role
                        ? found.name().equals(named.name())
                        : found.arn().equals(named.arn()))
                .findFirst()
                .map(holder -> holder.id().equals(pinning.id()))
                .orElse(pinning.equals(Pinning.toNobody(named)));
    }
}
