package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Member;
import io.coffer.common.id.DiskId;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MetadataCall;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** The repair of single chunks that were reported as damaged or missing. */
final class QueuedRepairsTest extends RepairFixture {
    @Test
    void damagedChunksAreRepairedSeveralAtATime() throws Exception {
        add(1, mine());
        for (int number = 0; number < 32; number++) {
            put(there, 1, number);
            queue.missing(chunk(here, 1, number));
        }
        CountDownLatch together = gatherReads(16);
        RepairEngine engine = engine();
        runUntil(engine, () -> engine.waitingChunks() == 0);
        assertThat(together.getCount()).isZero();
        assertThat(engine.done().repaired.sum()).isEqualTo(32);
    }

    @Test
    void aChunkWhoseSourceIsAwayIsRepairedWhenThatIsBack() throws Exception {
        add(1, mine());
        put(there, 1, 1);
        otherIsAway = true;
        queue.missing(chunk(here, 1, 1));
        RepairEngine engine = engine();
        runUntil(engine, () -> engine.done().failed.sum() == 1);
        time.advance(Duration.ofHours(5));
        runUntil(engine, () -> true);
        assertThat(engine.waitingChunks()).isEqualTo(1);
        otherIsAway = false;
        runUntil(engine, () -> engine.waitingChunks() == 0);
        assertIsHere(1, 1);
    }

    @Test
    void whatIsThereOrGoneIsLeftAlone() throws Exception {
        add(1, mine());
        put(here, 1, 1);
        queue.missing(chunk(here, 1, 1));
        queue.missing(chunk(here, 1, 2)); // deleted everywhere
        RepairEngine engine = engine();
        runUntil(engine, () -> engine.waitingChunks() == 0);
        assertThat(engine.done().repaired.sum()).isZero();
        assertThat(engine.done().failed.sum()).isEqualTo(1);
        assertThat(here.store.has(chunk(here, 1, 2))).isFalse();
    }

    @Test
    void aDiskThatIsNoMemberGetsNothing() throws Exception {
        add(1, new Member(HERE, new DiskId(new UUID(8, 8))));
        put(there, 1, 1);
        queue.missing(chunk(here, 1, 1));
        RepairEngine engine = engine();
        runUntil(engine, () -> engine.waitingChunks() == 0);
        assertThat(engine.done().repaired.sum()).isZero();
        assertThat(here.store.has(chunk(here, 1, 1))).isFalse();
    }

    @Test
    void aSlotThatMovesNeedsRepairWhenAChunkOnItsPreviousDiskIsDamaged() throws Exception {
        add(1, mine().rebalancedTo(new Member.Location(THERE, new DiskId(new UUID(9, 1)))));
        RepairEngine engine = engine();

        queue.missing(chunk(here, 1, 1));
        runUntil(engine, () -> engine.waitingChunks() == 0);
        assertThat(onTheMap(1).rebalancing())
                .as("the previous disk gets no new extents")
                .isTrue();

        metadata.intercept(
                Interceptor.unavailable().when(MetadataCall::isCommand).times(1));
        queue.damaged(chunk(here, 1, 2), "does not verify");
        runUntil(engine, () -> engine.waitingChunks() == 0);
        assertThat(onTheMap(1).rebalancing()).isFalse();
        assertThat(onTheMap(1).missedWrites()).isTrue();
    }
}
