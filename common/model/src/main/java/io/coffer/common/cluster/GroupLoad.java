package io.coffer.common.cluster;

import io.coffer.proto.metadata.ValueMessages;

/**
 * The approximate size and traffic of a metadata group.
 *
 * @param bytes the size of the rows on one member
 * @param requestsPerSecond commands and queries, averaged over about a day
 */
public record GroupLoad(long bytes, long requestsPerSecond) {
    public static final GroupLoad NONE = new GroupLoad(0, 0);

    public ValueMessages.GroupLoad toMessage() {
        return ValueMessages.GroupLoad.newBuilder()
                .setBytes(bytes)
                .setRequestsPerSecond(requestsPerSecond)
                .build();
    }

    public static GroupLoad fromMessage(ValueMessages.GroupLoad m) {
        return new GroupLoad(m.getBytes(), m.getRequestsPerSecond());
    }
}
