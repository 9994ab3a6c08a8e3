package io.coffer.common.metadata.recovery;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import java.util.List;

/**
 * Gives keys the state of a past moment without copying their bytes. Each difference is checked again, so the command is idempotent.
 * PRECONDITION_FAILED unless the partition's window names the rollback; OUTSIDE_WINDOW.
 *
 * @param owner the owner of new delete markers
 * @param uncharged whether it may exceed quotas and use the room for recovery, because a thief may have filled both
 * @param keepsDates see {@link RollbackOrder#keepsDates}
 */
public record RollBackKeys(
        PartitionRef partition,
        long rollback,
        long momentMicros,
        AccountId owner,
        boolean uncharged,
        List<KeyDifference> differences,
        boolean keepsDates)
        implements BucketGroupCommand<RolledBackReply> {
    public static final int MAX_DIFFERENCES = 100;

    public RollBackKeys {
        differences = List.copyOf(differences);
    }
}
