package io.coffer.dataserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.cluster.ClusterMapReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk in the directory "disk" has one chunk, and belongs to a node that has stopped but still counts as up. */
final class DiskAdoptionTest {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(1, 1));
    private static final Node FORMER = node(1);
    private static final Node NEW = node(2);
    private static final Node THIRD = node(3);
    private static final VolumeId VOLUME = new VolumeId(1);
    private static final ProtectionScheme SCHEME = new ProtectionScheme.Replicated(1);
    private static final byte[] BYTES = "the only copy".getBytes(StandardCharsets.UTF_8);
    private static final DataServerOptions OPTIONS = new DataServerOptions(
            new DiskOptions(1 << 20, 64 << 10, 0, 64 << 10, 64 << 10),
            8 << 20,
            8 << 20,
            DataServerOptions.DEFAULT.maintenance());

    @TempDir
    private Path root;

    private final ManualTime time = new ManualTime(1_700_000_000_000L);
    private final Random random = new Random(5);

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(time).upgraded();

    private final SystemGroup group = new SystemGroup(metadata, time, random);
    private final DataServer.Surroundings surroundings = new DataServer.Surroundings(
            path -> RealFileSystem.at(root.resolve(path)), time, time, random, (chunk, what) -> {});
    private final List<DataServer> running = new ArrayList<>();
    private DiskId disk;

    private static Node node(int number) {
        return new Node(new NodeId(new UUID(2, number)), "site/rack/" + number, "");
    }

    @BeforeEach
    void fill() throws Exception {
        DataServer server = start(FORMER, "disk");
        disk = server.disks().getFirst().disk();
        metadata.execute(new VolumeCommand.CreateVolume(
                new Volume(VOLUME, 1, "replica-1", SCHEME, Volume.State.OPEN, List.of(new Member(FORMER.id(), disk)))));
        write(server, 1);
        stop();
    }

    @AfterEach
    void stop() {
        running.forEach(DataServer::close);
        running.clear();
    }

    private DiskAdoption adoption(Node node, String... paths) {
        return new DiskAdoption(List.of(paths), CLUSTER, node, group, surroundings);
    }

    /** Does what the process of a dataserver does. */
    private DataServer start(Node node, String... paths) throws Exception {
        DiskAdoption adoption = adoption(node, paths);
        time.advance(DiskAdoption.PATIENCE);
        DataServer server = open(adoption.attempt().orElseThrow(), node, paths);
        new NodeRegistration(group, server.chunkStore()).run(node);
        return server;
    }

    private DataServer open(ClusterMap map, Node node, String... paths) {
        List<DiskConfig> configs = Stream.of(paths)
                .map(path -> DiskConfig.of(path, node.id(), map))
                .toList();
        running.add(DataServer.openOwn(configs, CLUSTER, node.id(), OPTIONS, surroundings));
        return running.getLast();
    }

    private void look(DataServer server, Node node) throws InterruptedException {
        new MissingDisks(server, node.id(), group, Threads.PLATFORM).look();
    }

    private void down(Node node) {
        metadata.execute(new NodeCommand.SetNodeState(node.id(), Node.State.DOWN));
    }

    private Volume volume() {
        return metadata.map().volumes().get(VOLUME);
    }

    private Member member() {
        return volume().members().getFirst();
    }

    private ChunkAddress address(long extent) {
        return new ChunkAddress(disk, VOLUME, volume().epoch(), new ExtentId(extent << 16, extent), 0);
    }

    private void write(DataServer server, long extent) throws Exception {
        BlockChecksums checksums = new BlockChecksums();
        checksums.update(ByteBuffer.wrap(BYTES));
        try (ChunkWriter writer =
                server.chunkStore().create(new ChunkDescriptor(address(extent), SCHEME, BYTES.length, BYTES.length))) {
            writer.write(ByteBuffer.wrap(BYTES));
            writer.commit(checksums.result()).get();
        }
        stop();
        // The next start reports how far the disk is.
        start(FORMER, "disk");
    }

    private void assertServes(DataServer server, Node node) throws Exception {
        assertThat(member().location()).isEqualTo(new Member.Location(node.id(), disk));
        ByteBuffer read = ByteBuffer.allocate(BYTES.length);
        server.chunkStore().read(address(1), 0, read);
        assertThat(read.array()).isEqualTo(BYTES);
    }

    private void copy(String from, String to) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve(from))) {
            for (Path file : files.toList()) {
                Files.copy(file, root.resolve(to).resolve(root.resolve(from).relativize(file)));
            }
        }
    }

    private Map<Path, Integer> contents(String path) throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root.resolve(path))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }

    @Test
    void aNewNodeAdoptsTheDiskOnceItsFormerNodeIsDown() throws Exception {
        assertThat(adoption(NEW, "disk").attempt()).isEmpty();
        down(FORMER);
        assertServes(start(NEW, "disk"), NEW);
        assertThat(volume().epoch()).isEqualTo(2);
        assertThat(member().isCurrent()).isFalse();
        assertThat(member().isBehindFromTheStart()).isFalse();
        assertThat(DiskIdentity.decode(Files.readAllBytes(root.resolve("disk/identity")))
                        .node())
                .isEqualTo(NEW.id());
        metadata.execute(new NodeCommand.RemoveNode(FORMER.id()));
        assertThat(metadata.map().disks()).containsOnlyKeys(disk);
    }

    @Test
    void anInterruptedAdoptionIsFinishedByTheNextStart() throws Exception {
        down(FORMER);
        for (Interceptor failure : List.of(Interceptor.unavailable(), Interceptor.losingAnswers())) {
            metadata.intercept(failure.when(call -> call.message() instanceof NodeCommand.AdoptDisks));
            assertThatThrownBy(() -> adoption(NEW, "disk").attempt()).isInstanceOf(MetadataUnavailableException.class);
        }
        metadata.intercept(Interceptor.NONE);
        assertServes(start(NEW, "disk"), NEW);
        stop();
        assertServes(start(NEW, "disk"), NEW);
        assertThat(volume().epoch()).isEqualTo(2);
    }

    @Test
    void aCloneOfADiskInUseIsLeftUntouchedAndTheOtherDisksServe() throws Exception {
        copy("disk", "clone");
        Map<Path, Integer> before = contents("clone");
        DataServer server = start(NEW, "clone", "empty");
        assertThat(server.disks()).extracting(DiskStatus::path).containsExactly("empty");
        assertThat(server.unavailable().getFirst().reason()).contains("may be a copy");
        assertThat(server.metrics().value("coffer.disks.unopened")).isOne();
        assertThatThrownBy(() -> group.submit(new NodeCommand.ReassignDisk(disk, NEW.id())))
                .hasMessageContaining("NODE_IN_USE");

        down(FORMER);
        look(server, NEW);
        stop();
        start(NEW, "clone", "empty");
        assertThat(member().node()).isEqualTo(FORMER.id());
        assertThat(contents("clone")).isEqualTo(before);
    }

    @Test
    void anOldImageIsAdoptedOnlyByAnOperatorAndThenCountsAsEmpty() throws Exception {
        copy("disk", "image");
        write(start(FORMER, "disk"), 2);
        stop();
        down(FORMER);
        DataServer server = start(NEW, "image");
        assertThat(server.disks()).isEmpty();
        assertThat(server.unavailable().getFirst().reason()).contains("coffer admin disk adopt " + disk);

        metadata.execute(new NodeCommand.ReassignDisk(disk, NEW.id()));
        look(server, NEW);
        assertServes(server, NEW);
        assertThat(member().isBehindFromTheStart()).isTrue();
    }

    @Test
    void theCopyThatAnAdoptionLeavesBehindIsNeverUsedAgain() throws Exception {
        copy("disk", "clone");
        DataServer frozen = start(FORMER, "disk");
        ClusterMap before = metadata.map();
        down(FORMER);
        DataServer adopter = start(NEW, "clone");
        adopter.obeying(() -> before).get();
        assertServes(adopter, NEW);

        frozen.obeying(metadata::map).get();
        assertThat(frozen.disks()).extracting(DiskStatus::state).containsExactly(Disk.State.FAILED);
        stop();
        down(NEW);
        assertThat(start(FORMER, "disk").disks()).isEmpty();
        assertThat(start(THIRD, "disk").disks()).isEmpty();
        assertThat(member().node()).isEqualTo(NEW.id());
    }

    @Test
    void aNodeThatHasDisksAdoptsAnotherOneOnlyOnAnOperatorsCommand() throws Exception {
        start(NEW, "own");
        stop();
        down(FORMER);
        metadata.execute(new NodeCommand.AdoptDisks(
                NEW.id(), List.of(new NodeCommand.AdoptDisks.Found(disk, FORMER.id(), "disk", 1000)), List.of()));
        DataServer server = start(NEW, "own", "disk");
        look(server, NEW);
        assertThat(server.disks()).hasSize(1);

        metadata.execute(new NodeCommand.ReassignDisk(disk, NEW.id()));
        look(server, NEW);
        metadata.execute(new NodeCommand.ReassignDisk(disk, NEW.id()));
        assertServes(server, NEW);
        assertThat(server.unavailable()).isEmpty();
    }

    @Test
    void emptyMountPointsStayEmptyOnBothNodes() throws Exception {
        Files.move(root.resolve("disk"), root.resolve("moved"));
        down(FORMER);
        look(start(NEW, "moved", "unmounted"), NEW);
        look(start(FORMER, "disk"), FORMER);
        assertThat(root.resolve("unmounted")).doesNotExist();
        assertThat(root.resolve("disk")).doesNotExist();
    }

    @Test
    void anAdoptedDiskOpensUnderTheMapOfAnEarlierBackup() throws Exception {
        down(FORMER);
        ClusterMap backup = metadata.map();
        start(NEW, "disk");
        stop();
        // A restore tells its map and takes no command.
        metadata.intercept((call, proceed) -> call.message() instanceof ClusterQuery.GetClusterMap
                ? CompletableFuture.completedFuture(new ClusterMapReply(backup))
                : CompletableFuture.failedFuture(MetadataUnavailableException.notHere("a restore is under way")));
        assertThat(open(adoption(NEW, "disk").attempt().orElseThrow(), NEW, "disk")
                        .disks())
                .hasSize(1);
    }

    /** The disk names its adopter, which a restore has forgotten. The process of that node ends when it has opened no disk. */
    @Test
    void anOperatorCanReturnADiskToAnAdopterThatTheRestoredMapLacks() throws Exception {
        Files.write(root.resolve("disk/identity"), new DiskIdentity(CLUSTER, NEW.id(), disk, 1).encode());
        down(FORMER);
        DataServer refused = open(adoption(NEW, "disk").attempt().orElseThrow(), NEW, "disk");
        assertThat(refused.disks()).isEmpty();
        assertThat(refused.unavailable().getFirst().reason()).contains("coffer admin disk adopt " + disk);

        group.submit(new NodeCommand.ReassignDisk(disk, NEW.id()));

        assertServes(start(NEW, "disk"), NEW);
    }

    @Test
    void directoriesOfAnotherClusterOtherFilesAndTwinsAreLeftOut() throws Exception {
        copy("disk", "twin");
        copy("disk", "alien");
        Files.write(
                root.resolve("alien/identity"),
                new DiskIdentity(new ClusterId(new UUID(9, 9)), FORMER.id(), disk, 1).encode());
        Files.createDirectories(root.resolve("photos/holiday"));
        down(FORMER);
        assertThat(start(NEW, "disk", "twin", "alien", "photos", "a").disks())
                .extracting(DiskStatus::path)
                .containsExactly("a");
        assertThat(start(FORMER, "disk", "twin", "b").disks())
                .extracting(DiskStatus::path)
                .containsExactly("b");
        assertThat(member().node()).isEqualTo(FORMER.id());
    }
}
