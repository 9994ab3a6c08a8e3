package io.coffer.metaserver.state.content;

import io.coffer.proto.metadata.RowMessages;

/**
 * A key of the key store of whose earlier versions no seal comes in any more.
 *
 * @param below the first version whose seals may
 * @param moved runs with an earlier one that commands have put into another row since
 * @param exposedBelow runs with earlier versions are encrypted again; at most {@code below}
 */
public record StoredFence(int below, long moved, int exposedBelow) {
    public static final StoredFence NONE = new StoredFence(0, 0, 0);

    RowMessages.SealFenceRow toRow() {
        return RowMessages.SealFenceRow.newBuilder()
                .setBelow(below)
                .setMoved(moved)
                .setExposedBelow(exposedBelow)
                .build();
    }

    static StoredFence fromRow(RowMessages.SealFenceRow row) {
        return new StoredFence(row.getBelow(), row.getMoved(), row.getExposedBelow());
    }
}
