package io.coffer.common.metadata.usage;

/**
 * Selects subjects. An empty name selects all, and a name also selects its deleted holders.
 *
 * @param within the part of the cluster that the caller may see
 * @param account a name or an id
 */
public record UsageFilter(UsageSubject within, String tenant, String account, String bucket) {
    public static final UsageFilter ALL = new UsageFilter(UsageSubject.CLUSTER, "", "", "");

    /** The least depth of the subjects that it can select. */
    public int depth() {
        if (!bucket.isEmpty()) {
            return UsageSubject.BUCKET;
        }
        if (!account.isEmpty()) {
            return UsageSubject.ACCOUNT;
        }
        return Math.max(within.depth(), tenant.isEmpty() ? 0 : UsageSubject.TENANT);
    }

    public boolean matchesNames(UsageSubject subject) {
        return matches(tenant, subject.at(UsageSubject.TENANT))
                && matches(bucket, subject.at(UsageSubject.BUCKET))
                && (matches(account, subject.at(UsageSubject.ACCOUNT)) || account.equals(subject.accountId()));
    }

    private static boolean matches(String wanted, UsageName found) {
        return wanted.isEmpty() || wanted.equals(found.name());
    }
}
