package io.coffer.metaserver.command;

import io.coffer.proto.metadata.CommandMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Makes and encodes the batches of a Raft log. */
public final class TestBatches {
    private TestBatches() {}

    /** A batch of a leader that doesn't tell how its state is. */
    public static CommandBatch of(long stampMicros, long elapsedMicros, List<CommandBatch.Envelope> envelopes) {
        return new CommandBatch(stampMicros, elapsedMicros, Failures.UNKNOWN, ChangesHash.NONE, envelopes);
    }

    public static ByteBuffer encode(CommandBatch batch) {
        List<CommandMessages.Envelope> envelopes =
                new ArrayList<>(batch.envelopes().size());
        for (CommandBatch.Envelope envelope : batch.envelopes()) {
            envelopes.add(CommandBatchCodec.message(envelope));
        }
        return CommandBatchCodec.encode(
                batch.stampMicros(), batch.elapsedMicros(), batch.failures(), batch.changes(), envelopes);
    }
}
