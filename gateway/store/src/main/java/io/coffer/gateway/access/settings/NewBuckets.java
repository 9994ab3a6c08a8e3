package io.coffer.gateway.access.settings;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.xml.OwnershipControls;
import io.coffer.gateway.store.metadata.AccountDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The defaults of new buckets, from the cluster's configuration or the account's setting. Thread-safe. */
public final class NewBuckets {

    private final SwitchSource switches;
    private final AccountDocuments ownerships;
    private final Duration longestWindow;

    public NewBuckets(MetadataService metadata, SwitchSource switches, Duration longestWindow) {
        this.longestWindow = longestWindow;
        this.switches = switches;

        this.ownerships = new AccountDocuments(metadata, ValueNames.ACCOUNT_OBJECT_OWNERSHIP);
    }

    /** The recovery window of a bucket that the account makes. */
    public RecoveryWindow window(AccountId creator) throws RequestException {
        long millis = Math.min(
                TimeUnit.DAYS.toMillis(switches.ofAccountNow(creator).get(Switch.WINDOW_DAYS)),
                longestWindow.toMillis());
        return millis > 0 ? RecoveryWindow.ofLength(millis) : RecoveryWindow.NONE;
    }

    /** The ownership of objects in a bucket that the account makes. */
    public ObjectOwnership ownership(AccountId creator) throws RequestException {
        return switches.ofAccountNow(creator).get(Switch.OWNERSHIP);
    }

    /** The account's own default; empty if the configuration applies. */
    public Optional<ObjectOwnership> ownershipOf(AccountId account) throws RequestException {
        ByteBuffer stored = ownerships.find(account);
        // A later version may know more of them.
        return stored == null
                ? Optional.empty()
                : OwnershipControls.ownership(
                        StandardCharsets.UTF_8.decode(stored.duplicate()).toString());
    }

    /** @param ownership null to let the configuration hold */
    public void setOwnership(AccountId account, @Nullable ObjectOwnership ownership) throws RequestException {
        ownerships.set(account, ownership == null ? null : StandardCharsets.UTF_8.encode(ownership.text()));
    }
}
