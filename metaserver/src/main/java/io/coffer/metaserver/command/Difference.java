package io.coffer.metaserver.command;

/** A range of log entries of which at least one changed different rows on this member than on its leader. */
public record Difference(long first, long last) {}
