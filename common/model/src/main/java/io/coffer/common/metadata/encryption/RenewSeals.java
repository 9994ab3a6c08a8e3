package io.coffer.common.metadata.encryption;

import io.coffer.common.metadata.BucketGroupCommand;
import java.util.List;
import java.util.UUID;

/**
 * Replaces seals that a version of the key before {@code below} has wrapped, and makes the group refuse new seals of
 * those versions permanently. A row that is gone or has another seal stays as it is. Idempotent. INVALID_ARGUMENT,
 * SEAL_TOO_OLD.
 *
 * @param renewals at most {@link #MAX_RENEWALS} seals; empty to read only {@link SealsReply#moved}
 */
public record RenewSeals(UUID key, int below, List<SealRenewal> renewals) implements BucketGroupCommand<SealsReply> {
    /** The most seals in one command. They take a few milliseconds to apply, and fill half of the longest command. */
    public static final int MAX_RENEWALS = 1000;

    public RenewSeals {
        renewals = List.copyOf(renewals);
    }
}
