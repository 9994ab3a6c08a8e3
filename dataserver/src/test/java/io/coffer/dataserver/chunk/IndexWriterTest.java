package io.coffer.dataserver.chunk;

import static org.awaitility.Awaitility.await;

import io.coffer.common.io.fault.CrashableFileSystem;
import org.junit.jupiter.api.Test;

final class IndexWriterTest {
    @Test
    void aLoneChunkReachesTheIndexAlthoughNobodyAsksForIt() throws Exception {
        try (OpenStore store = OpenStore.on(new CrashableFileSystem())) {
            for (long number = 1; number <= 2; number++) {
                long bytes = store.disk.status().liveBytes();
                store.put(store.address(number), OpenStore.bytes(number, 10_000));
                await().until(() -> store.disk.status().liveBytes() > bytes);
            }
        }
    }
}
