package io.coffer.common.metadata.tier;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.TierMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The extents in use that one page of a group's extents has in a remote tier.
 *
 * @param next the list goes on after this extent; null if it is complete
 */
public record TierExtents(List<Extent> extents, @Nullable ExtentId next) implements Reply {

    /** An extent with the number of its stored bytes. */
    public record Extent(ExtentId id, long length) {}

    public TierExtents {
        extents = List.copyOf(extents);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        TierMessages.TierExtents.Builder m = envelope.getTierExtentsBuilder();
        extents.forEach(extent ->
                m.addExtentsBuilder().setId(IdCodec.encode(extent.id())).setLength(extent.length()));
        if (next != null) {
            m.setNext(IdCodec.encode(next));
        }
    }

    public static TierExtents fromMessage(TierMessages.TierExtents m) {
        return new TierExtents(
                Messages.map(
                        m.getExtentsList(), extent -> new Extent(IdCodec.extent(extent.getId()), extent.getLength())),
                m.hasNext() ? IdCodec.extent(m.getNext()) : null);
    }
}
