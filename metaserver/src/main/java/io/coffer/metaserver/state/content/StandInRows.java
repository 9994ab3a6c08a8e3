package io.coffer.metaserver.state.content;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.RowMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;

/**
 * The tables and row keys of stand-ins. They share their column family with {@link ReclaimRows}, because a new family would keep the previous release
 * from opening the store during an upgrade. See {@code docs/internals/formats/metadata-rows.md}.
 */
public final class StandInRows {
    /** The stand-ins that wait to be coded, each as a slice of the whole extent. */
    public static final Table<ExtentSlice> WAITING = Table.ofMessages(
            Family.RECLAIM, ValueMessages.ExtentSlice.parser(), ExtentSlice::toMessage, ExtentSlice::fromMessage);

    public static final Table<Forward> FORWARDS =
            Table.ofMessages(Family.RECLAIM, RowMessages.ForwardRow.parser(), Forward::toRow, Forward::fromRow);

    public static final Table<StandInTotals> TOTALS = Table.ofMessages(
            Family.META, RowMessages.StandInTotalsRow.parser(), StandInTotals::toRow, StandInTotals::fromRow);

    public static final byte[] TOTALS_ROW = Keys.utf8("stand_ins");

    private static final byte WAITING_PART = 3;
    private static final byte FORWARDS_PART = 4;

    private StandInRows() {}

    public static byte[] waiting(ExtentId standIn) {
        return row(WAITING_PART, standIn);
    }

    /** A key behind every row of {@link #WAITING}. */
    static byte[] waitingEnd() {
        return new byte[] {WAITING_PART + 1};
    }

    public static byte[] forward(ExtentId standIn) {
        return row(FORWARDS_PART, standIn);
    }

    private static byte[] row(byte part, ExtentId standIn) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES)
                .put(part)
                .putLong(standIn.high())
                .putLong(standIn.low())
                .array();
    }
}
