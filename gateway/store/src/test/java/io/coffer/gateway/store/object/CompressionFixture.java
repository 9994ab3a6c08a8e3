package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.unit.HeapPool;
import io.coffer.gateway.store.compression.Compressor;
import io.coffer.gateway.store.metadata.DegradedWrites;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Six nodes with a volume of {@code ec-4+2} and one of three copies, and writers that compress. */
abstract class CompressionFixture extends ObjectDataFixture {
    static final int BLOCK = 64 << 10;

    final List<Member> members = new ArrayList<>();

    /** Has enough buffers to read ahead. */
    final BufferPool pool = BufferPool.tracing(BufferPool.DEFAULT_BUFFER_BYTES, 64);

    final ObjectReader downloads = new ObjectReader(metadata, places, pool, time);
    final HeapPool heap = new HeapPool(512L << 20);
    Compressor compressor = new Compressor(64 << 20, heap);

    @BeforeEach
    void cluster() throws Exception {
        for (int i = 0; i < 6; i++) {
            Member member = new Member(new NodeId(new UUID(1, i)), new DiskId(new UUID(2, i)));
            group.given().node(new Node(member.node(), "s/r/" + i, "host:" + i));
            group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1 << 30, 1 << 30));
            members.add(member);
        }
        add(1, "ec-4+2", members);
        add(2, "replica-3", members.subList(3, 6));
        maps.refresh();
    }

    private void add(long id, String kind, List<Member> on) {
        group.given()
                .volume(new Volume(
                        new VolumeId(id), 1, kind, VolumeKind.parse(kind).scheme(), Volume.State.OPEN, on));
    }

    @AfterEach
    @Override
    void everyBufferIsGivenBack() {
        assertThat(counted("memory")).isZero();
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() -> {
                    buffers.requireNoneInUse();
                    pool.requireNoneInUse();
                });
    }

    ObjectWriter writer(String policy, int extentLimit) {
        return new ObjectWriter(
                places,
                reader,
                new DegradedWrites(metadata),
                InstantSource.system(),
                () -> random,
                new ObjectWriter.Settings(1000, extentLimit, policy),
                compressor);
    }

    /** Lines of a log, which shrink to about a third. */
    byte[] text(int length) {
        StringBuilder lines = new StringBuilder();
        while (lines.length() < length) {
            lines.append("GET /photos/").append(random.nextInt()).append(" 200 ");
            lines.append(random.nextInt(100_000)).append('\n');
        }
        return Arrays.copyOf(lines.toString().getBytes(StandardCharsets.US_ASCII), length);
    }

    static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    /** The bytes as they are read ahead for a copy. */
    byte[] readAhead(ObjectReply found) throws Exception {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (SourceBody body = downloads.source(bucket(), "k", found, keys())) {
            for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
                all.writeBytes(bytes(piece));
            }
        }
        return all.toByteArray();
    }

    static void assertSame(byte[] read, byte[] whole, int offset, int length) {
        assertThat(Arrays.mismatch(read, 0, read.length, whole, offset, offset + length))
                .as("first difference in %d+%d of %d", offset, length, whole.length)
                .isEqualTo(-1);
    }

    long counted(String kind) {
        return compressor.metrics().value("coffer.compression." + kind + ".bytes");
    }
}
