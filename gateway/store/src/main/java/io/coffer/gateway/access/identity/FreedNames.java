package io.coffer.gateway.access.identity;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.util.BitSet;

/**
 * Remembers the names that a policy may still have although their user or role is gone, so that a newcomer with any other name needs no
 * search of the policies. Each account has a bounded set of hashes, and a collision only costs a search. Thread-safe; blocks.
 */
public final class FreedNames {
    private static final int BITS = 1 << 15;

    private final MetadataService metadata;

    FreedNames(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** Must precede the commit that leaves the name without a holder. Does nothing before cluster version 9. */
    public void add(Entity named) throws RequestException {
        if (!metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            return;
        }
        try {
            stored(named.account()).update(before -> {
                BitSet after = (BitSet) before.clone();
                after.set(bitOf(named.name()));
                return after;
            });
        } catch (RefusedException e) {
            throw IdentityStore.error(e);
        }
    }

    public boolean mayContain(AccountId account, String name) throws RequestException {
        return stored(account).read().value().get(bitOf(name));
    }

    /** Whether no bucket policy has a name any more that was freed before cluster version 9. */
    boolean isComplete() throws RequestException {
        return !completion().read().value().isEmpty();
    }

    void markComplete() throws RequestException {
        try {
            completion().update(_ -> "true");
        } catch (RefusedException e) {
            throw IdentityStore.error(e);
        }
    }

    private NamedValue<String, RequestException> completion() {
        return NamedValue.ofText(metadata, ValueNames.FREED_NAMES_COMPLETE);
    }

    private static int bitOf(String name) {
        return Math.floorMod(EntityInfo.fold(name).hashCode(), BITS);
    }

    private NamedValue<BitSet, RequestException> stored(AccountId account) {
        return new NamedValue<>(
                metadata,
                ValueNames.ACCOUNT_FREED_NAMES + account.value(),
                new BitSet(),
                BitSet::valueOf,
                bits -> ByteBuffer.wrap(bits.toByteArray()));
    }
}
