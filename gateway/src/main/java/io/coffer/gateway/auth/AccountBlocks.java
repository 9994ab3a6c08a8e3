package io.coffer.gateway.auth;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.gateway.client.AccountDocuments;
import io.coffer.gateway.client.MetadataService;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.xml.PublicAccessBlockConfiguration;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The public-access blocks of accounts, which hold for all of their buckets; remembered for a second. They are named values of the
 * cluster. Thread-safe.
 */
public final class AccountBlocks {
    private static final long MAX_AGE_MILLIS = 1000;

    /** Some dozen bytes each. */
    private static final int MAX_REMEMBERED = 10_000;

    private static final String NAME = "account-public-access-block/";

    private final AccountDocuments documents;
    private final InstantSource clock;
    private final ConcurrentHashMap<AccountId, Seen> seen = new ConcurrentHashMap<>();

    private record Seen(@Nullable PublicAccessBlock block, long askedMillis) {}

    public AccountBlocks(MetadataService metadata, InstantSource clock) {
        this.documents = new AccountDocuments(metadata, NAME);
        this.clock = clock;
    }

    /** What it was at most a second ago; null when there is none. */
    @Nullable
    PublicAccessBlock find(AccountId account) throws RequestException {
        long now = clock.millis();
        Seen last = seen.get(account);
        if (last != null) {
            long age = now - last.askedMillis;
            // A negative age is a clock that was set back; then nothing is known of the age.
            if (age >= 0 && age < MAX_AGE_MILLIS) {
                return last.block;
            }
        }
        ByteBuffer stored = documents.find(account);
        PublicAccessBlock block = stored == null
                ? null
                : PublicAccessBlockConfiguration.parse(stored).block();
        if (seen.size() >= MAX_REMEMBERED) {
            seen.clear();
        }
        seen.put(account, new Seen(block, now));
        return block;
    }

    /**
     * What holds now; null when there is none.
     */
    public @Nullable PublicAccessBlock get(AccountId account) throws RequestException {
        seen.remove(account);
        return find(account);
    }

    /** @param block null to have none */
    public void set(AccountId account, @Nullable PublicAccessBlock block) throws RequestException {
        try {
            documents.set(account, block == null ? null : new PublicAccessBlockConfiguration(block).toXml());
        } finally {
            seen.remove(account);
        }
    }
}
