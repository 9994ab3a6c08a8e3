package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.chunk.OwnChunks;
import io.coffer.dataserver.disk.CheckCursor;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cross-check of a node with two disks, against computed indexes. Each disk has 300 volumes with members on three other nodes. */
@Tag(Suite.STORAGE)
final class CrossCheckTest {
    private static final Duration PERIOD = Duration.ofHours(10);
    private static final int VOLUMES = 300;
    private static final int CHUNKS = 100_000;
    private static final ProtectionScheme SCHEME = new ProtectionScheme.Replicated(4);

    private final ManualTime time = new ManualTime(Duration.ofDays(30).toMillis());
    private final List<OwnChunks.CheckedDisk> own = Stream.of(disk(0, 0), disk(0, 1))
            .map(id -> new OwnChunks.CheckedDisk(id, CHUNKS, new AtomicReference<>(CheckCursor.NONE)))
            .toList();
    private final ClusterMap map = map();
    private final Set<ChunkAddress> absent = new HashSet<>();
    private final List<ChunkAddress> reported = new ArrayList<>();
    private final Set<NodeId> away = new HashSet<>();
    private Executor threads = Runnable::run;
    private int waitingChunks;
    private long listed;
    private long lookups;
    private RepairEngine engine = start();

    @Test
    void aPassCostsOneLookupForEachChunkAndEndsInTimeDespiteARestart() throws Exception {
        run(Duration.ofHours(3));
        assertThat(own)
                .allSatisfy(disk -> assertThat(disk.cursor().get().done()).isBetween(30_000L, 50_000L));
        time.advance(Duration.ofHours(4));
        engine = start();
        run(Duration.ofHours(2));
        assertThat(engine.done().crossChecked.sum()).isEqualTo(2 * VOLUMES);
        assertThat(listed).isEqualTo(lookups).isEqualTo(2 * CHUNKS);
        assertThat(reported).isEmpty();
        run(Duration.ofHours(2));
        assertThat(listed).as("the next pass").isGreaterThan(2 * CHUNKS);
    }

    @Test
    void allMembersOfAGapAreToldOnceTheyHaveRoomEvenAfterARestart() throws Exception {
        absent.addAll(List.of(chunk(1, 0, 7), chunk(2, 0, 7)));
        waitingChunks = RepairQueue.CAPACITY;
        run(Duration.ofMinutes(5));
        assertThat(reported).isEmpty();
        waitingChunks = 0;
        engine = start();
        run(Duration.ofMinutes(5));
        assertThat(reported).containsExactlyInAnyOrderElementsOf(absent);
        assertThat(engine.done().missing.sum()).isEqualTo(2);
    }

    @Test
    @Tag(Suite.CI)
    void aChunkThatIsDeletedWhileMembersAreComparedStaysDeleted() throws Exception {
        absent.add(chunk(1, 0, 7));
        run(Duration.ofSeconds(40));
        assertThat(lookups).isPositive();
        absent.add(chunk(0, 0, 7));
        run(Duration.ofMinutes(5));
        assertThat(reported).isEmpty();
    }

    @Test
    void anAbsentNodeIsAwaitedAndThenLeftOut() throws Exception {
        away.add(node(1));
        absent.add(chunk(2, 0, 7));
        run(Duration.ofMinutes(20));
        assertThat(lookups).isZero();
        run(Duration.ofMinutes(20));
        assertThat(reported).containsExactlyElementsOf(absent);
    }

    @Test
    void aPassThatLeftANodeOutIsLateUntilThatNodeIsChecked() throws Exception {
        away.add(node(1));
        absent.add(chunk(1, 0, 7));
        run(PERIOD.plusSeconds(100));
        assertThat(own.getFirst().cursor().get().lateSeconds(PERIOD, time.millis()))
                .isEqualTo(100);

        away.clear();
        engine = start();
        run(Duration.ofHours(3));
        assertThat(reported).containsAll(absent);
        assertThat(own.getFirst().cursor().get().lateSeconds(PERIOD, time.millis()))
                .isZero();
    }

    @Test
    void aHangingDiskIsLateAndDelaysNoOther() throws Exception {
        run(Duration.ofSeconds(1));
        threads = _ -> threads = Runnable::run;
        run(PERIOD.plusSeconds(99));
        assertThat(own)
                .extracting(disk -> disk.cursor().get().lateSeconds(PERIOD, time.millis()))
                .containsExactly(100L, 0L);
    }

    private void run(Duration duration) throws InterruptedException {
        long end = time.millis() + duration.toMillis();
        while (time.millis() < end) {
            time.advance(engine.steps().getLast().step());
        }
    }

    private RepairEngine start() {
        OwnChunks store = (OwnChunks) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OwnChunks.class},
                (_, method, arguments) -> answer(method.getName(), arguments));
        return new RepairEngine(
                new RepairEngine.Environment(
                        node(0),
                        store,
                        node -> away.contains(node) ? Optional.empty() : Optional.of(store),
                        () -> map,
                        null,
                        task -> threads.execute(task),
                        time,
                        time,
                        new Random(1)),
                RepairEngine.Pace.forDisks(1, 1 << 20, PERIOD, RepairEngine.Pace.DEFAULT_MOVE_PERCENT),
                new RepairQueue(time));
    }

    /** Any other call, such as a deletion or the listing of a volume, fails the test. */
    private Object answer(String method, Object[] arguments) {
        return switch (method) {
            case "checkedDisks" -> own;
            case "list" -> list((DiskId) arguments[0], (ExtentId) arguments[1], (int) arguments[3]);
            case "has" -> !absent.contains(arguments[0]);
            case "absent" -> {
                List<?> chunks = (List<?>) arguments[0];
                lookups += chunks.size();
                yield chunks.stream().filter(absent::contains).toList();
            }
            case "reportMissing" -> reported.add((ChunkAddress) arguments[0]);
            case "disks" ->
                List.of(TestValues.diskStatus(disk(1, 0), "", Disk.State.HEALTHY, 1, 1, 1, 1, "")
                        .withRepair(new RepairReport(0, waitingChunks, List.of())));
            default -> throw new AssertionError(method);
        };
    }

    private List<ChunkDescriptor> list(DiskId disk, ExtentId after, int limit) {
        List<ChunkDescriptor> page = IntStream.range(after == null ? 0 : (int) after.low() + 1, CHUNKS)
                .limit(limit)
                .mapToObj(number ->
                        new ChunkDescriptor(chunk(0, disk.equals(disk(0, 0)) ? 0 : 1, number), SCHEME, 1, 1))
                .toList();
        listed += page.size();
        return page;
    }

    private static ChunkAddress chunk(int node, int disk, int number) {
        return new ChunkAddress(
                disk(node, disk),
                new VolumeId(1L + disk * VOLUMES + number % VOLUMES),
                1,
                new ExtentId(1, number),
                node);
    }

    private static NodeId node(int number) {
        return new NodeId(new UUID(1, number));
    }

    private static DiskId disk(int node, int number) {
        return new DiskId(new UUID(node, number));
    }

    private static ClusterMap map() {
        return ClusterMap.of(
                1,
                IntStream.range(0, 4)
                        .mapToObj(node -> new Node(node(node), "", ""))
                        .toList(),
                IntStream.range(0, 8)
                        .mapToObj(i -> new Disk(disk(i / 2, i % 2), node(i / 2), "", Disk.State.HEALTHY, 1, 1))
                        .toList(),
                IntStream.range(0, 2 * VOLUMES)
                        .mapToObj(i -> new Volume(
                                new VolumeId(1L + i),
                                1,
                                SCHEME.toString(),
                                SCHEME,
                                Volume.State.OPEN,
                                IntStream.range(0, 4)
                                        .mapToObj(node -> new Member(node(node), disk(node, i / VOLUMES)))
                                        .toList()))
                        .toList());
    }
}
