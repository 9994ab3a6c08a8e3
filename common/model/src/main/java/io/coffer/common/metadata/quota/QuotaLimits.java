package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.proto.metadata.QuotaMessages;

/**
 * The limits of a quota, each of which may be {@link #UNLIMITED}.
 *
 * @param stored its entries may also be {@link #AUTOMATIC}, {@link #AUTOMATIC_WITH_FLOOR} or {@link #UNSTATED}
 * @param softPercent the share of any limit from which the quota warns; 0 for no warning
 * @param setBy the lowest authority that may change them
 */
public record QuotaLimits(Quantity stored, long buckets, int softPercent, Authority setBy) {
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** A limit on entries that follows from the other limits. */
    public static final long AUTOMATIC = -1;

    /** The form in which cluster version 8 stores {@link #AUTOMATIC}. A small limit on bytes then still leaves room for many small objects. */
    public static final long AUTOMATIC_WITH_FLOOR = -2;

    /** In a command, it keeps a quota's limit on entries, and gives a new quota the automatic one. A stored quota then has no such limit. */
    public static final long UNSTATED = 0;

    private static final Quantity UNLIMITED_QUANTITY = new Quantity(UNLIMITED, UNLIMITED);

    // The terms of the automatic limit. All replicas must agree on them, so a change needs a new cluster version.
    private static final long BASE_ENTRIES = 1000;
    private static final long ENTRIES_PER_OBJECT = 2;
    private static final long BYTES_PER_ENTRY = 1024;
    public static final long FLOOR_ENTRIES = 1_000_000;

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
        return stored.bytes() == UNLIMITED
                && stored.objects() == UNLIMITED
                && entries() == UNLIMITED
                && buckets == UNLIMITED;
    }

    /** The limits on bytes, objects and entries, each as a number or {@link #UNLIMITED}. */
    public Quantity inForce() {
        return stored.withEntries(entries());
    }

    public QuotaLimits withEntries(long entries) {
        return new QuotaLimits(stored.withEntries(entries), buckets, softPercent, setBy);
    }

    public boolean hasAutomaticEntries() {
        return stored.entries() == AUTOMATIC || stored.entries() == AUTOMATIC_WITH_FLOOR;
    }

    private long entries() {
        if (!hasAutomaticEntries()) {
            return stored.entries() == UNSTATED ? UNLIMITED : stored.entries();
        }
        if (stored.objects() < (UNLIMITED - BASE_ENTRIES) / ENTRIES_PER_OBJECT) {
            return BASE_ENTRIES + ENTRIES_PER_OBJECT * stored.objects();
        }
        long entries = stored.bytes() == UNLIMITED ? UNLIMITED : BASE_ENTRIES + stored.bytes() / BYTES_PER_ENTRY;
        return stored.entries() == AUTOMATIC_WITH_FLOOR ? Math.max(FLOOR_ENTRIES, entries) : entries;
    }
}
