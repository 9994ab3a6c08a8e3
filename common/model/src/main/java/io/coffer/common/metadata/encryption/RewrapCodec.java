package io.coffer.common.metadata.encryption;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.KeyMessages;
import java.nio.ByteBuffer;
import java.util.List;

/** Encodes and decodes the document that lists the master keys whose data keys are being rewrapped. */
public final class RewrapCodec {
    private RewrapCodec() {}

    record Document(List<KeyRewrap> rewraps) {}

    public static ByteBuffer encode(List<KeyRewrap> rewraps) {
        return DerivedCodec.encode(new Document(rewraps), KeyMessages.KeyRewraps.class)
                .toByteString()
                .asReadOnlyByteBuffer();
    }

    public static List<KeyRewrap> decode(ByteBuffer document) {
        return DerivedCodec.decode(Messages.parse(KeyMessages.KeyRewraps.parser(), document), Document.class)
                .rewraps();
    }
}
