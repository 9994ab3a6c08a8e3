package io.coffer.common.cluster;

import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The volumes of a cluster map together with their indexes, which each delta carries forward. Immutable. */
final class VolumeTable extends AbstractMap<VolumeId, Volume> {
    private static final VolumeTable EMPTY = new VolumeTable();

    final OrderedMap<VolumeId, Volume> byId;
    final VolumeIndex<DiskId> byDisk;
    final VolumeIndex<NodeId> byNode;
    final VolumeIndex<NodeId> behindByNode;
    final VolumeIndex<String> openByKind;
    final VolumeIndex<ClassOnDisk> byClassOnDisk;

    /** A disk, and the class of some volumes that have a member on it. */
    record ClassOnDisk(DiskClass diskClass, DiskId disk) {}

    private VolumeTable() {
        byId = OrderedMap.of(Map.of());
        byDisk = new VolumeIndex<>(volume -> keys(volume, Member.Location::disk));
        byNode = new VolumeIndex<>(volume -> keys(volume, Member.Location::node));
        behindByNode = new VolumeIndex<>(VolumeTable::nodesBehind);
        byClassOnDisk = new VolumeIndex<>(VolumeTable::classOnDisks);
        openByKind =
                new VolumeIndex<>(volume -> volume.state() == Volume.State.OPEN ? List.of(volume.policy()) : List.of());
    }

    private VolumeTable(VolumeTable before, ClusterMapDelta.Changes<VolumeId, Volume> changes) {
        byId = before.byId.with(changes.changed(), changes.removed());
        Comparator<VolumeId> ascending = Comparator.naturalOrder();
        Comparator<VolumeId> byFirstDisk = Comparator.comparing(
                id -> require(id).members().getFirst().disk().value());
        byDisk = before.byDisk.after(before, changes, ascending);
        byNode = before.byNode.after(before, changes, ascending);
        behindByNode = before.behindByNode.after(before, changes, ascending);
        byClassOnDisk = before.byClassOnDisk.after(before, changes, ascending);
        openByKind = before.openByKind.after(before, changes, byFirstDisk.thenComparing(ascending));
    }

    /** Indexes a map, unless it is already a {@code VolumeTable}. */
    static VolumeTable of(Map<VolumeId, Volume> volumes) {
        return volumes instanceof VolumeTable table
                ? table
                : EMPTY.after(new ClusterMapDelta.Changes<>(volumes, Set.of()));
    }

    VolumeTable after(ClusterMapDelta.Changes<VolumeId, Volume> changes) {
        return changes.isEmpty() ? this : new VolumeTable(this, changes);
    }

    private static <K> List<K> keys(Volume volume, Function<Member.Location, K> key) {
        List<K> keys = new ArrayList<>();
        for (Member member : volume.members()) {
            addOnce(keys, key.apply(member.location()));
            if (member.previous() != null) {
                addOnce(keys, key.apply(member.previous()));
            }
        }
        return keys;
    }

    private static List<ClassOnDisk> classOnDisks(Volume volume) {
        DiskClass diskClass = volume.diskClass();
        List<ClassOnDisk> keys = new ArrayList<>();
        volume.members().forEach(member -> addOnce(keys, new ClassOnDisk(diskClass, member.disk())));
        return keys;
    }

    private static List<NodeId> nodesBehind(Volume volume) {
        List<NodeId> nodes = new ArrayList<>();
        for (Member member : volume.members()) {
            if (!member.isCurrent()) {
                addOnce(nodes, member.node());
            }
        }
        return nodes;
    }

    private static <K> void addOnce(List<K> keys, K key) {
        if (!keys.contains(key)) {
            keys.add(key);
        }
    }

    Volume require(VolumeId id) {
        return Objects.requireNonNull(byId.get(id));
    }

    @Override
    public @Nullable Volume get(Object key) {
        return byId.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return byId.containsKey(key);
    }

    @Override
    public Set<Entry<VolumeId, Volume>> entrySet() {
        return byId.entrySet();
    }
}
