package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.chunk.OpenStore;
import io.coffer.dataserver.disk.DiskDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two disks of one node, and a map that says that the volume is on the second. */
final class StrayChunksTest {
    private static final byte[] BYTES = OpenStore.bytes(1, 1000);

    private final CrashableFileSystem other = new CrashableFileSystem();
    private OpenStore first;
    private OpenStore second;
    private LocalChunkStore ofMembers;
    private StrayChunks strays;
    private ClusterMap map;

    @BeforeEach
    void open() throws Exception {
        first = OpenStore.on(new CrashableFileSystem());
        DiskDirectory.Owner owner =
                new DiskDirectory.Owner(OpenStore.CLUSTER, OpenStore.NODE, null, ClusterMap.EMPTY, null);
        DiskDirectory.open(other, "disk", owner, 1, new Random(2)).close(); // for an id of its own
        second = OpenStore.on(other);
        follow(new ProtectionScheme.Replicated(1));
    }

    /** The second disk has the volume's first slot. The other slots are on disks in these states, which are never asked. */
    private void follow(ProtectionScheme scheme, Disk.State... others) {
        LocalChunkStore store = new LocalChunkStore(List.of(first.disk, second.disk), (_, _) -> {});
        List<Member> members = new ArrayList<>(List.of(new Member(OpenStore.NODE, second.id())));
        List<Disk> disks = new ArrayList<>(List.of(
                new Disk(first.id(), OpenStore.NODE, "/first", Disk.State.HEALTHY, 1, 1),
                new Disk(second.id(), OpenStore.NODE, "/second", Disk.State.HEALTHY, 1, 1)));
        NodeId elsewhere = new NodeId(new UUID(1, 1));
        for (Disk.State state : others) {
            DiskId disk = new DiskId(new UUID(2, members.size()));
            members.add(new Member(elsewhere, disk));
            disks.add(new Disk(disk, elsewhere, "/" + disk, state, 1, 1));
        }
        Volume volume =
                new Volume(OpenStore.VOLUME, OpenStore.EPOCH, scheme.toString(), scheme, Volume.State.OPEN, members);
        map = ClusterMap.of(
                1,
                List.of(new Node(OpenStore.NODE, "site/rack/node", ""), new Node(elsewhere, "site/rack/other", "")),
                disks,
                List.of(volume));
        ofMembers = store;
        strays = new StrayChunks(OpenStore.NODE, store, node -> Optional.of(ofMembers), () -> map);
    }

    @AfterEach
    void close() throws IOException {
        first.close();
        second.close();
    }

    private void sweep() {
        for (int step = 0; step < 10; step++) {
            strays.step();
        }
    }

    @Test
    void aChunkGoesOnceTheMemberInItsSlotHasIt() throws Exception {
        ChunkAddress stray = first.address(1);
        first.put(stray, BYTES);
        second.put(second.address(1), BYTES);
        sweep();
        assertThat(first.store.has(stray)).isFalse();
        assertThat(second.store.has(second.address(1))).isTrue();
    }

    /** The sweep does not look at the map while it waits for a disk that hangs. */
    @Test
    void aChunkGoesThoughItsVolumeCameAndLeftBetweenTwoLooksAtTheMap() throws Exception {
        sweep();
        first.put(first.address(1), BYTES);
        second.put(second.address(1), BYTES);
        Volume before = map.volumes().get(OpenStore.VOLUME);
        Volume back = new Volume(
                before.id(), before.epoch() + 2, before.policy(), before.scheme(), before.state(), before.members());
        map = ClusterMap.of(
                2, List.copyOf(map.nodes().values()), List.copyOf(map.disks().values()), List.of(back));

        sweep();

        assertThat(first.store.has(first.address(1, back.id(), back.epoch()))).isFalse();
        assertThat(second.store.has(second.address(1, back.id(), back.epoch()))).isTrue();
    }

    @Test
    void aChunkThatHadToStayGoesAfterItsSlotWasRepaired() throws Exception {
        first.put(first.address(1), BYTES);
        sweep();
        second.put(second.address(1), BYTES);
        map = ClusterMap.of(
                2,
                List.copyOf(map.nodes().values()),
                List.copyOf(map.disks().values()),
                List.copyOf(map.volumes().values()));

        sweep();

        assertThat(first.store.has(first.address(1))).isFalse();
    }

    @Test
    void aSweepGoesOnAfterTheDiskOfTheSlotWasAway() throws Exception {
        first.put(first.address(1), BYTES);
        second.put(second.address(1), BYTES);
        ofMembers = new LocalChunkStore(List.of(), (_, _) -> {});
        sweep();
        assertThat(first.store.has(first.address(1))).isTrue();

        ofMembers = second.store;
        sweep();
        assertThat(first.store.has(first.address(1))).isFalse();
    }

    @Test
    void aDiskIsSweptWhenItReturns() throws Exception {
        first.put(first.address(1), BYTES);
        second.put(second.address(1), BYTES);
        ofMembers.remove(first.id());
        sweep();
        assertThat(strays.hasWork()).isFalse();

        ofMembers.add(first.disk, Map.of());
        assertThat(strays.hasWork()).isTrue();
        sweep();
        assertThat(first.store.has(first.address(1))).isFalse();
    }

    /** Metadata that were lost and founded again have other volumes under the same numbers. */
    @Test
    void whatNobodyElseHasStaysWhateverTheMapSays() throws Exception {
        ChunkAddress last = first.address(1);
        first.put(last, BYTES);
        sweep();
        assertThat(first.get(last, BYTES.length)).isEqualTo(BYTES);
    }

    /** With one copy of everything nothing else could make the damage good. */
    @Test
    void theLastCopyStaysWhereTheOneInItsSlotIsDamaged() throws Exception {
        ChunkAddress last = first.address(1);
        first.put(last, BYTES);
        second.put(second.address(1), BYTES);
        BitRot.damage(other, BYTES, 0);
        sweep();
        assertThat(first.get(last, BYTES.length)).isEqualTo(BYTES);
    }

    @Test
    void aChunkStaysWhereTheOneInItsSlotIsDamagedAndTheOtherMembersAreTooFewToRebuildIt() throws Exception {
        follow(new ProtectionScheme.ErasureCoded(2, 1), Disk.State.HEALTHY, Disk.State.FAILED);
        ChunkAddress last = first.address(1);
        first.put(last, BYTES);
        second.put(second.address(1), BYTES);
        BitRot.damage(other, BYTES, 0);
        sweep();
        assertThat(first.get(last, BYTES.length)).isEqualTo(BYTES);
    }

    @Test
    void aChunkOfACodeGoesOnlyForTheChunkOfTheSameSlot() throws Exception {
        follow(new ProtectionScheme.ErasureCoded(2, 1), Disk.State.HEALTHY, Disk.State.HEALTHY);
        first.put(first.address(1), BYTES);
        second.put(second.address(1), BYTES);
        first.put(first.address(2), BYTES);
        second.put(new ChunkAddress(second.id(), OpenStore.VOLUME, OpenStore.EPOCH, OpenStore.extent(2), 1), BYTES);
        sweep();
        assertThat(first.store.has(first.address(1))).isFalse();
        assertThat(first.store.has(first.address(2))).isTrue();
    }
}
