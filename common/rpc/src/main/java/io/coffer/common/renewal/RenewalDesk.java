package io.coffer.common.renewal;

import io.coffer.proto.rpc.RenewalMessages.PreparedRenewal;
import java.io.IOException;
import java.util.List;

/** Takes an operator's request for a renewal. Thread-safe; blocks. */
@FunctionalInterface
public interface RenewalDesk {
    /** The desk of a process that cannot renew anything. */
    RenewalDesk NONE = _ -> {
        throw new IOException("this process cannot renew secrets");
    };

    /**
     * The new secrets that the operator must save before they take effect.
     *
     * @param recoveryKey its text; empty if the store has no backup on its data disks
     */
    record Prepared(Renewal renewal, String rootAccessKey, String rootSecretKey, String recoveryKey) {
        public PreparedRenewal toMessage() {
            return PreparedRenewal.newBuilder()
                    .setRenewal(renewal.toMessage())
                    .setRootAccessKey(rootAccessKey)
                    .setRootSecretKey(rootSecretKey)
                    .setRecoveryKey(recoveryKey)
                    .build();
        }

        public static Prepared fromMessage(PreparedRenewal message) {
            return new Prepared(
                    Renewal.fromMessage(message.getRenewal()),
                    message.getRootAccessKey(),
                    message.getRootSecretKey(),
                    message.getRecoveryKey());
        }

        @Override
        public String toString() {
            return "Prepared[" + renewal.id() + "]";
        }
    }

    /**
     * Makes new secrets, and stores a renewal at the step {@link RenewalStep#PREPARED} in place of any other. It runs once the caller has
     * {@linkplain Renewal#advanced advanced} the stored value.
     *
     * @param trusted the first metaserver among them that answers drives the renewal. A single node ignores the list
     * @throws IOException with a sentence for the operator
     */
    Prepared prepare(List<Renewal.Member> trusted) throws IOException;
}
