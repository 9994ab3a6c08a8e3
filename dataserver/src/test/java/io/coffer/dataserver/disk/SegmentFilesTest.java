package io.coffer.dataserver.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.DiskId;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.dataserver.format.SegmentHeader;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SegmentFilesTest {
    private static final DiskId DISK = new DiskId(new UUID(1, 2));
    private static final long BYTES = 64 << 10;

    private final FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());

    private Segment full(SegmentFiles segmentFiles, long id) throws Exception {
        SegmentHeader header = new SegmentHeader(SegmentHeader.Kind.DATA, id, 1, id, BYTES, DISK, 7, 0);
        files.createDirectories(SegmentFiles.DIRECTORY);
        try (StorageFile file = files.open(SegmentFiles.path(id), OpenMode.CREATE_NEW)) {
            Segment.writeHeader(file, header);
        }
        return Segment.formatted(segmentFiles, header, Segment.Phase.FULL);
    }

    /** Two readers that open a file each would otherwise wait for one another, each to close the other's. */
    @Test
    void closingIdleFilesDoesNotWaitForOneThatIsBeingOpened() throws Exception {
        SegmentFiles segmentFiles = new SegmentFiles(files, DISK, false, 512);
        Segment segment = full(segmentFiles, 1);
        CountDownLatch opening = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        files.inject(Operation.READ, new Fault.Before(() -> {
                    opening.countDown();
                    awaitQuietly(goOn);
                }))
                .times(1);
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            try {
                Future<Boolean> reader = threads.submit(() -> segment.pin(1));
                opening.await();
                Future<Boolean> evicting = threads.submit(segment::closeIfIdle);
                assertThat(evicting.get(1, TimeUnit.MINUTES)).isFalse();
                goOn.countDown();
                assertThat(reader.get()).isTrue();
            } finally {
                goOn.countDown();
            }
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
