package io.coffer.common.metadata.change;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.ChangeMessages;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A consumer of a bucket's change log.
 *
 * @param definition the consumer's own settings. The log keeps them, so that it can be consumed after the bucket is deleted
 * @param scans whether it has work other than delivering entries, so that a new definition wakes it
 * @param idClass from 1 to {@link #ID_CLASSES}, the class of the version ids that the bucket gives out; 0 for any. Buckets that replicate to each other have
 *     different id classes, so that they never give the same id to two versions
 */
public record Subscription(String consumer, ByteBuffer definition, boolean scans, int idClass) {
    /** The most subscriptions of one bucket. */
    public static final int MAX_PER_BUCKET = 16;

    public static final int ID_CLASSES = 16;

    /** The consumer that keeps the bucket's search index. Its cursor outlasts its subscription, until the rows of the index are deleted. */
    public static final String SEARCH = "search";

    /** The names of event targets as consumers begin with this. */
    public static final String EVENT_PREFIX = "event:";

    public Subscription(String consumer, ByteBuffer definition) {
        this(consumer, definition, false, 0);
    }

    public Subscription {
        definition = definition.asReadOnlyBuffer();
    }

    /** Returns the bucket document {@code SUBSCRIPTIONS}. */
    public static ByteBuffer encode(List<Subscription> subscriptions) {
        return ByteBuffer.wrap(ChangeMessages.Subscriptions.newBuilder()
                .addAllSubscriptions(Messages.map(subscriptions, Subscription::toMessage))
                .build()
                .toByteArray());
    }

    public static List<Subscription> decode(ByteBuffer document) {
        return Messages.map(
                Messages.parse(ChangeMessages.Subscriptions.parser(), document).getSubscriptionsList(),
                Subscription::fromMessage);
    }

    ChangeMessages.Subscription toMessage() {
        return ChangeMessages.Subscription.newBuilder()
                .setConsumer(consumer)
                .setScans(scans)
                .setIdClass(idClass)
                .setDefinition(Messages.wrap(definition))
                .build();
    }

    static Subscription fromMessage(ChangeMessages.Subscription m) {
        return new Subscription(
                m.getConsumer(), m.getDefinition().asReadOnlyByteBuffer(), m.getScans(), m.getIdClass());
    }
}
