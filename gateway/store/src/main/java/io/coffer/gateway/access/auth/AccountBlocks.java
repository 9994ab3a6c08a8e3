package io.coffer.gateway.access.auth;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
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

    private final MetadataService metadata;
    private final AccountDocuments documents;
    private final Recent<AccountId, @Nullable PublicAccessBlock> blocks;
    private final Recent<AccountId, Boolean> suspensions;

    public AccountBlocks(MetadataService metadata, InstantSource clock) {
        this.metadata = metadata;
        this.documents = new AccountDocuments(metadata, ValueNames.ACCOUNT_PUBLIC_ACCESS_BLOCK);
        this.blocks = new Recent<AccountId, @Nullable PublicAccessBlock>(clock);
        this.suspensions = new Recent<>(clock);
    }

    /** The account's block as it was at most a second ago; null if it has none. */
    @Nullable
    PublicAccessBlock find(AccountId account) throws RequestException {
        return blocks.get(account, () -> read(account));
    }

    private @Nullable PublicAccessBlock read(AccountId account) throws RequestException {
        return parse(documents.find(account));
    }

    private static @Nullable PublicAccessBlock parse(@Nullable ByteBuffer stored) throws RequestException {
        return stored == null || !stored.hasRemaining()
                ? null
                : PublicAccessBlockConfiguration.parse(stored).block();
    }

    /** Whether the account or its tenant was disabled at most a second ago, or the account was gone. */
    boolean isSuspended(AccountId account) throws RequestException {
        return suspensions.get(account, () -> enabled(account) == null);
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

    /** The account's current block; null if it has none. */
    public @Nullable PublicAccessBlock get(AccountId account) throws RequestException {
        blocks.forget(account);
        return read(account);
    }

    public static String revisionOf(@Nullable PublicAccessBlock block) {
        return Revisions.of(encode(block));
    }

    private static ByteBuffer encode(@Nullable PublicAccessBlock block) {
        return block == null ? ByteBuffer.allocate(0) : new PublicAccessBlockConfiguration(block).toXml();
    }

    /** @param block null to have none */
    public void set(AccountId account, @Nullable PublicAccessBlock block, ExpectedRevision expected)
            throws RequestException {
        try {
            documents.change(account, stored -> {
                expected.require(revisionOf(parse(stored)));
                return encode(block);
            });
        } finally {
            blocks.forget(account);
        }
    }
}
