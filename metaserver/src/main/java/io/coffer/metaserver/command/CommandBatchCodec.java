package io.coffer.metaserver.command;

import com.google.protobuf.CodedOutputStream;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.proto.metadata.CommandMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes batches; see {@code docs/internals/formats/raft-log-entry.md}. */
public final class CommandBatchCodec {
    private CommandBatchCodec() {}

    /** The message of one command; its serialized size is what it adds to a batch, but for a few bytes of framing. */
    public static CommandMessages.Envelope message(CommandBatch.Envelope envelope) {
        return CommandMessages.Envelope.newBuilder()
                .setRequest(IdCodec.encode(envelope.request()))
                .setCommand(MetadataCodec.encode(envelope.command()))
                .build();
    }

    /** A batch of messages that {@link #message} made. Inline bytes are copied once, here. */
    public static ByteBuffer encode(
            long stampMicros,
            long elapsedMicros,
            Failures failures,
            ChangesHash changes,
            List<CommandMessages.Envelope> envelopes) {
        CommandMessages.CommandBatch.Builder message = CommandMessages.CommandBatch.newBuilder()
                .setStampMicros(stampMicros)
                .setElapsedMicros(elapsedMicros)
                .setFailures(failures.mark())
                .setFailuresAsOf(failures.asOf() + 1)
                .addAllEnvelopes(envelopes);
        if (!changes.equals(ChangesHash.NONE)) {
            message.setChanges(CommandMessages.ChangesHash.newBuilder()
                    .setCounting(changes.counting())
                    .setFirst(changes.first())
                    .setLast(changes.last())
                    .setHash(changes.hash()));
        }
        return bytes(message.build());
    }

    private static ByteBuffer bytes(CommandMessages.CommandBatch message) {
        byte[] bytes = new byte[message.getSerializedSize()];
        try {
            CodedOutputStream output = CodedOutputStream.newInstance(bytes);
            message.writeTo(output);
            output.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException("an array can't fail", e);
        }
        return ByteBuffer.wrap(bytes);
    }

    /**
     * The batch in the remaining bytes; inline bytes are views of them.
     *
     * @throws IllegalArgumentException if the bytes aren't a batch
     */
    public static CommandBatch decode(ByteBuffer bytes) {
        CommandMessages.CommandBatch message = Messages.parse(CommandMessages.CommandBatch.parser(), bytes);
        List<CommandBatch.Envelope> envelopes = new ArrayList<>(message.getEnvelopesCount());
        for (CommandMessages.Envelope envelope : message.getEnvelopesList()) {
            envelopes.add(new CommandBatch.Envelope(
                    IdCodec.request(envelope.getRequest()), MetadataCodec.decode(envelope.getCommand())));
        }
        return new CommandBatch(
                message.getStampMicros(),
                message.getElapsedMicros(),
                new Failures(message.getFailures(), message.getFailuresAsOf() - 1),
                message.hasChanges() ? changes(message.getChanges()) : ChangesHash.NONE,
                envelopes);
    }

    private static ChangesHash changes(CommandMessages.ChangesHash m) {
        return new ChangesHash(m.getCounting(), m.getFirst(), m.getLast(), m.getHash());
    }
}
