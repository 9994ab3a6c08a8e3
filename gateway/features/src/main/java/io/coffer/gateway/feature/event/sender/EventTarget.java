package io.coffer.gateway.feature.event.sender;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.gateway.core.header.Revisions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A target as it is stored. See {@code docs/internals/formats/change-log.md}.
 *
 * @param url without its secret parts
 * @param accounts the ids of the accounts that may use a target of the cluster, or {@link #EVERYONE}
 * @param sealed its {@link TargetSecrets} as JSON, sealed with the cluster key, in Base64
 * @param setsAside whether an event that it always refuses is set aside
 * @param warning the {@link EventSender#warning} of the last connection
 * @param timeoutMillis the time that a webhook has for an answer; 0 for {@link #DEFAULT_TIMEOUT}
 * @param certificateExpiresMillis the end of its client certificate; 0 if it has none
 */
public record EventTarget(
        TargetId id,
        TargetKind kind,
        String url,
        Format format,
        List<String> accounts,
        String sealed,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean setsAside,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String warning,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long timeoutMillis,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long certificateExpiresMillis) {
    public static final String EVERYONE = "*";

    /** Standard Webhooks recommends 15 to 30 seconds. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** A delivery keeps its place in the gateway's queues for this long. */
    public static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(2);

    /** The form of its messages. */
    public enum Format {
        AMAZON,
        MINIO
    }

    public EventTarget {
        accounts = List.copyOf(accounts);
        warning = Objects.requireNonNullElse(warning, "");
    }

    EventTarget withWarning(String text) {
        return new EventTarget(
                id, kind, url, format, accounts, sealed, setsAside, text, timeoutMillis, certificateExpiresMillis);
    }

    /** The sealed secrets differ each time that the target is set, and tell nothing. */
    public String revision() {
        return Revisions.of(sealed);
    }

    public Duration timeout() {
        return timeoutMillis == 0 ? DEFAULT_TIMEOUT : Duration.ofMillis(timeoutMillis);
    }

    /** Whether the buckets of an account may send their events to it. */
    public boolean isOpenTo(String account) {
        return id.account().equals(account) || accounts.contains(account) || accounts.contains(EVERYONE);
    }

    EventTarget withSealed(String now) {
        return new EventTarget(
                id, kind, url, format, accounts, now, setsAside, warning, timeoutMillis, certificateExpiresMillis);
    }
}
