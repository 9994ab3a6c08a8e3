package io.coffer.common.metadata.search;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.SearchMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All results of a search from one position to the next. The work for a page is bounded, so it can be short or empty before the end.
 *
 * @param next the start of the next page; null at the end. It can tell of objects outside the search
 * @param indexed whether a complete index was used
 * @param examined the number of objects that were read
 */
public record SearchPage(
        List<ObjectVersion> objects, @Nullable SearchPosition next, boolean indexed, long examined) implements Reply {
    public SearchPage {
        objects = List.copyOf(objects);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        SearchMessages.SearchPage.Builder m = envelope.getSearchPageBuilder()
                .addAllObjects(Messages.map(objects, ObjectVersion::toMessage))
                .setIndexed(indexed)
                .setExamined(examined);
        if (next != null) {
            m.setNext(next.toMessage());
        }
    }

    public static SearchPage fromMessage(SearchMessages.SearchPage m) {
        return new SearchPage(
                Messages.map(m.getObjectsList(), ObjectVersion::fromMessage),
                m.hasNext() ? SearchPosition.fromMessage(m.getNext()) : null,
                m.getIndexed(),
                m.getExamined());
    }
}
