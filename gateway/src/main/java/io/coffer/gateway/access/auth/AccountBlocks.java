package io.coffer.gateway.access.auth;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.xml.PublicAccessBlockConfiguration;
import io.coffer.gateway.store.metadata.AccountDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The two states of an account that close all of its buckets: its public-access block, which is a named value of the cluster, and its
 * suspension. Both are remembered for a second. Thread-safe.
 */
public final class AccountBlocks {
    private static final long MAX_AGE_MILLIS = 1000;

    /** Some dozen bytes each. */
    private static final int MAX_REMEMBERED = 10_000;

    private static final String NAME = "account-public-access-block/";

    private final MetadataService metadata;
    private final AccountDocuments documents;
    private final InstantSource clock;
    private final BoundedCache<AccountId, Seen<@Nullable PublicAccessBlock>> blocks =
            BoundedCache.ofEntries(MAX_REMEMBERED);
    private final BoundedCache<AccountId, Seen<Boolean>> suspensions = BoundedCache.ofEntries(MAX_REMEMBERED);

    private record Seen<T extends @Nullable Object>(T value, long askedMillis) {
        /** A negative age is a clock that was set back; then nothing is known of the age. */
        boolean isFresh(long now) {
            return now >= askedMillis && now - askedMillis < MAX_AGE_MILLIS;
        }
    }

    public AccountBlocks(MetadataService metadata, InstantSource clock) {
        this.metadata = metadata;
        this.documents = new AccountDocuments(metadata, NAME);
        this.clock = clock;
    }

    /** What it was at most a second ago; null when there is none. */
    @Nullable
    PublicAccessBlock find(AccountId account) throws RequestException {
        long now = clock.millis();
        Seen<@Nullable PublicAccessBlock> last = blocks.get(account);
        if (last != null && last.isFresh(now)) {
            return last.value();
        }
        ByteBuffer stored = documents.find(account);
        PublicAccessBlock block = stored == null
                ? null
                : PublicAccessBlockConfiguration.parse(stored).block();
        blocks.put(account, new Seen<@Nullable PublicAccessBlock>(block, now));
        return block;
    }

    /** Whether the account or its tenant was disabled at most a second ago, or the account was gone. */
    boolean isSuspended(AccountId account) throws RequestException {
        long now = clock.millis();
        Seen<Boolean> last = suspensions.get(account);
        if (last != null && last.isFresh(now)) {
            return last.value();
        }
        boolean suspended = enabled(account) == null;
        suspensions.put(account, new Seen<>(suspended, now));
        return suspended;
    }

    /** The account as it is now; null if it or its tenant is disabled, or if it is gone. */
    public @Nullable Account enabled(AccountId id) throws RequestException {
        try {
            Account account = metadata.query(new AccountQuery.GetAccount(id)).account();
            boolean enabled = account.enabled()
                    && (account.tenant().isEmpty()
                            || metadata.query(new IdentityQuery.ResolveEntities(id, List.of()))
                                    .tenantEnabled());
            return enabled ? account : null;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_ACCOUNT) {
                return null;
            }
            throw Refusals.toS3(e);
        }
    }

    /**
     * What holds now; null when there is none.
     */
    public @Nullable PublicAccessBlock get(AccountId account) throws RequestException {
        blocks.remove(account);
        return find(account);
    }

    /** @param block null to have none */
    public void set(AccountId account, @Nullable PublicAccessBlock block) throws RequestException {
        try {
            documents.set(account, block == null ? null : new PublicAccessBlockConfiguration(block).toXml());
        } finally {
            blocks.remove(account);
        }
    }
}
