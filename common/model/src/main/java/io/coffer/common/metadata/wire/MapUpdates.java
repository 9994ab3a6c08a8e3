package io.coffer.common.metadata.wire;

import io.coffer.common.cluster.ClusterMapDelta;
import io.coffer.common.cluster.ClusterMapDelta.Changes;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.cluster.Volume;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.proto.rpc.MetadataMessages.MapUpdate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Splits changes of the cluster map into messages of bounded size, and reassembles them. An instance gathers the
 * messages of one stream.
 */
public final class MapUpdates {
    /**
     * The most rows in one message. They stay below a megabyte, because the largest row, a volume of 32 members, has
     * little more than a kilobyte.
     */
    static final int ROWS_PER_MESSAGE = 700;

    private final List<MapUpdate> parts = new ArrayList<>();

    /** The messages of a change, at least one. */
    public static List<MapUpdate> encode(ClusterMapDelta delta) {
        Splitter out = new Splitter(delta);
        out.addAll(delta.nodes().changed().values(), (m, node) -> m.addNodes(node.toMessage()));
        out.addAll(delta.disks().changed().values(), (m, disk) -> m.addDisks(disk.toMessage()));
        out.addAll(delta.volumes().changed().values(), (m, volume) -> m.addVolumes(volume.toMessage()));
        out.addAll(delta.groups().changed().values(), (m, group) -> m.addGroups(group.toMessage()));
        out.addAll(delta.removed().changed().values(), (m, node) -> m.addGone(node.toMessage()));
        out.addAll(delta.policies().changed().values(), (m, policy) -> m.addPolicies(policy.toMessage()));
        out.addAll(delta.nodes().removed(), (m, node) -> m.addRemovedNodes(IdCodec.encode(node)));
        out.addAll(delta.disks().removed(), (m, disk) -> m.addRemovedDisks(IdCodec.encode(disk)));
        out.addAll(delta.volumes().removed(), (m, volume) -> m.addRemovedVolumes(volume.value()));
        out.addAll(delta.groups().removed(), (m, group) -> m.addRemovedGroups(group.value()));
        out.addAll(delta.policies().removed(), MapUpdate.Builder::addRemovedPolicies);
        return out.end();
    }

    private static final class Splitter {
        private final ClusterMapDelta delta;
        private final List<MapUpdate> done = new ArrayList<>();
        private MapUpdate.Builder current;
        private int rows;

        Splitter(ClusterMapDelta delta) {
            this.delta = delta;
            this.current = begin();
        }

        private MapUpdate.Builder begin() {
            return MapUpdate.newBuilder().setFrom(delta.from()).setRevision(delta.revision());
        }

        <T> void addAll(Iterable<T> entries, BiConsumer<MapUpdate.Builder, T> add) {
            for (T entry : entries) {
                if (rows == ROWS_PER_MESSAGE) {
                    done.add(current.setMore(true).build());
                    current = begin();
                    rows = 0;
                }
                add.accept(current, entry);
                rows++;
            }
        }

        List<MapUpdate> end() {
            done.add(current.build());
            return done;
        }
    }

    /**
     * Takes the next message of the stream.
     *
     * @return the change that it completes; empty if there are more messages to come
     * @throws IllegalArgumentException if the message doesn't belong to those before it
     */
    public Optional<ClusterMapDelta> add(MapUpdate message) {
        if (!parts.isEmpty()
                && (parts.getFirst().getFrom() != message.getFrom()
                        || parts.getFirst().getRevision() != message.getRevision())) {
            throw new IllegalArgumentException("parts of two updates");
        }
        parts.add(message);
        if (message.getMore()) {
            return Optional.empty();
        }
        ClusterMapDelta delta = new ClusterMapDelta(
                message.getFrom(),
                message.getRevision(),
                gather(
                        part -> Messages.map(part.getNodesList(), Node::fromMessage),
                        Node::id,
                        part -> Messages.map(part.getRemovedNodesList(), IdCodec::node)),
                gather(
                        part -> Messages.map(part.getDisksList(), Disk::fromMessage),
                        Disk::id,
                        part -> Messages.map(part.getRemovedDisksList(), IdCodec::disk)),
                gather(
                        part -> Messages.map(part.getVolumesList(), Volume::fromMessage),
                        Volume::id,
                        part -> Messages.map(part.getRemovedVolumesList(), VolumeId::new)),
                gather(
                        part -> Messages.map(part.getGroupsList(), MetadataGroup::fromMessage),
                        MetadataGroup::id,
                        part -> Messages.map(part.getRemovedGroupsList(), GroupId::new)),
                gather(
                        part -> Messages.map(part.getGoneList(), RemovedNode::fromMessage),
                        RemovedNode::id,
                        part -> List.of()),
                gather(
                        part -> Messages.map(part.getPoliciesList(), ProtectionPolicy::fromMessage),
                        ProtectionPolicy::name,
                        MapUpdate::getRemovedPoliciesList));
        parts.clear();
        return Optional.of(delta);
    }

    private <K, V> Changes<K, V> gather(
            Function<MapUpdate, List<V>> changed, Function<V, K> key, Function<MapUpdate, List<K>> removed) {
        Map<K, V> rows = new HashMap<>();
        Set<K> gone = new HashSet<>();
        for (MapUpdate part : parts) {
            changed.apply(part).forEach(row -> rows.put(key.apply(row), row));
            gone.addAll(removed.apply(part));
        }
        return new Changes<>(rows, gone);
    }
}
