package io.coffer.common.metadata.recovery;

import io.coffer.common.metadata.bucket.Bucket;

/**
 * The task of a rollback.
 *
 * @param oneKey whether the prefix is a whole key, and no longer key is meant
 * @param into the id of the new bucket that receives the objects; 0 for a rollback in place
 * @param author the identity whose permissions it needs, as in {@code docs/internals/formats/authors.md}; empty for a full operator
 * @param disablesLifecycle whether it first disables the lifecycle rules that would delete its keys
 * @param undeletes whether each partition goes back only to its own closing, because it has accepted writes until then
 * @param keepsDates whether restored objects keep their dates. It needs version 8 of the cluster, as does the next
 * @param blocksPublicAccess whether the bucket gets a full public-access block as the rollback starts
 */
public record RollbackOrder(
        long momentMicros,
        String prefix,
        boolean oneKey,
        long into,
        String intoName,
        String author,
        boolean disablesLifecycle,
        boolean undeletes,
        boolean keepsDates,
        boolean blocksPublicAccess) {
    public boolean isInPlace() {
        return intoName.isEmpty();
    }

    public boolean isOfOperator() {
        return author.isEmpty();
    }

    public RollbackOrder into(Bucket target) {
        return new RollbackOrder(
                momentMicros,
                prefix,
                oneKey,
                target.id().value(),
                target.qualifiedName(),
                author,
                disablesLifecycle,
                undeletes,
                keepsDates,
                blocksPublicAccess);
    }
}
