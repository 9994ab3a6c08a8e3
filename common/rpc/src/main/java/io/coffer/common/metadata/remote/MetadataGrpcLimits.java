package io.coffer.common.metadata.remote;

/** The limits that both ends of a metadata connection observe. */
public final class MetadataGrpcLimits {
    /** The largest request: a completion of 10,000 parts, with room to spare. */
    public static final int REQUEST_BYTES = 4 << 20;

    /** The largest answer: a cluster map of some 200,000 volumes; larger ones are watched, not asked for. */
    public static final int ANSWER_BYTES = 64 << 20;

    /** The overhead of a message around a request or response. */
    public static final int ENVELOPE_BYTES = 64 << 10;

    /** The flow-control window. It is fixed, because gRPC otherwise sizes it by pings, which cost as much as small calls. */
    public static final int WINDOW_BYTES = 4 << 20;

    private MetadataGrpcLimits() {}
}
