package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.proto.metadata.QuotaMessages;

/**
 * The limits of a quota, each of which may be {@link #UNLIMITED}.
 *
 * @param softPercent the share of any limit from which the quota warns; 0 for no warning
 * @param setBy the lowest authority that may change them
 */
public record QuotaLimits(Quantity stored, long buckets, int softPercent, Authority setBy) {
    public static final long UNLIMITED = Long.MAX_VALUE;

    private static final Quantity UNLIMITED_QUANTITY = new Quantity(UNLIMITED, UNLIMITED);

    /** The parties that set quotas and rate limits, from the lowest to the highest. */
    public enum Authority {
        ACCOUNT,
        TENANT,
        OPERATOR;

        /** QUOTA_PROTECTED unless the changer may change a limit that this authority has set. */
        public void requireChangeableBy(Authority changer, String limit) throws RefusedException {
            if (compareTo(changer) > 0) {
                String by = this == OPERATOR ? "an operator" : "the tenant's administrator";
                throw new RefusedException(
                        Refusal.QUOTA_PROTECTED, by + " has set this " + limit + ", and you cannot change it");
            }
        }

        public QuotaMessages.QuotaAuthority toMessage() {
            return switch (this) {
                case ACCOUNT -> QuotaMessages.QuotaAuthority.BY_ACCOUNT;
                case TENANT -> QuotaMessages.QuotaAuthority.BY_TENANT;
                case OPERATOR -> QuotaMessages.QuotaAuthority.BY_OPERATOR;
            };
        }

        public static Authority fromMessage(QuotaMessages.QuotaAuthority m) {
            return switch (m) {
                case BY_ACCOUNT -> ACCOUNT;
                case BY_TENANT -> TENANT;
                case BY_OPERATOR -> OPERATOR;
                case UNRECOGNIZED -> throw new IllegalArgumentException("an unknown authority");
            };
        }
    }

    /** Setting these limits removes a quota. */
    public static QuotaLimits none(Authority setBy) {
        return new QuotaLimits(UNLIMITED_QUANTITY, UNLIMITED, 0, setBy);
    }

    public boolean isUnlimited() {
        return stored.equals(UNLIMITED_QUANTITY) && buckets == UNLIMITED;
    }

    public QuotaMessages.QuotaLimits toMessage() {
        return QuotaMessages.QuotaLimits.newBuilder()
                .setStored(stored.toMessage())
                .setBuckets(buckets)
                .setSoftPercent(softPercent)
                .setSetBy(setBy.toMessage())
                .build();
    }

    public static QuotaLimits fromMessage(QuotaMessages.QuotaLimits m) {
        return new QuotaLimits(
                Quantity.fromMessage(m.getStored()),
                m.getBuckets(),
                m.getSoftPercent(),
                Authority.fromMessage(m.getSetBy()));
    }
}
