package io.coffer.common.metadata.bucket;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import org.jspecify.annotations.Nullable;

/** Commands that change the protection policies which buckets can have. They need version 3 of the cluster. */
public sealed interface ProtectionCommand extends SystemGroupCommand<Reply.Done> {
    /** Puts a policy into the cluster map. The same definition again changes nothing; another one is refused with POLICY_EXISTS. */
    record CreatePolicy(ProtectionPolicy policy) implements ProtectionCommand {}

    /**
     * Takes a policy out of the cluster map. NO_SUCH_POLICY; POLICY_IN_USE, whose detail names the user of the policy.
     */
    record DeletePolicy(String name) implements ProtectionCommand {}

    /**
     * Sets the policy of buckets that are made from now on without naming one. NO_SUCH_POLICY, NO_SUCH_ACCOUNT.
     *
     * @param account null for the default of the cluster
     * @param name empty to have no default
     * @param ifName the default to replace, or empty if there must be none; any other is refused with STALE_EPOCH. Null for any. It needs version 9
     */
    record SetDefaultPolicy(
            @Nullable AccountId account,
            String name,
            @Nullable String ifName) implements ProtectionCommand {
        public SetDefaultPolicy(@Nullable AccountId account, String name) {
            this(account, name, null);
        }
    }
}
