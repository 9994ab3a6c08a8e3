package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/**
 * A version together with runs of its bytes.
 *
 * @param offset the position of the first run's first byte in the object
 * @param length bytes the selection resolves to after cutting at the object's end; the runs may cover less of it (see
 *     {@link ObjectQuery#MAX_WINDOW}), in which case ReadRuns goes on
 * @param runs in order; empty for an empty selection and for a delete marker
 * @param part the number under which the requested part was uploaded; 0 if no part was requested
 */
public record ObjectReply(ObjectVersion version, long offset, long length, List<DataRun> runs, int part)
        implements Reply {
    public ObjectReply {
        runs = List.copyOf(runs);
    }

    public ObjectReply(ObjectVersion version, long offset, long length, List<DataRun> runs) {
        this(version, offset, length, runs, 0);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getObjectBuilder()
                .setVersion(version.toMessage())
                .setOffset(offset)
                .setLength(length)
                .addAllRuns(Messages.map(runs, DataRun::toMessage))
                .setPart(part);
    }

    public static ObjectReply fromMessage(ReplyMessages.ObjectReply m) {
        return new ObjectReply(
                ObjectVersion.fromMessage(m.getVersion()),
                m.getOffset(),
                m.getLength(),
                Messages.map(m.getRunsList(), DataRun::fromMessage),
                m.getPart());
    }
}
