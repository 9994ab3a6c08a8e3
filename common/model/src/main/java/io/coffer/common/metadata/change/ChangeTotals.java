package io.coffer.common.metadata.change;

import io.coffer.proto.metadata.ChangeMessages;

/**
 * The sums over the change logs of one group.
 *
 * @param subscribedLogs the logs that have a consumer
 * @param maxBytes the size above which the longest log loses its oldest entries
 * @param longest the id of the bucket with the longest log, or 0. After that log has shrunk, a longer one takes its place at its next change
 * @param setAside the changes that consumers have set aside
 */
public record ChangeTotals(
        long subscribedLogs, long bytes, long maxBytes, long longest, long longestBytes, long setAside) {
    public static final ChangeTotals EMPTY = new ChangeTotals(0, 0, 1L << 30, 0, 0, 0);

    public ChangeTotals withMaxBytes(long limit) {
        return new ChangeTotals(subscribedLogs, bytes, limit, longest, longestBytes, setAside);
    }

    public ChangeMessages.ChangeTotals toMessage() {
        return ChangeMessages.ChangeTotals.newBuilder()
                .setSubscribedLogs(subscribedLogs)
                .setBytes(bytes)
                .setMaxBytes(maxBytes)
                .setLongest(longest)
                .setLongestBytes(longestBytes)
                .setSetAside(setAside)
                .build();
    }

    public static ChangeTotals fromMessage(ChangeMessages.ChangeTotals m) {
        return new ChangeTotals(
                m.getSubscribedLogs(),
                m.getBytes(),
                m.getMaxBytes(),
                m.getLongest(),
                m.getLongestBytes(),
                m.getSetAside());
    }
}
