package io.coffer.metaserver.state.cluster;

import io.coffer.proto.metadata.RowMessages;

/**
 * What a disk last said of itself.
 *
 * @param sequence of its last durable commit, the highest it ever named
 * @param reportedMillis when, by the group's clock
 */
public record DiskReport(long sequence, long reportedMillis) {
    RowMessages.DiskReportRow toRow() {
        return RowMessages.DiskReportRow.newBuilder()
                .setSequence(sequence)
                .setReportedMillis(reportedMillis)
                .build();
    }

    static DiskReport fromRow(RowMessages.DiskReportRow row) {
        return new DiskReport(row.getSequence(), row.getReportedMillis());
    }
}
