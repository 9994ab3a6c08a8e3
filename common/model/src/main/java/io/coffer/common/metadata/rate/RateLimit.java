package io.coffer.common.metadata.rate;

import io.coffer.common.metadata.identity.Subjects;

/**
 * A holder's rate limits, with its present name and place.
 *
 * @param holder a tenant, account, user or bucket, as {@link Subjects} names it
 * @param name the holder's name; a user's is {@code account/user}
 * @param account the holder's account, as {@link Subjects} names it; empty for a tenant
 * @param tenant the name of the holder's tenant; empty for none
 */
public record RateLimit(String holder, String name, String account, String tenant, Rates rates) {
    /** The word {@code tenant}, {@code account}, {@code user} or {@code bucket}. */
    public String kind() {
        return switch (holder.charAt(0)) {
            case Subjects.TENANT -> "tenant";
            case Subjects.ACCOUNT -> "account";
            case Subjects.ENTITY -> "user";
            default -> "bucket";
        };
    }
}
