package io.coffer.metaserver.state.cluster;

/**
 * The last report of a disk.
 *
 * @param sequence the highest sequence of a durable commit that it has reported
 * @param reportedMillis the time of the report, by the group's clock
 */
public record DiskReport(long sequence, long reportedMillis) {}
