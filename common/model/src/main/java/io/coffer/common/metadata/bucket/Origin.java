package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;

/**
 * The request that has caused a change, for the change log.
 *
 * @param operation its name in S3
 * @param principal the id of its sender
 * @param address the sender's IP address
 * @param request its id
 * @param hostId its {@code x-amz-id-2}; empty before version 7 of the cluster, like the agent
 * @param agent its {@code User-Agent}
 */
public record Origin(String operation, String principal, String address, String request, String hostId, String agent) {
    public static final Origin UNKNOWN = new Origin("", "", "", "", "", "");

    /** The part that version 6 of the cluster can store. */
    public Origin brief() {
        return new Origin(operation, principal, address, request, "", "");
    }

    public ValueMessages.Origin toMessage() {
        return ValueMessages.Origin.newBuilder()
                .setOperation(operation)
                .setPrincipal(principal)
                .setAddress(address)
                .setRequest(request)
                .setHostId(hostId)
                .setAgent(agent)
                .build();
    }

    public static Origin fromMessage(ValueMessages.Origin m) {
        return new Origin(
                m.getOperation(), m.getPrincipal(), m.getAddress(), m.getRequest(), m.getHostId(), m.getAgent());
    }
}
