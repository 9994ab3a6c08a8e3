package io.coffer.metaserver.background;

/** A safeguard that a simulation can do without, to show that it notices. */
enum Flaw {
    NONE,
    /** Disks ignore fences. */
    NO_FENCES,
    /** The metadata forget which members have missed a write. */
    NO_MARKS,
    /** Disks answer a commit before it is durable. */
    EARLY_ANSWERS
}
