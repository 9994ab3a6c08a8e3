package io.coffer.dataserver.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A store over two disks. */
final class LocalChunkStoreTest {
    @AutoClose
    private final OpenStore first = OpenStore.numbered(1, new CrashableFileSystem());

    @AutoClose
    private final OpenStore second = OpenStore.numbered(2, new CrashableFileSystem());

    private final LocalChunkStore store = new LocalChunkStore(List.of(first.disk, second.disk), (_, _) -> {});

    LocalChunkStoreTest() throws Exception {}

    /** A restore knows no current epoch, and reads the indexes of packs at the listed addresses. */
    @Test
    void aListedChunkCanBeReadAfterAnotherDiskHasLearnedANewerEpoch() throws Exception {
        first.put(first.address(1), OpenStore.bytes(1, 10));
        store.fence(second.id(), OpenStore.VOLUME, OpenStore.EPOCH + 1);

        ChunkAddress listed =
                store.list(first.id(), null, Long.MAX_VALUE, 1).getFirst().address();
        ByteBuffer bytes = ByteBuffer.allocate(10);
        store.read(listed, 0, bytes);

        assertThat(bytes.array()).isEqualTo(OpenStore.bytes(1, 10));
    }

    /** The map has no epoch for a deleted volume, so its orphans are deleted at the listed addresses. */
    @Test
    void aListedChunkCanBeDeletedAfterItsEpochHasPassed() throws Exception {
        first.put(first.address(1), OpenStore.bytes(1, 10));
        store.learnEpoch(OpenStore.VOLUME, OpenStore.EPOCH + 1);

        store.delete(store.list(first.id(), null, Long.MAX_VALUE, 1).getFirst().address());

        assertThat(store.list(first.id(), null, Long.MAX_VALUE, 1)).isEmpty();
    }
}
