package io.coffer.metaserver.store;

import io.coffer.common.io.Buffers;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.command.Outcome;
import io.coffer.proto.metadata.RowMessages;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Rows of one plain value, and remembered outcomes. */
public final class ScalarRows {
    public static final Table.Codec<Long> NUMBER = new Table.Codec<>() {
        @Override
        public byte[] encode(Long value) {
            return Keys.number(value);
        }

        @Override
        public Long decode(byte[] bytes) {
            return ByteBuffer.wrap(bytes).getLong();
        }
    };

    public static final Table.Codec<String> TEXT = new Table.Codec<>() {
        @Override
        public byte[] encode(String value) {
            return Keys.utf8(value);
        }

        @Override
        public String decode(byte[] bytes) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    };

    public static final Table.Codec<ByteBuffer> BYTES = new Table.Codec<>() {
        @Override
        public byte[] encode(ByteBuffer value) {
            return Buffers.bytes(value);
        }

        @Override
        public ByteBuffer decode(byte[] bytes) {
            return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
        }
    };

    public static final Table.Codec<Boolean> PRESENT = new Table.Codec<>() {
        @Override
        public byte[] encode(Boolean value) {
            return new byte[0];
        }

        @Override
        public Boolean decode(byte[] bytes) {
            return true;
        }
    };

    static final Table.Codec<Outcome> OUTCOME = new MessageCodec<>(
            RowMessages.RequestRow.parser(),
            outcome -> RowMessages.RequestRow.newBuilder()
                    .setOutcome(
                            switch (outcome) {
                                case Outcome.Applied applied -> MetadataCodec.success(applied.reply());
                                case Outcome.Refused refused -> MetadataCodec.refused(refused.why());
                            })
                    .build(),
            ScalarRows::outcome);

    private ScalarRows() {}

    private static Outcome outcome(RowMessages.RequestRow row) {
        try {
            return new Outcome.Applied(MetadataCodec.decode(row.getOutcome()));
        } catch (RefusedException e) {
            return new Outcome.Refused(e);
        }
    }
}
