package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.metadata.cluster.VolumeCommand.MemberCaughtUp;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.ManualTime;
import io.coffer.common.trace.Work;
import io.coffer.dataserver.chunk.OpenStore;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A member moves from another node, whose disk takes simulated time for each read. */
final class MovePaceTest {
    private static final NodeId HERE = new NodeId(new UUID(1, 1));
    private static final NodeId THERE = new NodeId(new UUID(1, 2));
    private static final int CHUNKS = 40;
    private static final int CHUNK_BYTES = 10_000;
    private static final int BUSY = 40;

    /** So many reads come only before every third step.  */
    private static final int SLOW = 6;

    private static final Duration READ = Duration.ofMillis(100);

    /** One chunk in each turn, and 40 % of the disk's speed. */
    private static final long BANDWIDTH = 4L * CHUNK_BYTES;

    private final FaultyFileSystem sourceFiles = new FaultyFileSystem(new CrashableFileSystem());
    private final ManualTime time = new ManualTime(OpenStore.extent(1000).birthMillis());

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(time).upgraded();

    @AutoClose
    private final OpenStore here = OpenStore.numbered(1, new CrashableFileSystem());

    @AutoClose
    private final OpenStore there = OpenStore.numbered(2, sourceFiles);

    private final Member moving =
            new Member(HERE, here.id(), Member.BEHIND_FROM_THE_START, new Member.Location(THERE, there.id()), true);
    private long readingNanos;

    MovePaceTest() throws Exception {
        metadata.given().node(new Node(HERE, "", ""));
        metadata.given().node(new Node(THERE, "", ""));
        metadata.given().disk(new Disk(here.id(), HERE, "", Disk.State.HEALTHY, 1, 1));
        metadata.given().disk(new Disk(there.id(), THERE, "", Disk.State.HEALTHY, 1, 1));
        for (int number = 0; number < CHUNKS; number++) {
            there.put(there.address(number), OpenStore.bytes(number, CHUNK_BYTES));
        }
        Thread test = Thread.currentThread();
        sourceFiles.inject(Operation.READ, new Fault.Before(() -> {
            if (Thread.currentThread() == test && Work.current().request().isEmpty()) {
                time.advance(READ);
                readingNanos += READ.toNanos();
            }
        }));
    }

    /** Runs the move to its end, and returns the share of the time in which the move was reading. */
    private double shareOfTime(Member member, int clientReads, int movePercent) throws Exception {
        metadata.given()
                .volume(new Volume(
                        OpenStore.VOLUME,
                        OpenStore.EPOCH,
                        "replica-1",
                        new ProtectionScheme.Replicated(1),
                        Volume.State.OPEN,
                        List.of(member)));
        RepairStep worker = engine(movePercent).steps().getFirst();
        time.advance(ChunkStore.COMMIT_LEASE);
        long start = time.nanos();
        for (int step = 0; metadata.calls(MemberCaughtUp.class).isEmpty(); step++) {
            assertThat(step).isLessThan(2000);
            readAsClient(clientReads == BUSY || step % 3 == 0 ? clientReads : 0);
            time.advance(worker.step());
        }
        assertThat(here.get(here.address(CHUNKS - 1), CHUNK_BYTES)).isEqualTo(OpenStore.bytes(CHUNKS - 1, CHUNK_BYTES));
        return (double) readingNanos / (time.nanos() - start);
    }

    private RepairEngine engine(int movePercent) {
        return new RepairEngine(
                new RepairEngine.Environment(
                        HERE,
                        here.store,
                        node -> Optional.of(node.equals(HERE) ? here.store : there.store),
                        metadata::map,
                        new SystemGroup(metadata, time, new Random(1)),
                        Runnable::run,
                        time,
                        time,
                        new Random(1)),
                RepairEngine.Pace.forDisks(1, BANDWIDTH, Duration.ofDays(7), movePercent),
                new RepairQueue(time));
    }

    private void readAsClient(int reads) throws Exception {
        try (Work.Scope scope = new Work("A1").enter()) {
            for (int read = 0; read < reads; read++) {
                there.get(there.address(0), 1);
            }
        }
    }

    @Test
    void aMoveGetsItsShareOfTheTimeWhileClientsUseItsSource() throws Exception {
        assertThat(shareOfTime(moving, BUSY, 5)).isBetween(0.045, 0.055);
    }

    /** A move that slows clients down must not take them for gone. */
    @Test
    void aMoveYieldsToSlowClientsToo() throws Exception {
        assertThat(shareOfTime(moving, SLOW, 5)).isLessThan(0.07);
    }

    @Test
    void theBandwidthLimitHoldsForMovesToo() throws Exception {
        assertThat(shareOfTime(moving, BUSY, 100)).isBetween(0.3, 0.45);
    }

    @Test
    void aMoveIsNotHeldBackWithoutClients() throws Exception {
        assertThat(shareOfTime(moving, 0, 5)).isGreaterThan(0.8);
    }

    @Test
    void aMoveThatHasMissedWritesIsARepair() throws Exception {
        assertThat(shareOfTime(moving.withMissedWrites(), BUSY, 5)).isGreaterThan(0.3);
    }
}
