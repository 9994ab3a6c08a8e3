package io.coffer.common.chunk.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.suite.Fuzzer;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.proto.metadata.ValueMessages;
import io.coffer.proto.rpc.ChunkMessages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damaged headers and heads of frames whose checksums are right, as a faulty peer would send them. */
@Tag(Suite.CLUSTER)
@Tag(Suite.QUICK)
final class ChunkWireSeededTest {
    private static final ChunkMessages.ChunkInfo CHUNK = ChunkMessages.ChunkInfo.newBuilder()
            .setChunk(ChunkMessages.Chunk.newBuilder()
                    .setDisk(IdCodec.encode(new UUID(1, 2)))
                    .setExtent(IdCodec.encode(new UUID(3, 4)))
                    .setVolume(5)
                    .setEpoch(6))
            .setScheme(ValueMessages.Scheme.newBuilder().setCopies(3))
            .setLength(1000)
            .setExtentLength(1000)
            .build();

    private static final List<Fuzzer> FUZZERS = List.of(
            new Fuzzer(
                    "headers",
                    List.of("\300\376\1" + (char) FrameType.DATA.code() + "\0\0\0\1\0\0\0\0\0\0\1\0\0\0\0\0"),
                    FrameHeader.BYTES,
                    ProtocolException.class,
                    ChunkWireSeededTest::readHeader),
            head(
                    ChunkMessages.Listed.newBuilder().addChunks(CHUNK).build(),
                    bytes -> ChunkCodec.decode(ChunkMessages.Listed.parseFrom(bytes))),
            head(CHUNK, bytes -> ChunkCodec.decode(ChunkMessages.ChunkInfo.parseFrom(bytes))),
            head(
                    ChunkMessages.Located.newBuilder()
                            .setPath("a/b")
                            .setOffset(4096)
                            .setLength(1000)
                            .addChecksums(1)
                            .setGuard(ByteString.copyFromUtf8("g".repeat(64)))
                            .build(),
                    bytes -> ChunkCodec.decode(ChunkMessages.Located.parseFrom(bytes))),
            head(
                    ChunkMessages.Deleted.newBuilder()
                            .addOutcomes(
                                    ChunkMessages.Deleted.Outcome.newBuilder().setFailure(ChunkCodec.badRequest("no")))
                            .build(),
                    bytes -> ChunkCodec.decode(ChunkMessages.Deleted.parseFrom(bytes))));

    private interface Decoder {
        void decode(byte[] head) throws InvalidProtocolBufferException;
    }

    /** {@link FrameDecoder} takes both exceptions for a refusal. */
    private static Fuzzer head(MessageLite sample, Decoder decoder) {
        return new Fuzzer(
                sample.getClass().getSimpleName(),
                List.of(Fuzzer.input(sample.toByteArray())),
                16 << 10,
                IllegalArgumentException.class,
                input -> {
                    try {
                        decoder.decode(Fuzzer.bytes(input));
                    } catch (InvalidProtocolBufferException e) {
                        throw new IllegalArgumentException(e);
                    }
                });
    }

    private static void readHeader(String input) throws ProtocolException {
        int checked = FrameHeader.BYTES - Integer.BYTES;
        ByteBuffer bytes = ByteBuffer.allocate(FrameHeader.BYTES)
                .put(0, Fuzzer.bytes(input), 0, Math.min(checked, input.length()));
        bytes.putInt(checked, FrameHeader.crc(bytes.slice(0, checked)));
        FrameHeader header = FrameHeader.decode(bytes, FrameType.Sender.CLIENT);
        assertThat(header.headBytes()).isBetween(0, header.type().maxHeadBytes());
        assertThat(header.bodyBytes()).isBetween(0, header.type().maxBodyBytes());
    }

    @Test
    void everyFrameIsReadOrRefused() {
        Seeds.simulate("ChunkWireSeededTest", 10, seed -> FUZZERS.forEach(fuzzer -> fuzzer.run(seed, 100)));
    }
}
