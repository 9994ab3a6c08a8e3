package io.coffer.common.metadata.encryption;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.KeyMessages;
import java.nio.ByteBuffer;
import java.util.List;

/** The document of keys whose data keys are wrapped anew. */
public final class RewrapCodec {
    private RewrapCodec() {}

    public static ByteBuffer encode(List<KeyRewrap> rewraps) {
        return KeyMessages.KeyRewraps.newBuilder()
                .addAllRewraps(Messages.map(rewraps, KeyRewrap::toMessage))
                .build()
                .toByteString()
                .asReadOnlyByteBuffer();
    }

    public static List<KeyRewrap> decode(ByteBuffer document) {
        return Messages.map(
                Messages.parse(KeyMessages.KeyRewraps.parser(), document).getRewrapsList(), KeyRewrap::fromMessage);
    }
}
