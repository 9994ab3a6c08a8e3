package io.coffer.gateway.access.identity;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.concurrent.Parallel;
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

/**
 * Keeps the grants of bucket policies and trust policies with the user or role that they were made for. Before a name becomes free,
 * the policies that have it are {@linkplain Pinning pinned} to the id of its holder. That changes nobody's rights, so the work may break off
 * at any point. Thread-safe; blocks.
 */
public final class NamedPrincipals {
    private static final String THREAD_NAME = "pin-principals";

    /** Simultaneous rewrites share their commits, so that thousands of them fit into one request. */
    private static final int MAX_THREADS = 32;

    private static final int POLICIES_PER_THREAD = 16;

    private static final Selection ALL = new Selection() {
        @Override
        public boolean includes(Bucket bucket) {
            return true;
        }

        @Override
        public boolean includes(Role role) {
            return true;
        }
    };

    private final MetadataService metadata;
    private final BucketService buckets;
    private final BucketDocuments documents;
    private final FreedNames freed;

    public NamedPrincipals(MetadataService metadata, BucketService buckets, BucketDocuments documents) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.documents = documents;
        freed = new FreedNames(metadata);
    }

    public FreedNames freed() {
        return freed;
    }

    /** Chooses the changes of a policy by its principals. */
    @FunctionalInterface
    private interface Plan {
        List<Pinning> of(Set<PrincipalName> principals) throws RequestException;

        static Plan only(List<Pinning> pinnings) {
            return principals -> pinnings.stream()
                    .filter(pinning -> pinning.concerns(principals))
                    .toList();
        }
    }

    /** Selects the policies that are rewritten. Several threads ask at once. */
    public interface Selection {
        boolean includes(Bucket bucket) throws RequestException;

        boolean includes(Role role) throws RequestException;
    }

    /**
     * Precedes a deletion or a rename, and follows it for the policies that were stored meanwhile. The policy of any account may name
     * the holder, so this reads all buckets and roles.
     */
    void release(Entity holder, boolean renamed) throws RequestException {
        if (isPrincipal(holder)) {
            pin(List.of(new Pinning(holder, holder.id(), renamed)), ALL);
        }
    }

    /** Notes the names as freed, and rewrites the selected policies of all accounts. A name that has got another holder stays. */
    public void pin(List<Pinning> pinnings, Selection selection) throws RequestException {
        for (Pinning pinning : pinnings) {
            freed.add(pinning.named());
        }
        if (!pinnings.isEmpty()) {
            pinEverywhere(Plan.only(pinnings), selection);
        }
    }

    /**
     * Precedes a creation or a rename. A bucket policy names only users and roles that exist, so a free name in one means a former holder.
     * It is left in a policy of any account if a gateway stops between a commit and the pinning that follows. A trust policy may name a
     * future holder.
     */
    void beforeTaking(Entity newcomer) throws RequestException {
        if (!isPrincipal(newcomer)) {
            return;
        }
        boolean noting = metadata.hasReached(KnownVersions.RELEASE_0_6);
        if (noting && !freed.isComplete()) {
            // The upgrade could not rewrite the policies of deleted buckets.
            pinInBuckets(this::unheld, ALL);
            freed.markComplete();
        } else if (!noting || freed.mayContain(newcomer.account(), newcomer.name())) {
            pinInBuckets(Plan.only(List.of(Pinning.toNobody(newcomer))), ALL);
        }
    }

    /**
     * Follows the storing of a bucket policy, whose principals may have been deleted or renamed since they were checked. Either this
     * finds the name free, or the {@linkplain #release release} of the name finds the policy.
     */
    public void afterStoring(Bucket bucket, BucketPolicy policy) throws RequestException {
        pinInBucket(bucket, unheld(policy.principals()));
    }

    /** Ends all grants to names without a holder. Releases before 0.6.0 left them behind with each deletion. */
    public void endUnheldGrants() throws RequestException {
        pinEverywhere(this::unheld, ALL);
    }

    /** The buckets whose policies name a user or role that does not exist. */
    public List<String> bucketsWithUnheldNames() throws RefusedException, RequestException {
        List<String> names = new ArrayList<>();
        Pages.forEach(this::buckets, bucket -> {
            if (bucket.isLive() && !unheld(principalsOf(bucket)).isEmpty()) {
                names.add(bucket.qualifiedName());
            }
        });
        return names;
    }

    private List<Pinning> unheld(Set<PrincipalName> principals) throws RequestException {
        KnownAccounts.Now known = new KnownAccounts(metadata).now();
        List<Pinning> unheld = new ArrayList<>();
        for (PrincipalName name : principals) {
            Optional<Pinning> pinning = Pinning.toNobody(name);
            if (pinning.isPresent() && !known.knows(name)) {
                unheld.add(pinning.get());
            }
        }
        return unheld;
    }

    private static boolean isPrincipal(Entity entity) {
        return entity instanceof User || entity instanceof Role;
    }

    private void pinEverywhere(Plan plan, Selection selection) throws RequestException {
        pinInBuckets(plan, selection);
        Pages.forEach(this::accounts, account -> pinInRoles(account.id(), plan, selection));
    }

    private void pinInBuckets(Plan plan, Selection selection) throws RequestException {
        String after = "";
        do {
            Page<Bucket> page = buckets(after);
            List<Bucket> withPolicy = page.items().stream()
                    .filter(bucket -> bucket.settings().revisionOf(DocumentKind.POLICY) != 0)
                    .toList();
            Parallel.forEach(THREAD_NAME, threadsFor(withPolicy), withPolicy, bucket -> {
                List<Pinning> pinnings = plan.of(principalsOf(bucket));
                if (!pinnings.isEmpty() && selection.includes(bucket)) {
                    pinInBucket(bucket, pinnings);
                }
            });
            after = page.next();
        } while (!after.isEmpty());
    }

    private Page<Bucket> buckets(String after) throws RequestException {
        BucketsReply page = buckets.listWithDeleted(null, "", after, Query.MAX_PAGE);
        return new Page<>(page.buckets(), page.next());
    }

    private static int threadsFor(List<?> policies) {
        return Math.min(MAX_THREADS, policies.size() / POLICIES_PER_THREAD);
    }

    private void pinInBucket(Bucket bucket, List<Pinning> pinnings) throws RequestException {
        try {
            for (Pinning pinning : pinnings) {
                metadata.compareAndSet(() -> pinInBucket(bucket, pinning));
            }
        } catch (RefusedException e) {
            // Before cluster version 9, a deleted bucket in its recovery window gives this answer too.
            if (e.refusal() != Refusal.NO_SUCH_BUCKET) {
                throw IdentityStore.error(e);
            }
        }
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

    private void pinInRoles(AccountId account, Plan plan, Selection selection) throws RequestException {
        try {
            Pages.forEach(after -> roles(account, after), entity -> {
                Role role = (Role) entity;
                for (Pinning pinning :
                        plan.of(TrustPolicy.parseStored(role.trustPolicy()).principals())) {
                    // A role that trusts itself takes its policy with it.
                    if (!role.id().equals(pinning.id()) && selection.includes(role)) {
                        metadata.compareAndSet(() -> pinInRole(role.id(), pinning));
                    }
                }
            });
        } catch (RefusedException e) {
            throw IdentityStore.error(e);
        }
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

    /** Whether the ARN has the expected holder, or none. Asking after the policy was read spares a grant to a newer holder. */
    private boolean isCurrent(Pinning pinning) throws RequestException {
        return holderOf(pinning.named()).map(pinning.id()::equals).orElse(true);
    }

    /** The id of the user or role that has the same ARN now. */
    public Optional<String> holderOf(Entity named) throws RequestException {
        return metadata
                .readIfPresent(
                        new IdentityQuery.FindEntity(named.account(), named.kind(), named.name()),
                        Refusal.NO_SUCH_ACCOUNT)
                .stream()
                .flatMap(reply -> reply.entities().stream())
                // The ARN of a role's session has no path.
                .filter(found -> found instanceof Role
                        ? found.name().equals(named.name())
                        : found.arn().equals(named.arn()))
                .findFirst()
                .map(Entity::id);
    }
}
