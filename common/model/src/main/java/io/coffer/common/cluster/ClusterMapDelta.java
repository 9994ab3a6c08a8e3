package io.coffer.common.cluster;

import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The difference between two revisions of the cluster map. Immutable.
 *
 * @param from the revision that it applies to; 0 for a full map, which replaces any revision
 */
public record ClusterMapDelta(
        long from,
        long revision,
        Changes<NodeId, Node> nodes,
        Changes<DiskId, Disk> disks,
        Changes<VolumeId, Volume> volumes,
        Changes<GroupId, MetadataGroup> groups,
        Changes<NodeId, RemovedNode> removed,
        Changes<String, ProtectionPolicy> policies) {
    public ClusterMapDelta {
        if (from < 0 || revision < from) {
            throw new IllegalArgumentException("from revision " + from + " to " + revision);
        }
    }

    /** Entries of one kind that were added or replaced, and those that are gone. */
    public record Changes<K, V>(Map<K, V> changed, Set<K> removed) {
        public Changes {
            changed = OrderedMap.of(changed);
            removed = Set.copyOf(removed);
        }

        public boolean isEmpty() {
            return changed.isEmpty() && removed.isEmpty();
        }

        /** The keys of the changed and the removed entries. */
        public Stream<K> keys() {
            return Stream.concat(changed.keySet().stream(), removed.stream());
        }

        private Map<K, V> applyTo(Map<K, V> before) {
            return OrderedMap.of(before).with(changed, removed);
        }

        private Changes<K, V> then(Changes<K, V> next) {
            if (next.isEmpty()) {
                return this;
            }
            Set<K> gone = new HashSet<>(removed);
            gone.removeAll(next.changed.keySet());
            gone.addAll(next.removed);
            return new Changes<>(next.applyTo(changed), gone);
        }
    }

    /** Returns a delta that contains the full map. */
    public static ClusterMapDelta full(ClusterMap map) {
        return new ClusterMapDelta(
                0,
                map.revision(),
                new Changes<>(map.nodes(), Set.of()),
                new Changes<>(map.disks(), Set.of()),
                new Changes<>(map.volumes(), Set.of()),
                new Changes<>(map.groups(), Set.of()),
                new Changes<>(map.removed(), Set.of()),
                new Changes<>(map.policies(), Set.of()));
    }

    public boolean isFull() {
        return from == 0;
    }

    /** Whether the delta changes no entry. */
    public boolean isEmpty() {
        return nodes.isEmpty()
                && disks.isEmpty()
                && volumes.isEmpty()
                && groups.isEmpty()
                && removed.isEmpty()
                && policies.isEmpty();
    }

    /**
     * The map after the change.
     *
     * @throws IllegalArgumentException if it applies to another revision
     */
    public ClusterMap applyTo(ClusterMap map) {
        ClusterMap before = isFull() ? ClusterMap.EMPTY : map;
        if (before.revision() != from) {
            throw new IllegalArgumentException("a change from revision " + from + ", not " + before.revision());
        }
        return new ClusterMap(
                revision,
                nodes.applyTo(before.nodes()),
                disks.applyTo(before.disks()),
                VolumeTable.of(before.volumes()).after(volumes),
                groups.applyTo(before.groups()),
                removed.applyTo(before.removed()),
                policies.applyTo(before.policies()));
    }

    /** Merges this delta with the following one. */
    public ClusterMapDelta then(ClusterMapDelta next) {
        if (next.isFull()) {
            return next;
        }
        if (next.from != revision) {
            throw new IllegalArgumentException("a change from revision " + next.from + " behind " + revision);
        }
        return new ClusterMapDelta(
                from,
                next.revision,
                nodes.then(next.nodes),
                disks.then(next.disks),
                volumes.then(next.volumes),
                groups.then(next.groups),
                removed.then(next.removed),
                policies.then(next.policies));
    }
}
