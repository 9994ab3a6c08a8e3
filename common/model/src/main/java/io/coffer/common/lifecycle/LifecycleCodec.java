package io.coffer.common.lifecycle;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.LifecycleMessages;
import java.nio.ByteBuffer;

/** Encodes and decodes the document that stores a bucket's lifecycle rules. */
public final class LifecycleCodec {
    private LifecycleCodec() {}

    public static ByteBuffer encode(LifecycleRules rules) {
        LifecycleMessages.LifecycleDocument.Builder m =
                LifecycleMessages.LifecycleDocument.newBuilder().setMinimumVaries(rules.minimumVaries());
        rules.rules().forEach(rule -> m.addRules(rule.toMessage()));
        return m.build().toByteString().asReadOnlyByteBuffer();
    }

    public static LifecycleRules decode(ByteBuffer document) {
        LifecycleMessages.LifecycleDocument m =
                Messages.parse(LifecycleMessages.LifecycleDocument.parser(), document.duplicate());
        return new LifecycleRules(
                m.getRulesList().stream().map(LifecycleRule::fromMessage).toList(), m.getMinimumVaries());
    }
}
