package io.coffer.dataserver.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** When Linux cannot write a cached page, it tells only one sync, and keeps the page in memory as if it were written. */
final class FailedWriteBackTest {
    private static final byte[] BYTES = OpenStore.bytes(1, OpenStore.LONG_WRITE_BYTES);

    private final CrashableFileSystem platter = new CrashableFileSystem();
    private final FaultyFileSystem failing = new FaultyFileSystem(platter);
    private final FaultyFileSystem files = new FaultyFileSystem(failing);

    private static boolean isSegmentSync(Attempt attempt) {
        return attempt.is(Attempt.Operation.SYNC) && attempt.path().startsWith("segments/");
    }

    @Test
    void aCommitFailsIfTheSyncOfAnErasureGotTheError() throws Exception {
        try (OpenStore store = OpenStore.on(files)) {
            store.seeks(true);
            store.put(store.address(0), BYTES);
            store.store.delete(store.address(0));
            store.settle();
            failing.inject(FailedWriteBackTest::isSegmentSync, new Fault.InputOutputError())
                    .times(1);
            AtomicReference<Throwable> erasure = new AtomicReference<>();
            Fault erasesFirst = new Fault.Before(() -> erasure.set(catchThrowable(store.disk.reclaim()::eraseDead)));
            files.inject(FailedWriteBackTest::isSegmentSync, erasesFirst).times(1);

            Throwable commit = catchThrowable(() -> store.put(store.address(1), BYTES));

            assertThat(erasure.get()).isInstanceOf(ChunkException.class);
            assertThat(commit).as("the failure of the commit").isInstanceOf(ChunkException.class);
        }
    }

    @Test
    void aRestartKeepsNoCopyThatIsOnlyInMemory() throws Exception {
        try (OpenStore store = OpenStore.on(files)) {
            store.seeks(true);
            store.put(store.address(0), BYTES);
            try (ChunkWriter writer = store.store.replace(OpenStore.descriptor(store.address(0), BYTES.length))) {
                writer.write(ByteBuffer.wrap(BYTES));
                failing.inject(FailedWriteBackTest::isSegmentSync, new Fault.InputOutputError())
                        .times(1);
                assertThatThrownBy(() -> OpenStore.await(writer.commit(OpenStore.checksums(BYTES))))
                        .isInstanceOf(ChunkException.class);
            }
        }
        try (OpenStore store = OpenStore.on(files)) {
            store.reclaim();
        }
        platter.crash(new Random(1));

        try (OpenStore store = OpenStore.on(files)) {
            assertThat(store.get(store.address(0), BYTES.length)).isEqualTo(BYTES);
        }
    }
}
