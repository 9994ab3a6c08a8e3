package io.coffer.gateway.feature.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Packing;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Every page is one step long, so that each listing passes through many cursors. */
class LostVolumesTest extends ShelvedObjects {
    private final Verifier verifier = new Verifier(
            metadata,
            new ClusterMapCache(metadata, InstantSource.system(), () -> ClusterMap.EMPTY),
            _ -> Optional.of(store),
            tiers.probe(),
            Ticker.SYSTEM,
            random,
            new Verifier.Budget(Duration.ofHours(1), 1));
    private final LostVolumes volumes = verifier.lostVolumes();

    private void register(Member member, String path, Disk.State state) {
        group.execute(new NodeCommand.RegisterDisk(new Disk(member.disk(), member.node(), path, state, 1, 1), 0));
    }

    private void declareLost(Volume volume, int... slots) {
        for (int slot : slots) {
            register(volume.members().get(slot), "", Disk.State.FAILED);
            store.refusing.put(volume.members().get(slot).disk(), ChunkError.DISK_FAILED);
        }
    }

    private List<String> list() throws Exception {
        LostVolumes.Page page = volumes.first();
        List<LostObject> all = new ArrayList<>(page.objects());
        while (page.next() != null) {
            page = volumes.page(page.next());
            all.addAll(page.objects());
        }
        return all.stream()
                .map(object -> object.state() + " " + object.subject().key())
                .toList();
    }

    private List<String> verify() throws Exception {
        List<String> verdicts = new ArrayList<>();
        for (Cursor next = verifier.begin(new VerifyScope("", "", false, null)); next != null; ) {
            Verifier.Page page = verifier.page(next);
            page.report()
                    .affected()
                    .forEach(object -> verdicts.add(object.damage().worst().verdict() + " "
                            + object.subject().key()));
            next = page.next();
        }
        return verdicts;
    }

    private void assertRefused(Volume volume, boolean discard, String code) {
        assertThatThrownBy(() -> volumes.giveUp(volume.id(), discard))
                .isInstanceOfSatisfying(
                        GiveUpRefusal.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
        assertThat(group.map().volumes()).containsKey(volume.id());
    }

    @Test
    void aVolumeIsGivenUpOnlyAfterItsDisksWereDeclaredLostAndItsObjectsListed() throws Exception {
        put("elsewhere", extent(coded, 10));
        put("old", extent(copies, 10));
        put("old", extent(coded, 10));
        put("partly", extent(coded, 10), extent(copies, 10), extent(copies, 10));
        upload("open", extent(copies, 10));
        declareLost(copies, 0, 1);
        Member last = copies.members().get(2);
        group.execute(new NodeCommand.SetNodeState(last.node(), Node.State.LOST));
        register(last, "/d", Disk.State.FAILED);
        assertThat(list()).isEmpty();
        assertRefused(copies, true, "VolumeNotLost");

        declareLost(copies, 2);
        assertRefused(copies, true, "ObjectsNotListed");
        assertThat(volumes.first().next()).isNotNull();
        assertRefused(copies, true, "ObjectsNotListed");
        assertThat(list()).containsExactly("LOST old", "LOST partly", "LOST open");
        assertThat(volumes.giveUp(copies.id(), false).lost()).isEqualTo(3);
        assertThat(group.map().volumes()).containsOnlyKeys(coded.id());
        group.execute(new NodeCommand.RemoveNode(last.node()));
    }

    @Test
    void aVolumeThatWasClosedAtItsSizeCanBeGivenUp() throws Exception {
        put("old", extent(copies, 10));
        group.execute(new VolumeCommand.UpdateVolume(copies.with(Volume.State.CLOSED), copies.epoch()));
        declareLost(copies, 0, 1, 2);
        assertThat(list()).containsExactly("LOST old");
        volumes.giveUp(copies.id(), false);
        assertThat(group.map().volumes()).containsOnlyKeys(coded.id());
    }

    @Test
    void aDiskThatReturnsAtTheLastMomentStopsTheCommand() throws Exception {
        declareLost(copies, 0, 1, 2);
        list();
        register(copies.members().getFirst(), "/d", Disk.State.HEALTHY);
        long epoch = group.map().volumes().get(copies.id()).epoch();
        assertThatThrownBy(() -> metadata.submit(new VolumeCommand.GiveUpVolume(copies.id(), epoch)))
                .isInstanceOf(RefusedException.class);
        assertThat(group.map().volumes()).containsKey(copies.id());
    }

    @Test
    void aPackedObjectIsReadableWhileItsOwnChunksAreLeft() throws Exception {
        put("first", packed(0, 50));
        put("both", packed(49, 2));
        put("second", packed(50, 50));
        declareLost(coded, 1, 2, 3);
        assertThat(list()).containsExactly("LOST both", "READABLE first", "LOST second");
        assertThat(verify()).containsExactly("LOST both", "DEGRADED first", "LOST second");
        assertRefused(coded, false, "ObjectsReadable");

        store.refusing.put(coded.members().getFirst().disk(), ChunkError.UNAVAILABLE);
        assertThat(list()).containsExactly("LOST both", "UNKNOWN first", "LOST second");
    }

    private ExtentSlice packed(int start, int length) {
        ExtentSlice pack = extent(coded, 100);
        Packing packing = new Packing((int) pack.extentLength(), start, start + 1);
        return new ExtentSlice(pack.extent(), pack.volume(), GROUP, length, 0, length, Seal.NONE, null, 0, packing);
    }

    @Test
    void readableObjectsAreLostOnlyOnDemand() throws Exception {
        put("readable", extent(coded, 10));
        ExtentSlice missed = extent(coded, 10);
        declareLost(coded, 0, 1);
        group.execute(new VolumeCommand.MarkBehind(List.of(new MissedWrite(coded.id(), 1, 2, 1000))));
        put("missed", missed);
        assertThat(list()).containsExactly("READABLE missed", "READABLE readable");
        assertRefused(coded, true, "ObjectsReadable");

        remove(missed, 2);
        store.refusing.put(coded.members().get(3).disk(), ChunkError.UNAVAILABLE);
        assertThat(list()).containsExactly("LOST missed", "UNKNOWN readable");
        assertRefused(coded, true, "VolumeNotLost");

        store.refusing.remove(coded.members().get(3).disk());
        assertThat(list()).containsExactly("LOST missed", "READABLE readable");
        assertRefused(coded, false, "ObjectsReadable");
        assertThatThrownBy(() -> put("late", extent(coded, 10))).hasStackTraceContaining("takes no new extents");

        group.execute(new VolumeCommand.MarkBehind(List.of(new MissedWrite(coded.id(), 2, 3, 1000))));
        assertRefused(coded, true, "ObjectsNotListed");
        list();
        assertThat(volumes.giveUp(coded.id(), true).readable()).isEqualTo(1);
    }
}
