package io.coffer.gateway.access.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.gateway.access.share.TransferQueue.Arrival;
import io.coffer.gateway.access.share.TransferQueue.Transfer;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TransferQueueTest {
    private static final Arrival ONE = new Arrival(new Party("one", ""), 8 << 20, false, false);
    private static final Arrival OTHER = new Arrival(new Party("other", ""), 8 << 20, false, false);

    private final AtomicLong nanos = new AtomicLong();
    private final TransferQueue queue = new TransferQueue(1, Duration.ofMinutes(1), nanos::get);

    private double waiting() {
        return queue.metrics().value("coffer.admission.waiting");
    }

    private <T> Future<T> queued(Callable<T> call) {
        double before = waiting();
        FutureTask<T> task = new FutureTask<>(call);
        Thread.startVirtualThread(task);
        await().pollInterval(Duration.ofMillis(1)).until(() -> waiting() > before);
        return task;
    }

    private Future<Transfer> resuming(Transfer transfer) {
        return queued(() -> {
            transfer.resume();
            return transfer;
        });
    }

    private void letQueuedTimePass() {
        nanos.addAndGet(TransferQueue.QUEUED_TIME.toNanos() + 1);
    }

    @Test
    void aTransferThatWaitsForItsClientLetsAnotherBeginAndThenGoesAheadOfLaterOnes() throws Exception {
        Transfer first = queue.enter(ONE);
        Future<Transfer> second = queued(() -> queue.enter(ONE));
        Future<Transfer> third = queued(() -> queue.enter(ONE));

        first.pause();
        Transfer running = second.get();
        Future<Transfer> resumed = resuming(first);
        running.pause();

        assertThat(resumed.get().isWorking()).isTrue();
        assertThat(waiting()).isOne();
        first.pause();
        third.get().pause();
    }

    @Test
    void anotherCustomerDoesNotWaitBehindABurst() throws Exception {
        Transfer first = queue.enter(ONE);
        Future<Transfer> second = queued(() -> queue.enter(ONE));
        Future<Transfer> third = queued(() -> queue.enter(ONE));
        Future<Transfer> other = queued(() -> queue.enter(OTHER));

        first.pause();
        second.get().pause();

        other.get().pause();
        third.get().pause();
    }

    @Test
    void aRepeatedRequestGoesAheadOfNewOnesButNotOfADownloadUnderWay() throws Exception {
        Transfer download = queue.enter(new Arrival(ONE.party(), ONE.bytes(), true, false));
        download.pause();
        Transfer running = queue.enter(ONE);
        Future<Transfer> fresh = queued(() -> queue.enter(ONE));
        Future<Transfer> repeated = queued(() -> queue.enter(new Arrival(ONE.party(), ONE.bytes(), false, true)));
        Future<Transfer> resumed = resuming(download);

        running.pause();

        for (Future<Transfer> next : List.of(resumed, repeated, fresh)) {
            next.get(1, TimeUnit.MINUTES).pause();
        }
    }

    @Test
    void aCustomerWhoseCopiesKeepTheirTurnsLeavesSomeToOthers() throws Exception {
        TransferQueue wide = new TransferQueue(3, Duration.ZERO, nanos::get);
        List<Transfer> copies = List.of(wide.enter(ONE), wide.enter(ONE), wide.enter(ONE));

        assertThatThrownBy(() -> wide.enter(ONE)).isInstanceOf(RequestException.class);
        wide.enter(OTHER).pause();
        copies.forEach(Transfer::pause);
    }

    @Test
    void aLongTransferGoesOnWithoutTurns() throws Exception {
        Transfer old = queue.enter(new Arrival(ONE.party(), 1 << 30, false, false));
        old.pause();
        old.resume();
        old.pause();
        nanos.addAndGet(TransferQueue.QUEUED_TIME_IF_LONG.toNanos() + 1);
        Transfer young = queue.enter(ONE);

        old.resume();

        assertThat(queue.metrics().value("coffer.admission.running")).isOne();
        assertThat(queue.metrics().value("coffer.admission.refused")).isZero();
        old.pause();
        young.pause();
    }

    @Test
    void anUploadThatWaitsForItsFirstPieceDoesNotGrowOld() throws Exception {
        Transfer asking = queue.enter(ONE);
        asking.pause();
        letQueuedTimePass();
        Transfer other = queue.enter(ONE);

        Future<Transfer> resumed = resuming(asking);
        other.pause();
        resumed.get().pause();
        asking.resume();

        assertThat(queue.metrics().value("coffer.admission.running")).isOne();
        asking.pause();
    }

    @Test
    void aStuckTransferLosesItsTurn() throws Exception {
        Transfer stuck = queue.enter(ONE);
        Future<Transfer> next = queued(() -> queue.enter(ONE));

        letQueuedTimePass();

        Transfer running = next.get();
        stuck.pause();
        assertThat(queue.metrics().value("coffer.admission.running")).isOne();
        running.pause();
    }

    @Test
    void aWaitingDownloadSendsSinglePiecesAndStaysInTheQueue() throws Exception {
        TransferQueue impatient = new TransferQueue(1, Duration.ZERO, nanos::get);
        Transfer running = impatient.enter(ONE);

        Transfer download = impatient.enter(new Arrival(ONE.party(), ONE.bytes(), true, false));
        assertThat(download.isWorking()).isTrue();
        download.pause();
        running.pause();
        letQueuedTimePass();
        download.resume();

        assertThat(impatient.metrics().value("coffer.admission.running"))
                .as("it still takes turns")
                .isOne();
        assertThat(impatient.metrics().value("coffer.admission.refused")).isZero();
        download.pause();
    }

    @Test
    void onlyATransferThatHasNotBegunIsRefused() throws Exception {
        TransferQueue impatient = new TransferQueue(1, Duration.ZERO, nanos::get);
        Transfer begun = impatient.enter(ONE);
        begun.pause();
        Transfer running = impatient.enter(ONE);

        begun.resume();

        assertThatThrownBy(() -> impatient.enter(ONE))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SLOW_DOWN));
        running.pause();
        begun.pause();
    }

    /** Such transfers never leave their carriers by themselves. */
    @Test
    void transfersThatNeverWaitForTheStoreLetOtherThreadsRun() throws Exception {
        int turns = 2 * Runtime.getRuntime().availableProcessors();
        TransferQueue wide = new TransferQueue(turns, Duration.ofMinutes(1), nanos::get);
        AtomicBoolean over = new AtomicBoolean();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < 4 * turns; i++) {
                    var _ = threads.submit(() -> {
                        Transfer transfer = wide.enter(ONE);
                        while (!over.get()) {
                            transfer.pause();
                            transfer.resume();
                        }
                        transfer.pause();
                        return null;
                    });
                }
                for (int i = 0; i < 10; i++) {
                    assertThat(threads.submit(() -> true).get(30, TimeUnit.SECONDS))
                            .isTrue();
                }
            } finally {
                over.set(true);
            }
        }
    }
}
