package io.coffer.gateway.store.extent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class CommitTallyTest {
    private static final Duration NEVER = Duration.ofHours(1);

    private final CommitTally tally = new CommitTally(3);

    @Test
    void aWaitEndsWithTheQuorum() throws Exception {
        FutureTask<Void> waiting = awaitQuorum();
        tally.settled(true);
        tally.settled(false);
        assertThat(waiting).isNotDone();
        tally.settled(true);
        waiting.get();
    }

    @Test
    void aWaitEndsWhenTheQuorumIsOutOfReachAndThereIsNoGraceThen() throws Exception {
        FutureTask<Void> waiting = awaitQuorum();
        tally.settled(false);
        assertThat(waiting).isNotDone();
        tally.settled(false);
        waiting.get();
        tally.awaitRest(2, NEVER);
    }

    private FutureTask<Void> awaitQuorum() {
        FutureTask<Void> waiting = new FutureTask<>(() -> {
            tally.await(2, NEVER);
            return null;
        });
        Thread thread = Thread.startVirtualThread(waiting);
        await().until(() -> thread.getState() == Thread.State.WAITING);
        return waiting;
    }
}
