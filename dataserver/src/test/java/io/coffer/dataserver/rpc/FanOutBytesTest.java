package io.coffer.dataserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.remote.FanOutBytes;
import io.coffer.dataserver.chunk.OpenStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One copy of the caller's bytes on its way to several chunks. */
final class FanOutBytesTest {
    /** More than a frame's body, and no divisor of a window. */
    private static final int PIECE = 300_001;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyChunkGetsAllBytesThoughTheBufferIsReusedAndOneWriterFails(boolean tls) throws Exception {
        byte[] bytes = OpenStore.bytes(1, 5 * PIECE);
        try (OpenStore store = OpenStore.at(directory);
                Wire wire = Wire.to(store.store, tls ? TestTls.SHARED : null)) {
            List<ChunkAddress> chunks = List.of(store.address(1), store.address(2), store.address(3));
            List<ChunkWriter> writers = List.of(
                    wire.chunks().create(OpenStore.descriptor(chunks.get(0), bytes.length)),
                    store.store.create(OpenStore.descriptor(chunks.get(1), bytes.length)),
                    wire.chunks().create(OpenStore.descriptor(chunks.get(2), bytes.length)));
            ChunkWriter dead = wire.chunks().create(OpenStore.descriptor(store.address(4), bytes.length));
            dead.close();

            byte[] reused = new byte[PIECE + 3];
            for (int at = 0; at < bytes.length; at += PIECE) {
                System.arraycopy(bytes, at, reused, 3, PIECE);
                try (FanOutBytes shared = new FanOutBytes(ByteBuffer.wrap(reused, 3, PIECE))) {
                    for (ChunkWriter writer : writers) {
                        shared.writeTo(writer);
                        assertThatThrownBy(() -> shared.writeTo(dead)).isInstanceOf(ChunkException.class);
                    }
                }
                Arrays.fill(reused, (byte) 0);
            }

            for (int i = 0; i < writers.size(); i++) {
                OpenStore.await(writers.get(i).commit(OpenStore.checksums(bytes)));
                writers.get(i).close();
                ByteBuffer read = ByteBuffer.allocate(bytes.length);
                store.store.read(chunks.get(i), 0, read);
                assertThat(Arrays.mismatch(read.array(), bytes)).isEqualTo(-1);
            }
        }
    }
}
