package io.coffer.common.metadata.change;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.ChangeMessages;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A consumer of a bucket's change log.
 *
 * @param definition the consumer's own settings. The log keeps them, so that it can be consumed after the bucket is deleted
 */
public record Subscription(String consumer, ByteBuffer definition) {
    /** The most that one bucket may have. */
    public static final int MAX_PER_BUCKET = 16;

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
                .setDefinition(Messages.wrap(definition))
                .build();
    }

    static Subscription fromMessage(ChangeMessages.Subscription m) {
        return new Subscription(m.getConsumer(), m.getDefinition().asReadOnlyByteBuffer());
    }
}
