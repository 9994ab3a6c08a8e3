package io.coffer.common.io;

/**
 * The hardware under a disk's directory. Each text is comparable only within one process, and is empty if it is unknown.
 *
 * @param drive equal for the partitions and namespaces of one drive, which placement keeps apart. It is empty for directories that share a file system
 *     if no other drive is known, so that a trial can use them as separate disks
 * @param device equal for all directories that fail together, because they are on one drive or one file system. Reports of tolerance count by it
 */
public record Backing(String drive, String device) {
    public static final Backing UNKNOWN = new Backing("", "");
}
