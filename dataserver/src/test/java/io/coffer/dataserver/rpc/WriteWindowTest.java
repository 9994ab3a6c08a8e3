package io.coffer.dataserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.DiskId;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.dataserver.chunk.OpenStore;
import org.junit.jupiter.api.Test;

final class WriteWindowTest {
    private static final int MIB = 1 << 20;

    @Test
    void aWindowGrowsEightfoldWhileMemoryIsPlentiful() throws Exception {
        try (OpenStore store = OpenStore.on(new CrashableFileSystem())) {
            ChunkService service = ChunkService.of(
                    store.store, OpenStore.CLUSTER, OpenStore.NODE, ChunkServerOptions.DEFAULT, Threads.PLATFORM);
            DiskId disk = store.address(1).disk();
            long quarter = service.options().writeBytes() / 4;
            WriteWindow window = new WriteWindow(service, disk, 64 * MIB);
            assertThat(window.widen(MIB)).as("before it is reserved").isZero();
            assertThat(window.tryOpen()).isTrue();

            assertThat(service.writing().tryTake(disk, quarter)).isTrue();
            assertThat(window.widen(MIB)).isZero();
            service.writing().giveBack(disk, quarter);
            assertThat(window.widen(4 * MIB)).isEqualTo(4 * MIB);
            assertThat(window.widen(4 * MIB)).isEqualTo(3 * MIB);
            assertThat(window.widen(MIB)).isZero();

            window.close();
            assertThat(service.writing().used()).isZero();
            service.threads().close();
        }
    }
}
