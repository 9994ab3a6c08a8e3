package io.coffer.metaserver.state.cluster;

import io.coffer.proto.metadata.RowMessages;

/**
 * The last report of a disk.
 *
 * @param sequence the highest sequence of a durable commit that it has reported
 * @param reportedMillis the time of the report, by the group's clock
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
