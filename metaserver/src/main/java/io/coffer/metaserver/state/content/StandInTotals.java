package io.coffer.metaserver.state.content;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.ExtentId;
import io.coffer.proto.metadata.RowMessages;

/**
 * The totals of the stand-ins that wait in a group. The row exists only while some do.
 *
 * @param first the lowest of their ids
 */
public record StandInTotals(long waiting, long bytes, ExtentId first) {
    public StandInTotals {
        if (waiting < 1 || bytes < waiting) {
            throw new IllegalArgumentException(waiting + " stand-ins of " + bytes + " bytes");
        }
    }

    RowMessages.StandInTotalsRow toRow() {
        return RowMessages.StandInTotalsRow.newBuilder()
                .setWaiting(waiting)
                .setBytes(bytes)
                .setFirst(IdCodec.encode(first))
                .build();
    }

    static StandInTotals fromRow(RowMessages.StandInTotalsRow row) {
        return new StandInTotals(row.getWaiting(), row.getBytes(), IdCodec.extent(row.getFirst()));
    }
}
