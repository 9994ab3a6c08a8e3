package io.coffer.common.metadata.bucket;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.proto.metadata.CommandMessages;
import org.jspecify.annotations.Nullable;

/** Commands that change the protection policies which buckets can have. They need version 3 of the cluster. */
public sealed interface ProtectionCommand extends SystemGroupCommand<Reply.Done> {
    /** Puts a policy into the cluster map. The same definition again changes nothing; another one is refused with POLICY_EXISTS. */
    record CreatePolicy(ProtectionPolicy policy) implements ProtectionCommand {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getCreatePolicyBuilder().setPolicy(policy.toMessage());
        }

        public static CreatePolicy fromMessage(CommandMessages.CreatePolicy m) {
            return new CreatePolicy(ProtectionPolicy.fromMessage(m.getPolicy()));
        }
    }

    /** Takes a policy out of the cluster map. NO_SUCH_POLICY; POLICY_IN_USE, whose detail says who names it. */
    record DeletePolicy(String name) implements ProtectionCommand {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getDeletePolicyBuilder().setName(name);
        }

        public static DeletePolicy fromMessage(CommandMessages.DeletePolicy m) {
            return new DeletePolicy(m.getName());
        }
    }

    /**
     * Sets the policy of buckets that are made from now on without naming one. NO_SUCH_POLICY, NO_SUCH_ACCOUNT.
     *
     * @param account null for the default of the cluster
     * @param name empty to have no default
     */
    record SetDefaultPolicy(@Nullable AccountId account, String name) implements ProtectionCommand {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.SetDefaultPolicy.Builder m =
                    envelope.getSetDefaultPolicyBuilder().setName(name);
            if (account != null) {
                m.setAccount(IdCodec.encode(account));
            }
        }

        public static SetDefaultPolicy fromMessage(CommandMessages.SetDefaultPolicy m) {
            return new SetDefaultPolicy(m.hasAccount() ? IdCodec.account(m.getAccount()) : null, m.getName());
        }
    }
}
