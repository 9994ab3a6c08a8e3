package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.net.EventLoops;
import java.io.FileNotFoundException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedThreadsTest {
    @TempDir
    private Path directory;

    /** The opening of a pipe without a writer blocks in the kernel, as a call to a hanging drive does. */
    @Test
    void callsThatHangLeaveTheCarriersFree() throws Exception {
        String pipe = directory.resolve("pipe").toString();
        assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
        int callers = 2 * Runtime.getRuntime().availableProcessors() + 2;
        CountDownLatch running = new CountDownLatch(callers);
        List<Future<StorageFile>> openings = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int caller = 0; caller < callers; caller++) {
                openings.add(threads.submit(() -> {
                    running.countDown();
                    return RealFileSystem.at(directory).open("pipe", OpenMode.READ);
                }));
            }
            boolean allRan = running.await(20, TimeUnit.SECONDS);
            try (RandomAccessFile _ = new RandomAccessFile(pipe, "rw")) {
                for (Future<StorageFile> opening : openings) {
                    opening.get().close();
                }
            }
            assertThat(allRan).isTrue();
        }
    }

    @Test
    void aVirtualThreadGetsTheFailureOfItsCallAndKeepsItsInterrupt() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Boolean> interrupted = threads.submit(() -> {
                Thread.currentThread().interrupt();
                assertThatThrownBy(() -> RealFileSystem.at(directory).list("absent"))
                        .isInstanceOf(FileNotFoundException.class);
                return Thread.interrupted();
            });
            assertThat(interrupted.get()).isTrue();
        }
    }

    @Test
    void aFileCallOnAnEventLoopFailsInTests() {
        Future<Boolean> call = EventLoops.ADMIN
                .group()
                .submit(() -> RealFileSystem.at(directory).exists("any"));
        assertThatThrownBy(call::get).hasRootCauseInstanceOf(AssertionError.class);
    }
}
