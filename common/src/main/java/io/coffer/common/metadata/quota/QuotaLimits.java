package io.coffer.common.metadata.quota;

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

    /** The parties that set quotas, from the lowest to the highest. */
    public enum Authority {
        ACCOUNT,
        TENANT,
        OPERATOR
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
                .setSetBy(
                        switch (setBy) {
                            case ACCOUNT -> QuotaMessages.QuotaAuthority.BY_ACCOUNT;
                            case TENANT -> QuotaMessages.QuotaAuthority.BY_TENANT;
                            case OPERATOR -> QuotaMessages.QuotaAuthority.BY_OPERATOR;
                        })
                .build();
    }

    public static QuotaLimits fromMessage(QuotaMessages.QuotaLimits m) {
        return new QuotaLimits(
                Quantity.fromMessage(m.getStored()),
                m.getBuckets(),
                m.getSoftPercent(),
                switch (m.getSetBy()) {
                    case BY_ACCOUNT -> Authority.ACCOUNT;
                    case BY_TENANT -> Authority.TENANT;
                    case BY_OPERATOR -> Authority.OPERATOR;
                    case UNRECOGNIZED -> throw new IllegalArgumentException("an unknown authority");
                });
    }
}
