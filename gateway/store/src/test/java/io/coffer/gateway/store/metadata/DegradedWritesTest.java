package io.coffer.gateway.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.VolumeCommand.MarkBehind;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.metaserver.memory.HeldCalls;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DegradedWritesTest {

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(WallClock.SYSTEM).upgraded();

    private final HeldCalls sent = new HeldCalls();
    private final ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor();
    private final DegradedWrites degraded =
            new DegradedWrites(new MetadataService(group, InstantSource.system(), Random::new, Duration.ofSeconds(1)));

    @BeforeEach
    void threeVolumes() {
        for (int id = 1; id <= 3; id++) {
            volume(id, 1);
        }
        group.intercept(sent);
    }

    private void volume(int id, long epoch) {
        Member member = new Member(new NodeId(new UUID(1, 1)), new DiskId(new UUID(2, 1)));
        group.given()
                .volume(new Volume(
                        new VolumeId(id),
                        epoch,
                        "p",
                        new ProtectionScheme.Replicated(1),
                        Volume.State.OPEN,
                        List.of(member)));
    }

    @AfterEach
    void close() {
        writers.shutdownNow();
    }

    private static MissedWrite missed(int volume, long born) {
        return new MissedWrite(new VolumeId(volume), 1, 0, born);
    }

    private Future<Boolean> write(MissedWrite missed) {
        return writers.submit(() -> degraded.mark(List.of(missed)));
    }

    @Test
    void writesThatComeMeanwhileShareTheNextCommand() throws Exception {
        Future<Boolean> first = write(missed(1, 70));
        HeldCalls.Held one = sent.take();
        List<Future<Boolean>> others = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            others.add(write(missed(1 + i % 3, 100 + i)));
        }
        Awaitility.await().until(() -> degraded.waitingWrites() == 100);
        assertThat(sent.size()).isZero();
        one.release();
        assertThat(first.get()).isTrue();
        HeldCalls.Held two = sent.take();
        assertThat(((MarkBehind) two.call().message()).missed())
                .as("the earliest of each member")
                .containsExactlyInAnyOrder(missed(1, 100), missed(2, 101), missed(3, 102));
        assertThat(others).noneMatch(Future::isDone);
        two.release();
        for (Future<Boolean> other : others) {
            assertThat(other.get()).isTrue();
        }
        assertThat(sent.size()).isZero();
    }

    @Test
    void aWriteToAVolumeThatHasChangedDoesNotCount() throws Exception {
        Future<Boolean> first = write(missed(1, 70));
        volume(1, 2);
        sent.take().release();
        assertThat(first.get()).isFalse();
    }

    @Test
    void withoutTheMetadataNothingCounts() throws Exception {
        group.intercept(Interceptor.unavailable());
        Future<Boolean> first = write(missed(1, 70));
        assertThatThrownBy(first::get).hasCauseInstanceOf(RequestException.class);
        group.intercept(sent);
        Future<Boolean> second = write(missed(1, 80));
        sent.take().release();
        assertThat(second.get()).as("the next one is tried again").isTrue();
    }
}
