package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.OriginMessages;

/**
 * The request that has caused a change, for the change log.
 *
 * @param operation its name in S3
 * @param principal the id of its sender
 * @param address the sender's IP address
 * @param request its id
 */
public record Origin(String operation, String principal, String address, String request) {
    public static final Origin UNKNOWN = new Origin("", "", "", "");

    public OriginMessages.Origin toMessage() {
        return OriginMessages.Origin.newBuilder()
                .setOperation(operation)
                .setPrincipal(principal)
                .setAddress(address)
                .setRequest(request)
                .build();
    }

    public static Origin fromMessage(OriginMessages.Origin m) {
        return new Origin(m.getOperation(), m.getPrincipal(), m.getAddress(), m.getRequest());
    }
}
