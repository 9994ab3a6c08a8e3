package io.coffer.gateway.feature.upgrade;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.FactorChange;
import io.coffer.gateway.core.policy.IdentityPolicy;
import io.coffer.gateway.core.policy.TrustPolicy;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Searches the stored policies that apply now for those with a {@link FactorChange}. Used once. */
public final class FactorPolicies {
    /** It leaves the caller's request time to be answered. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final BucketService buckets;
    private final Identities identities;
    private final long endNanos = System.nanoTime() + PATIENCE.toNanos();
    private final List<String> widened = new ArrayList<>();
    private final List<String> narrowed = new ArrayList<>();
    private boolean complete = true;

    /**
     * The policies whose meaning changed in release 0.4.0.
     *
     * @param widened those under which a session without a one-time code gains access
     * @param narrowed those under which it loses access
     * @param complete whether all policies could be read in time
     */
    public record Found(List<String> widened, List<String> narrowed, boolean complete) {}

    private FactorPolicies(BucketService buckets, Identities identities) {
        this.buckets = buckets;
        this.identities = identities;
    }

    public static Found find(BucketService buckets, Identities identities) throws RefusedException, RequestException {
        FactorPolicies search = new FactorPolicies(buckets, identities);
        search.forEach(buckets.pages(null), search::ofBucket);
        search.forEach(after -> identities.keys().list(null, null, after, Query.MAX_PAGE), search::ofKey);
        search.forEach(after -> identities.tenants().accounts("", after, Query.MAX_PAGE), search::ofAccount);
        return new Found(search.widened, search.narrowed, search.complete);
    }

    private <T> void forEach(Pages.Source<T, RuntimeException> source, Pages.Action<T, RefusedException> action)
            throws RefusedException, RequestException {
        Pages.<T, RuntimeException, RefusedException>forEach(
                after -> hasTime() ? source.after(after) : new Page<>(List.of(), ""), item -> {
                    try {
                        if (hasTime()) {
                            action.accept(item);
                        }
                    } catch (RefusedException | RequestException e) {
                        // One item that is damaged, or was deleted meanwhile, must not hide the others.
                        complete = false;
                    }
                });
    }

    private boolean hasTime() {
        boolean hasTime = System.nanoTime() - endNanos < 0;
        complete &= hasTime;
        return hasTime;
    }

    private void ofBucket(Bucket bucket) throws RefusedException, RequestException {
        BucketDocumentReply stored =
                bucket.state() != Bucket.State.ACTIVE || bucket.settings().revisionOf(DocumentKind.POLICY) == 0
                        ? null
                        : buckets.stored(bucket, DocumentKind.POLICY);
        if (stored != null) {
            note(
                    "bucket " + bucket.qualifiedName(),
                    FactorChange.of(BucketPolicy.parseStored(stored.content(), bucket)));
        }
    }

    private void ofKey(AccessKeys.Listed listed) throws RequestException {
        note("key " + listed.key().accessKey(), listed.key().policy());
    }

    private void ofAccount(Account account) throws RefusedException, RequestException {
        for (Class<? extends Entity> type : List.of(ManagedPolicy.class, User.class, Group.class, Role.class)) {
            forEach(
                    after -> identities.entities().list(type, account.id(), after, Query.MAX_PAGE),
                    entity -> ofEntity(entity, entity.info().name() + '@' + account.name()));
        }
    }

    private void ofEntity(Entity entity, String name) throws RequestException {
        if (entity instanceof ManagedPolicy policy) {
            note("policy " + name, policy.document());
        }
        if (entity instanceof PolicyHolder holder) {
            String kind = entity.kind().name().toLowerCase(Locale.ROOT);
            for (Map.Entry<String, String> inline :
                    holder.permissions().inline().entrySet()) {
                note("policy " + inline.getKey() + " of " + kind + ' ' + name, inline.getValue());
            }
        }
        if (entity instanceof Role role) {
            note("trust policy of role " + name, FactorChange.of(TrustPolicy.parseStored(role.trustPolicy())));
        }
    }

    private void note(String name, String identityPolicy) throws RequestException {
        if (!identityPolicy.isEmpty()) {
            note(name, FactorChange.of(IdentityPolicy.parseStored(identityPolicy, name)));
        }
    }

    private void note(String name, FactorChange change) {
        switch (change) {
            case WIDENS -> widened.add(name);
            case NARROWS -> narrowed.add(name);
            case NONE -> {}
        }
    }
}
