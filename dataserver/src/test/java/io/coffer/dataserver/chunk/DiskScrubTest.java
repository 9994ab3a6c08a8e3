package io.coffer.dataserver.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.background.DiskMaintenance;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.disk.CheckCursor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class DiskScrubTest {
    @Test
    void rotBeneathThePageCacheIsFound() throws Exception {
        try (OpenStore store = OpenStore.on(rottenBeneathTheCache(FileSystem.class, new CrashableFileSystem()))) {
            store.put(store.address(0), OpenStore.bytes(0, 100_000));
            store.settle();
            while (store.disk.scrub().step(64 << 10) >= 0) {
                // The round goes on to its end.
            }
            assertThat(store.damaged).containsExactly(store.address(0));
        }
    }

    @Test
    void aPassContinuesAfterARestartAndMakesUpForThePause() throws Exception {
        FileSystem files = new CrashableFileSystem();
        ManualTime time = new ManualTime(1);
        MaintenanceRates rates = new MaintenanceRates(1, Duration.ofSeconds(100), 64 << 20);
        try (OpenStore store = OpenStore.on(files)) {
            for (int number = 0; number < 200; number++) {
                store.put(store.address(number), OpenStore.bytes(number, 50_000));
            }
            store.settle();
            DiskMaintenance upkeep = new DiskMaintenance(store.disk, rates, time);
            while (time.millis() < 40_000) {
                runForASecond(upkeep, time);
            }
        }
        time.advance(Duration.ofSeconds(30));
        try (OpenStore store = OpenStore.on(files)) {
            DiskMaintenance upkeep = new DiskMaintenance(store.disk, rates, time);
            AtomicReference<CheckCursor> cursor =
                    store.disk.directory().cursors().scrub();
            CheckCursor stored = cursor.get();
            assertThat(stored.done()).isBetween(3_000_000L, 6_000_000L);
            while (cursor.get().startMillis() == stored.startMillis()) {
                assertThat(cursor.get().lateSeconds(rates.scrubPeriod(), time.millis()))
                        .isZero();
                runForASecond(upkeep, time);
            }
            assertThat(stored.done() + store.disk.counters().scrubbedBytes.sum())
                    .isEqualTo(store.disk.scrub().liveBytes());
            assertThat(store.disk.scrub().liveChunks()).isEqualTo(200);
        }
    }

    private static void runForASecond(DiskMaintenance upkeep, ManualTime time) {
        time.advance(Duration.ofSeconds(1));
        upkeep.step(Duration.ofSeconds(1).toNanos());
    }

    /** Each file shows damage in its first chunk once its cache has been dropped. */
    private static <T> T rottenBeneathTheCache(Class<T> type, T real) {
        InvocationHandler handler = (_, method, arguments) -> {
            if (real instanceof StorageFile file && method.getName().equals("dropCache")) {
                file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), 70_000);
            }
            try {
                Object result = method.invoke(real, arguments);
                return result instanceof StorageFile file ? rottenBeneathTheCache(StorageFile.class, file) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
