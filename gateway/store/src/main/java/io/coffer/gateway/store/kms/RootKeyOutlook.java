package io.coffer.gateway.store.kms;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How an encryption key is, and how long that will last.
 *
 * @param usable whether it wraps and unwraps now
 * @param complaint a problem that needs an operator; empty for none
 * @param left how much longer whoever keeps it lets this process use it; null for ever, or where nobody knows
 */
public record RootKeyOutlook(
        boolean usable, String complaint, @Nullable Duration left) {
    static final RootKeyOutlook SOUND = new RootKeyOutlook(true, "", null);
}
