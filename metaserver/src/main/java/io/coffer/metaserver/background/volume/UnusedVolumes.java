package io.coffer.metaserver.background.volume;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.reclaim.UsedVolumesReply;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the volumes that take no new extents and hold none. Their members would otherwise count for the store's health, and keep their disks
 * from being removed.
 *
 * <p>A volume must be found empty twice. After the first search it is made read-only in the map and fenced in every bucket group, so that no writer with an
 * older map can commit an extent in it. The second search is therefore final. Extents that wait to be reclaimed count, and so a volume stays while
 * deleted data are kept in it for a backup. A new leader starts over. Used by one thread.
 */
public final class UnusedVolumes implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(UnusedVolumes.class);

    private final Calls calls;
    private final Groups groups;
    private final Supplier<List<String>> policies;
    private final Ticker ticker;

    /** Volumes that all bucket groups had fenced before the current search began. */
    private final Set<VolumeId> fenced = new HashSet<>();

    /** When volumes were last found in use. */
    private final Map<VolumeId, Long> usedNanos = new HashMap<>();

    /** The volumes in which the current search has found no extent so far. */
    private final List<VolumeId> candidates = new ArrayList<>();

    /** The groups that the current search has yet to finish, and its position in the first. */
    private final Deque<GroupId> unsearched = new ArrayDeque<>();

    private @Nullable ExtentId after;

    /** The map whose groups the current search covers. */
    private ClusterMap searched = ClusterMap.EMPTY;

    /** @param policies the names of the configured protection policies */
    public UnusedVolumes(Calls calls, Groups groups, Supplier<List<String>> policies, Ticker ticker) {
        this.calls = calls;
        this.groups = groups;
        this.policies = policies;
        this.ticker = ticker;
    }

    /** Tests whether a volume is read-only, or of a kind that no policy asks for. While the configured policies are unknown, every kind is needed. */
    public static Predicate<Volume> unneeded(ClusterMap map, List<String> policies) {
        List<ProtectionPolicy> configured =
                policies.stream().flatMap(name -> map.policy(name).stream()).toList();
        Set<String> wanted = WantedVolumes.kinds(map, configured).stream()
                .map(VolumeKind::toString)
                .collect(Collectors.toSet());
        return volume -> volume.state() == Volume.State.READ_ONLY
                || (!configured.isEmpty() && !wanted.contains(volume.policy()));
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            candidates.clear();
            return Progress.DONE;
        }
        if (candidates.isEmpty()) {
            begin();
            return candidates.isEmpty() ? Progress.DONE : Progress.MORE;
        }
        if (unsearched.isEmpty()) {
            ClusterMap now = calls.map();
            unsearched.addAll(now.bucketGroupsSince(searched));
            searched = now;
        }
        if (unsearched.isEmpty()) {
            List<VolumeId> empty = List.copyOf(candidates);
            candidates.clear();
            retire(empty);
        } else {
            searchPage();
        }
        return Progress.MORE;
    }

    private void begin() throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterMap map = calls.map();
        long now = ticker.nanos();
        usedNanos.values().removeIf(found -> now - found >= VolumeJobLimits.USED_VOLUMES_EVERY.toNanos());
        fenced.retainAll(map.volumes().keySet());
        List<VolumeId> unneeded = map.volumes().values().stream()
                .filter(unneeded(map, policies.get()))
                .map(Volume::id)
                .filter(id -> !usedNanos.containsKey(id))
                .limit(VolumeJobLimits.VOLUMES_PER_SEARCH)
                .toList();
        if (!unneeded.isEmpty() && map.groups().values().stream().noneMatch(MetadataGroup::founding)) {
            candidates.addAll(unneeded);
            unsearched.clear();
            unsearched.addAll(bucketGroups(map));
            after = null;
            searched = map;
        }
    }

    private List<GroupId> bucketGroups(ClusterMap map) {
        return map.groups().isEmpty() ? groups.all() : map.bucketGroups();
    }

    private void searchPage() throws MetadataUnavailableException, RefusedException, InterruptedException {
        UsedVolumesReply page =
                calls.ask(unsearched.getFirst(), new ReclaimQuery.FindUsedVolumes(List.copyOf(candidates), after));
        candidates.removeAll(page.volumes());
        page.volumes().forEach(this::noteUsed);
        after = page.next();
        if (after == null) {
            unsearched.removeFirst();
        }
    }

    private void noteUsed(VolumeId volume) {
        usedNanos.put(volume, ticker.nanos());
    }

    /** Deletes the empty volumes that were fenced before, and closes and fences the others. */
    private void retire(List<VolumeId> empty)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Set<VolumeKind> awaited = kindsOfStandIns(calls.map());
        ClusterMap map = calls.map();
        Predicate<Volume> isUnneeded = unneeded(map, policies.get());
        List<VolumeId> closed = new ArrayList<>();
        for (VolumeId id : empty) {
            Volume volume = map.volumes().get(id);
            if (volume == null || !isUnneeded.test(volume)) {
                continue;
            }
            if (fenced.contains(id)) {
                calls.submit(GroupId.SYSTEM, new VolumeCommand.DeleteVolume(id, volume.epoch()));
                LOG.info(
                        "deleted volume {} of kind {}, which was empty and no longer needed",
                        id.value(),
                        volume.policy());
            } else if (volume.state() == Volume.State.READ_ONLY) {
                closed.add(id);
            } else if (awaited.contains(VolumeKind.of(volume))) {
                noteUsed(id);
            } else {
                Volume readOnly = volume.with(Volume.State.READ_ONLY);
                calls.submit(GroupId.SYSTEM, new VolumeCommand.UpdateVolume(readOnly, volume.epoch()));
                closed.add(id);
            }
        }
        if (!closed.isEmpty()) {
            for (GroupId group : bucketGroups(map)) {
                calls.submit(group, new ReclaimCommand.FenceVolumes(closed));
            }
            // Otherwise a child may lack the fence, and the next round sets it again.
            if (calls.map().bucketGroupsSince(map).isEmpty()) {
                fenced.addAll(closed);
            }
        }
    }

    /** The kinds into which stand-ins have yet to be coded. The policy that they were written under may no longer be configured. */
    private Set<VolumeKind> kindsOfStandIns(ClusterMap map)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Set<VolumeKind> kinds = new HashSet<>();
        for (GroupId group : bucketGroups(map)) {
            List<ExtentSlice> page =
                    calls.ask(group, new ListStandIns(null, Query.MAX_PAGE)).extents();
            while (!page.isEmpty()) {
                page.forEach(standIn -> kinds.add(Objects.requireNonNull(standIn.standsInFor())));
                page = calls.ask(group, new ListStandIns(page.getLast().extent(), Query.MAX_PAGE))
                        .extents();
            }
        }
        return kinds;
    }
}
