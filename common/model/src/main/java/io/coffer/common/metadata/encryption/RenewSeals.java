package io.coffer.common.metadata.encryption;

import io.coffer.common.metadata.BucketGroupCommand;
import java.util.List;
import java.util.UUID;

/**
 * Lets no seal in any more that a version of the key before {@code below} has wrapped, now and ever, and replaces such seals. A row that
 * is gone or has another seal stays as it is. Idempotent. INVALID_ARGUMENT, SEAL_TOO_OLD.
 *
 * @param renewals at most {@link #MAX_RENEWALS} seals; none to ask what has moved
 */
public record RenewSeals(UUID key, int below, List<SealRenewal> renewals) implements BucketGroupCommand<SealsReply> {
    /** Seals in one command: a few milliseconds of apply, and half of the longest command. */
    public static final int MAX_RENEWALS = 1000;

    public RenewSeals {
        renewals = List.copyOf(renewals);
    }
}
