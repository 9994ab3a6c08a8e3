package io.coffer.gateway.store.rewrite;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunSealingTest {
    private static final int LENGTH = 100_000;

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(System::currentTimeMillis).upgraded();

    private final SecureRandom random = new SecureRandom();
    private final KeyStore keys = new KeyStore(
            new MetadataService(group, InstantSource.system(), () -> random, Duration.ofSeconds(1)),
            new RootKeys(List.of(new LocalRootKey(ClusterKey.make(random), random)), RootKeys.Origin.CLUSTER),
            "us-east-1",
            InstantSource.system(),
            random);

    /** The positions are in the first block, in the last one, and in the tags. */
    @ParameterizedTest
    @ValueSource(ints = {0, LENGTH - 1, LENGTH + 31})
    void aCopyWithOneWrongBitIsRefused(int position) throws Exception {
        RunSealing sealing = RunSealing.ofExtent(
                keys, new ExtentSlice(new ExtentId(1, 2), new VolumeId(1), GroupId.ONLY_BUCKETS, LENGTH, 0, LENGTH));
        ByteBuffer plain = ByteBuffer.allocate(LENGTH);
        ByteBuffer copy = ByteBuffer.allocate((int) sealing.length());
        for (ByteBuffer block = sealing.next(plain); block != null; block = sealing.next(plain)) {
            copy.put(block);
        }
        copy.put(sealing.last()).flip();
        copy.put(position, (byte) (copy.get(position) ^ 1));

        sealing.verify(copy.slice(0, position));
        assertThatThrownBy(() -> sealing.verify(copy.position(position))).isInstanceOf(ChunkException.class);
    }
}
