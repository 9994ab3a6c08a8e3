package io.coffer.common.backup.log;

/**
 * The positions that the groups had at one moment.
 *
 * @param millis it has every change that was acknowledged before this time
 * @param version the cluster version
 */
public record LogCut(long millis, int version, LogPositions positions) {}
