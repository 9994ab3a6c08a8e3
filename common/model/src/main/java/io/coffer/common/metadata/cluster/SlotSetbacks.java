package io.coffer.common.metadata.cluster;

/** How often a slot of a volume may have lost chunks: one of its disks has started, or it was put behind from the start. */
public record SlotSetbacks(int index, long setbacks) {}
