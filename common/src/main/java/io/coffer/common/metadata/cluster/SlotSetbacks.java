package io.coffer.common.metadata.cluster;

import io.coffer.proto.metadata.ClusterMessages;

/** How often a slot of a volume may have lost chunks: one of its disks has started, or it was put behind from the start. */
public record SlotSetbacks(int index, long count) {
    public ClusterMessages.MemberCaughtUp.Source toMessage() {
        return ClusterMessages.MemberCaughtUp.Source.newBuilder()
                .setIndex(index)
                .setSetbacks(count)
                .build();
    }

    public static SlotSetbacks fromMessage(ClusterMessages.MemberCaughtUp.Source m) {
        return new SlotSetbacks(m.getIndex(), m.getSetbacks());
    }
}
