package io.coffer.dataserver.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.wire.ChunkCodec;
import io.coffer.common.cluster.MemberBytes;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MemberBytesTest {
    private static final VolumeId ONE = new VolumeId(1);
    private static final VolumeId TWO = new VolumeId(2);

    private static Map<VolumeId, MemberBytes> members(OpenStore store) throws Exception {
        return ChunkCodec.decode(ChunkCodec.encodeStatuses(store.store.disks()))
                .getFirst()
                .members();
    }

    @Test
    void aDiskReportsTheBytesOfEachVolumeAlsoAfterARestart() throws Exception {
        CrashableFileSystem files = new CrashableFileSystem();
        try (OpenStore store = OpenStore.on(files)) {
            store.put(store.address(1, ONE, 1), OpenStore.bytes(1, 20_000));
            store.put(store.address(2, TWO, 1), OpenStore.bytes(2, 20_000));
            store.put(store.address(3, TWO, 1), OpenStore.bytes(3, 20_000));
            await().until(() ->
                    members(store).getOrDefault(TWO, MemberBytes.NONE).live() > 40_000);
            long record = members(store).get(ONE).live();
            assertThat(record).isBetween(20_000L, 25_000L);

            store.store.delete(store.address(3, TWO, 1));
            await().until(() -> members(store).get(TWO).live() == record);
            assertThat(members(store).get(TWO).occupied()).isEqualTo(2 * record);
        }
        try (OpenStore store = OpenStore.on(files)) {
            assertThat(members(store)).containsOnlyKeys(ONE, TWO);
            assertThat(members(store).get(TWO).live())
                    .isEqualTo(members(store).get(ONE).live());
        }
    }
}
