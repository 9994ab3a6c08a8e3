package io.coffer.dataserver.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.erasure.Striping;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultRule;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.format.RecordPlace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HotChunksTest {
    private static final int MAX_BYTES = 1 << 20;
    private static final ChunkEntry ENTRY = new ChunkEntry(
            ChunkEntry.State.LIVE,
            new ProtectionScheme.Replicated(1),
            new RecordPlace(1, 1, 0),
            1,
            1,
            1,
            1,
            0,
            new int[1]);

    private final HotChunks hot = new HotChunks(MAX_BYTES);

    private static ChunkKey key(int number) {
        return new ChunkKey(OpenStore.extent(number), OpenStore.VOLUME, 0);
    }

    private void put(int number, int blocks) {
        hot.put(key(number), new HotChunks.Hot(ENTRY, new int[blocks]), hot.stamp(key(number)));
    }

    private long kept(int count) {
        return IntStream.range(0, count)
                .filter(number -> hot.get(key(number)) != null)
                .count();
    }

    @Test
    void longTablesAreBoundedByTheirBytesAndGiveThemBack() {
        int tablesThatFit = MAX_BYTES / (1024 * Integer.BYTES);
        IntStream.range(0, 2000).forEach(number -> put(number, 1024));
        assertThat(kept(2000)).isBetween(tablesThatFit / 2L, (long) tablesThatFit);
        assertThat(hot.get(key(1999))).isNotNull();

        IntStream.range(0, 1900).forEach(number -> hot.remove(key(number)));
        IntStream.range(0, 2000).forEach(number -> put(number, 1));
        assertThat(kept(2000)).isEqualTo(2000);
    }

    /** A chunk of a pack is at most one cell long. A range that crosses a block boundary takes two calls for adjacent blocks, and so one seek. */
    @Test
    void aRangeOfACellThatWasNeverReadIsOneAccess() throws Exception {
        byte[] bytes = OpenStore.bytes(1, Striping.CELL_BYTES);
        int block = BlockChecksums.BLOCK_SIZE;
        int length = 20 << 10;
        FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());
        try (OpenStore store = OpenStore.on(files)) {
            store.put(store.address(1), bytes);
            store.put(store.address(2), bytes);
        }
        try (OpenStore store = OpenStore.on(files)) {
            store.get(store.address(1), 0, 1); // opens the segment
            List<Long> positions = new ArrayList<>();
            files.inject(
                    attempt -> attempt.is(Operation.READ) && positions.add(attempt.position()),
                    new Fault.Before(() -> {}));
            for (int from : List.of(block + 1000, 3 * block - 1000)) {
                assertThat(store.get(store.address(2), from, length))
                        .isEqualTo(Arrays.copyOfRange(bytes, from, from + length));
            }
            long first = positions.getFirst();
            assertThat(positions).containsExactly(first, first + block, first + 2 * block);
        }
    }

    @Test
    void theTableOfALongChunkIsReadOnce() throws Exception {
        int blocks = 100;
        int size = BlockChecksums.BLOCK_SIZE;
        byte[] bytes = OpenStore.bytes(1, blocks * size);
        FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());
        try (OpenStore store = OpenStore.on(files)) {
            store.put(store.address(1), bytes);
        }
        try (OpenStore store = OpenStore.on(files)) {
            store.get(store.address(1), 0, size);
            FaultRule reads = files.inject(Operation.READ, new Fault.Before(() -> {}));
            for (int block = 0; block < blocks; block++) {
                assertThat(store.get(store.address(1), (long) block * size, size))
                        .isEqualTo(Arrays.copyOfRange(bytes, block * size, (block + 1) * size));
            }
            assertThat(reads.fired()).isEqualTo(blocks);
        }
    }
}
