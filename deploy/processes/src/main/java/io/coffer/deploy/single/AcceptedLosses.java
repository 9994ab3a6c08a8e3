package io.coffer.deploy.single;

/**
 * The losses that an operator accepts for one start, which would otherwise be refused.
 *
 * @param olderMetadata the metadata are older than the objects, or too few directories are present to rule that out
 * @param lostKey neither a file nor two shares give a cluster key that opens the secrets in the metadata
 */
public record AcceptedLosses(boolean olderMetadata, boolean lostKey) {
    public static final AcceptedLosses NONE = new AcceptedLosses(false, false);
}
