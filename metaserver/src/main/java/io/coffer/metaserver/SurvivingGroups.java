package io.coffer.metaserver;

import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.metaserver.consensus.GroupImages;
import io.coffer.metaserver.consensus.ReplicatedState;
import io.coffer.metaserver.consensus.StoppedMember;
import io.coffer.metaserver.consensus.StoredGroups;
import io.coffer.metaserver.store.StoreFiles;
import io.coffer.metaserver.store.StoreResources;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The newest states of all groups on a stopped metaserver, as the files of a backup. Closing deletes these files. Used by one thread. */
public final class SurvivingGroups implements Closeable {
    /** A metaserver deletes this directory at its start. */
    private static final String DIRECTORY = "images";

    private static final long CACHE_BYTES = MemoryBudget.PROCESS.atMost(128 << 20);

    private final FileSystem metadata;
    private final FileSystem images;
    private final SortedMap<GroupId, Long> applied = new TreeMap<>();
    private Optional<ByteBuffer> recoveryKeys = Optional.empty();
    private int version;
    private long timeMillis;

    private SurvivingGroups(FileSystem metadata) {
        this.metadata = metadata;
        this.images = metadata.subdirectory(DIRECTORY);
    }

    /** @throws IOException with the reason if the metaserver is no current member of every group, so that its states do not fit together */
    public static SurvivingGroups take(FileSystem metadata, MetaServerIdentity self) throws IOException {
        SurvivingGroups taken = new SurvivingGroups(metadata);
        metadata.deleteRecursively(DIRECTORY);
        try (StoreResources resources = new StoreResources(CACHE_BYTES, CACHE_BYTES / 2)) {
            taken.takeAll(self, resources);
            return taken;
        } catch (IOException | RefusedException | RuntimeException e) {
            taken.close();
            throw new IOException(String.valueOf(e.getMessage()), e);
        }
    }

    private void takeAll(MetaServerIdentity self, StoreResources resources) throws IOException, RefusedException {
        ReplicatedState.Opener opener = MachineState.ofCopies(resources);
        Map<GroupId, Long> stored = StoredGroups.lastEntries(metadata, self.cluster());
        Deque<GroupId> left = new ArrayDeque<>(List.of(GroupId.SYSTEM));
        while (!left.isEmpty()) {
            GroupId group = left.remove();
            if (!stored.containsKey(group)) {
                throw new IOException("it has no member of the metadata group " + group.value());
            }
            String work = group.value() + "/work";
            images.createDirectories(Integer.toString(group.value()));
            try (ReplicatedState state =
                    StoppedMember.openNewest(metadata, self.cluster(), group, opener, path(work))) {
                state.checkpoint(path(GroupImages.stateOf(group)));
                // The position of a backup counts Raft's own entries, which a state does not.
                applied.put(group, Math.max(state.applied().index(), stored.get(group)));
                version = Math.max(version, state.version());
                timeMillis = Math.max(timeMillis, state.timeMillis());
                if (group.isSystem()) {
                    ClusterMap map =
                            state.answer(new ClusterQuery.GetClusterMap()).map();
                    requireCurrent(map, self.node());
                    left.addAll(map.bucketGroups());
                    recoveryKeys = keysIn(state);
                }
            }
            images.deleteRecursively(work);
        }
    }

    private static void requireCurrent(ClusterMap map, NodeId self) throws IOException {
        for (MetadataGroup group : map.groups().values()) {
            if (!group.members().contains(self) || group.behind().contains(self)) {
                throw new IOException("it was no current member of the metadata group "
                        + group.id().value());
            }
        }
    }

    private static Optional<ByteBuffer> keysIn(ReplicatedState system) {
        try {
            return Optional.of(system.answer(new ClusterQuery.GetDocument(ValueNames.RECOVERY_KEYS))
                    .value());
        } catch (RefusedException e) {
            return Optional.empty();
        }
    }

    private String path(String name) {
        return images.realPath(name).orElseThrow();
    }

    /** The sealed value; empty if the cluster keeps no backup on its disks. */
    public Optional<ByteBuffer> recoveryKeys() {
        return recoveryKeys;
    }

    /** The time of the last command. */
    public long timeMillis() {
        return timeMillis;
    }

    /** Verifies the files and adds them to a backup. Returns its point. */
    public ClusterPoint addTo(BackupWriter writer, String prefix, String release) throws IOException {
        for (GroupId group : applied.keySet()) {
            for (String name : images.list(GroupImages.stateOf(group))) {
                String file = GroupImages.stateOf(group) + "/" + name;
                StoreFiles.verifyFile(path(file));
                try (StorageFile open = images.open(file, OpenMode.READ)) {
                    writer.add(prefix + file, open);
                }
            }
        }
        return new ClusterPoint(release, version, applied);
    }

    @Override
    public void close() throws IOException {
        metadata.deleteRecursively(DIRECTORY);
    }
}
