package io.coffer.gateway.feature.inspect;

import org.jspecify.annotations.Nullable;

/**
 * An S3 request that has been answered. Unknown texts are empty.
 *
 * @param time the time at which the request ended
 * @param why the reason for a refusal, as in the audit log
 * @param complete whether the whole response was sent
 * @param claimed the access key that the sender has named without proving it
 * @param timeSpent null if its gateway has an earlier release
 */
public record RecentRequest(
        String time,
        String node,
        String request,
        String operation,
        String method,
        String target,
        String account,
        String principal,
        String key,
        String from,
        int status,
        String code,
        String why,
        long receivedBytes,
        long sentBytes,
        double millis,
        boolean complete,
        String claimed,
        @Nullable TimeSpent timeSpent) {}
