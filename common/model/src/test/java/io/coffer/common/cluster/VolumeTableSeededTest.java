package io.coffer.common.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMapDelta.Changes;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.suite.Seeds;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** After random deltas, every index of a cluster map equals a scan of its volumes, and earlier maps are unchanged. */
final class VolumeTableSeededTest {
    private final long seed = Seeds.one();
    private final Random random = new Random(seed);
    private final Map<VolumeId, Volume> model = new TreeMap<>();

    @Test
    void theIndexesFollowTheDeltas() {
        System.out.println("VolumeTableSeededTest -Dseed=" + seed);
        ClusterMap map = ClusterMap.EMPTY;
        for (int step = 0; step < 600; step++) {
            ClusterMap before = map;
            Map<VolumeId, Volume> old = new HashMap<>(model);
            Volume one = volume();
            Changes<VolumeId, Volume> changes = new Changes<>(Map.of(one.id(), one), Set.of(id()));
            model.keySet().removeAll(changes.removed());
            model.putAll(changes.changed());
            Member.Location place = location();
            map = new ClusterMapDelta(
                            step,
                            step + 1,
                            new Changes<>(Map.of(), Set.of()),
                            new Changes<>(Map.of(), Set.of()),
                            changes,
                            new Changes<>(Map.of(), Set.of()),
                            new Changes<>(Map.of(), Set.of()),
                            new Changes<>(Map.of(), Set.of()))
                    .applyTo(before)
                    .with(new Node(place.node(), "s/r/h", "")
                            .withState(rarely() ? Node.State.DOWN : Node.State.UP)
                            .withDraining(rarely()))
                    .with(new Disk(
                                    place.disk(),
                                    place.node(),
                                    "/d",
                                    rarely() ? Disk.State.FAILED : Disk.State.HEALTHY,
                                    1,
                                    1)
                            .withDraining(rarely()));

            assertThat(before.volumes()).isEqualTo(old);
            assertThat(map.volumes()).isEqualTo(model);
            assertThat(map.volumesSince(before).keys())
                    .hasSameElementsAs(changes.keys()
                            .filter(id -> !Objects.equals(old.get(id), model.get(id)))
                            .toList());
            assertIndexes(map, place);
        }
    }

    private void assertIndexes(ClusterMap map, Member.Location place) {
        assertThat(map.volumesOn(place.disk()))
                .isEqualTo(scan(member -> place.equals(member.location()) || place.equals(member.previous())));
        assertThat(map.volumesOn(place.node()))
                .isEqualTo(scan(member -> member.node().equals(place.node())
                        || member.previous() != null && member.previous().node().equals(place.node())));
        assertThat(map.volumesBehindOn(place.node()))
                .isEqualTo(scan(member -> !member.isCurrent() && member.node().equals(place.node())));
        assertThat(map.volumesBehind()).isEqualTo(scan(member -> !member.isCurrent()));
        assertThat(map.unsettledVolumes())
                .isEqualTo(scan(member ->
                        !member.isCurrent() || !map.answers(member.location()) || map.isDraining(member.disk())));
        assertThat(map.openVolumes("a"))
                .isEqualTo(model.values().stream()
                        .filter(volume -> volume.state() == Volume.State.OPEN
                                && volume.policy().equals("a"))
                        .sorted(Comparator.comparing(
                                volume -> volume.disks().getFirst().value()))
                        .toList());
    }

    private List<Volume> scan(Predicate<Member> wanted) {
        return model.values().stream()
                .filter(volume -> volume.members().stream().anyMatch(wanted))
                .toList();
    }

    private boolean rarely() {
        return random.nextInt(8) == 0;
    }

    /** Many of these ids share a bucket or a hash code. */
    private VolumeId id() {
        return new VolumeId((random.nextLong(2) << 32) + (random.nextInt(2) << 10) + random.nextInt(1, 60));
    }

    private Member.Location location() {
        int disk = random.nextInt(12);
        return new Member.Location(new NodeId(new UUID(1, disk / 2)), new DiskId(new UUID(2, disk)));
    }

    private Member member() {
        Member.Location place = location();
        return new Member(
                place.node(), place.disk(), rarely() ? 1 : 0, random.nextBoolean() ? location() : null, false);
    }

    private Volume volume() {
        return new Volume(
                id(),
                1,
                rarely() ? "b" : "a",
                new ProtectionScheme.Replicated(2),
                rarely() ? Volume.State.CLOSED : Volume.State.OPEN,
                List.of(member(), member()));
    }
}
