package io.coffer.gateway.feature.event.sender;

import java.util.List;

/**
 * A target as it is stored. See {@code docs/internals/formats/change-log.md}.
 *
 * @param url without its secret parts
 * @param accounts the ids of the accounts that may use a target of the cluster, or {@link #EVERYONE}
 * @param sealed its {@link TargetSecrets} as JSON, sealed with the cluster key, in Base64
 */
public record EventTarget(
        TargetId id, TargetKind kind, String url, Format format, List<String> accounts, String sealed) {
    public static final String EVERYONE = "*";

    /** The form of its messages. */
    public enum Format {
        AMAZON,
        MINIO
    }

    public EventTarget {
        accounts = List.copyOf(accounts);
    }

    /** Whether the buckets of an account may send their events to it. */
    public boolean isOpenTo(String account) {
        return id.account().equals(account) || accounts.contains(account) || accounts.contains(EVERYONE);
    }
}
