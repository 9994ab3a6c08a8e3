package io.coffer.metaserver;

import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.backup.log.LogRun;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.CloseStack;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.metaserver.consensus.GroupImages;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.consensus.ReplicatedState;
import io.coffer.metaserver.restore.RestoreProgress;
import io.coffer.metaserver.store.StoreResources;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies the log of a backup to its images, and makes the groups that were founded or forked meanwhile, as their members did. Used by one thread. */
final class LogReplay {
    private static final long CACHE_BYTES = MemoryBudget.PROCESS.atMost(256 << 20);

    private final FileSystem images;
    private final ReplicatedState.Opener opener;
    private final CloseStack opened;
    private final Map<GroupId, ReplicatedState> states = new HashMap<>();

    /** The groups whose directories belong to this replay. An interrupted one may have left others. */
    private final Set<GroupId> present;

    private LogReplay(FileSystem images, Set<GroupId> groups, CloseStack opened) {
        this.images = images;
        this.present = new HashSet<>(groups);
        this.opened = opened;
        this.opener = MachineState.ofCopies(opened.add(new StoreResources(CACHE_BYTES, CACHE_BYTES / 2)));
    }

    /**
     * @param groups those that have an image
     * @return the groups on the cluster map at the end of the chain
     */
    static Set<GroupId> run(FileSystem images, Set<GroupId> groups, LogChain chain, RestoreProgress progress)
            throws IOException {
        progress.expect(RestoreProgress.Stage.LOG, chain.length());
        CloseStack opened = new CloseStack();
        try {
            LogReplay replay = new LogReplay(images, groups, opened);
            chain.replay((group, entry) -> {
                replay.apply(group, entry);
                progress.advance(1);
            });
            Set<GroupId> listed = replay.openListed();
            opened.closeOrThrow();
            return listed;
        } catch (IOException | RuntimeException e) {
            opened.closeAfter(e);
            throw e;
        }
    }

    private void apply(GroupId group, LogRun.Entry entry) throws IOException {
        ReplicatedState state = stateOf(group);
        if (entry.index() <= state.applied().index()) {
            return;
        }
        Optional<GroupId> before = state.forking();
        try {
            var _ = state.apply(new LogPosition(entry.term(), entry.index()), entry.batch());
        } catch (RuntimeException e) {
            throw new DamagedException(
                    "entry " + entry.index() + " of metadata group " + group.value() + " cannot be applied: " + e);
        }
        Optional<GroupId> child = state.forking();
        if (child.isPresent() && !child.equals(before) && !present.contains(child.get())) {
            makeDirectory(child.get());
            state.checkpoint(pathOf(child.get()));
        }
    }

    private ReplicatedState stateOf(GroupId group) throws IOException {
        ReplicatedState state = states.get(group);
        if (state == null) {
            if (!present.contains(group)) {
                if (group.isForked()) {
                    throw new DamagedException("the log lacks the fork of metadata group " + group.value());
                }
                makeDirectory(group);
            }
            state = opened.add(opener.open(group, pathOf(group)));
            states.put(group, state);
        }
        return state;
    }

    private void makeDirectory(GroupId group) throws IOException {
        images.deleteRecursively(Integer.toString(group.value()));
        images.createDirectories(Integer.toString(group.value()));
        present.add(group);
    }

    private String pathOf(GroupId group) {
        return images.realPath(GroupImages.stateOf(group)).orElseThrow();
    }

    /** A copy becomes its child when it is opened, even if the child has no command yet. */
    private Set<GroupId> openListed() throws IOException {
        try {
            Set<GroupId> listed = stateOf(GroupId.SYSTEM)
                    .answer(new ClusterQuery.GetClusterMap())
                    .map()
                    .groups()
                    .keySet();
            for (GroupId group : listed) {
                var _ = stateOf(group);
            }
            return listed;
        } catch (RefusedException e) {
            throw new IllegalStateException("the map is never refused", e);
        }
    }
}
