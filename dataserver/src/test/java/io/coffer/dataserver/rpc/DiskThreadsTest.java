package io.coffer.dataserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.DiskId;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class DiskThreadsTest {
    private static final DiskId DISK = new DiskId(new UUID(2, 1));

    /** Tells on what kind of thread it runs. */
    private static final class Look implements DiskQueue.Task {
        final CompletableFuture<Boolean> virtual = new CompletableFuture<>();

        @Override
        public Object caller() {
            return this;
        }

        @Override
        public boolean tryBegin() {
            return true;
        }

        @Override
        public void run() {
            virtual.complete(Thread.currentThread().isVirtual());
        }

        @Override
        public void refused(RejectedExecutionException why) {
            virtual.completeExceptionally(why);
        }
    }

    /** A native call that hangs would keep the carrier of a virtual thread, and with it whatever else runs on such threads. */
    @Test
    void aDiskThatComesLaterHasItsOwnThreadsToo() throws Exception {
        Set<DiskId> here = ConcurrentHashMap.newKeySet();
        try (DiskThreads threads = new DiskThreads(here::contains, 2, Threads.PLATFORM)) {
            assertThat(threads.reading(DISK)).isSameAs(threads.writing(DISK));
            here.add(DISK);
            for (DiskQueue queue : List.of(threads.reading(DISK), threads.writing(DISK), threads.asking(DISK))) {
                Look look = new Look();
                queue.add(look);
                assertThat(look.virtual.get(1, TimeUnit.MINUTES)).isFalse();
            }
            assertThat(threads.reading(DISK)).isSameAs(threads.reading(DISK)).isNotSameAs(threads.writing(DISK));
        }
    }
}
