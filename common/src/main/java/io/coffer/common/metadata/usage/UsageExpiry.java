package io.coffer.common.metadata.usage;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.UsageMessages;
import java.nio.ByteBuffer;

/**
 * The progress of the monthly pass that deletes old records.
 *
 * @param horizon the first hour that is kept
 * @param next the key at which the pass continues; empty if it is complete
 */
public record UsageExpiry(int horizon, ByteBuffer next) implements Reply {
    public UsageMessages.UsageExpiry toMessage() {
        return UsageMessages.UsageExpiry.newBuilder()
                .setHorizon(horizon)
                .setNext(Messages.wrap(next))
                .build();
    }

    public static UsageExpiry fromMessage(UsageMessages.UsageExpiry m) {
        return new UsageExpiry(m.getHorizon(), m.getNext().asReadOnlyByteBuffer());
    }
}
