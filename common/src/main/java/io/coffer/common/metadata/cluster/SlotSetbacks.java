package io.coffer.common.metadata.cluster;

import io.coffer.proto.metadata.CommandMessages;

/** How often a slot of a volume may have lost chunks: one of its disks has started, or it was put behind from the start. */
public record SlotSetbacks(int index, long count) {
    public CommandMessages.MemberCaughtUp.Source toMessage() {
        return CommandMessages.MemberCaughtUp.Source.newBuilder()
                .setIndex(index)
                .setSetbacks(count)
                .build();
    }

    public static SlotSetbacks fromMessage(CommandMessages.MemberCaughtUp.Source m) {
        return new SlotSetbacks(m.getIndex(), m.getSetbacks());
    }
}
