package io.coffer.metaserver.background.volume;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.VolumeCommand.UpdateVolume;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the missing volumes of each kind that a policy needs, a few per step, as nodes and disks are added. In a single-node deployment it
 * also adds replicas to volumes once a disk appears that was missing at the start.
 *
 * <p>It closes volumes that have reached their size, so that members stay small enough to balance disks with. A closed volume that has shrunk to
 * half that size is opened again before a new one is created. The number of volumes therefore follows the stored bytes, not the written ones.
 */
public final class VolumeKeeper implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeKeeper.class);

    /** The open volumes of a kind whose size one round checks. */
    private static final int MEASURED_PER_ROUND = 128;

    /** The passes after a cluster's first volume in which its other dataservers are expected. */
    private static final int EAGER_PASSES = 50;

    private int eagerPasses;
    private final Calls calls;
    private final Groups groups;
    private final Supplier<List<String>> policies;
    private final boolean isOneProcess;
    private final DiskStatuses statuses;
    private final Sightings closed;
    private final Ticker ticker;
    private final Map<VolumeKind, EmptyPlan> emptyPlans = new HashMap<>();
    private long rounds;

    public VolumeKeeper(
            Calls calls,
            Groups groups,
            DiskStatuses statuses,
            Ticker ticker,
            Supplier<List<String>> policies,
            boolean isOneProcess) {
        this.statuses = statuses;
        this.ticker = ticker;
        this.closed = Sightings.ofClosedVolumes(ticker);
        this.isOneProcess = isOneProcess;
        this.calls = calls;
        this.groups = groups;
        this.policies = policies;
    }

    /** Whether the cluster is new, so that gateways are waiting for its first volumes. */
    public boolean isAwaited() {
        return eagerPasses > 0;
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            eagerPasses = 0;
            return Progress.DONE;
        }
        Progress progress = Progress.DONE;
        ClusterMap map = calls.map();
        eagerPasses = map.volumes().isEmpty() ? EAGER_PASSES : Math.max(0, eagerPasses - 1);
        List<ProtectionPolicy> configured = policies.get().stream()
                .flatMap(name -> map.policy(name).stream())
                .toList();
        for (ProtectionPolicy policy : isOneProcess ? configured : List.<ProtectionPolicy>of()) {
            for (Volume wider : VolumeWidening.of(map, policy)) {
                calls.submit(GroupId.SYSTEM, new UpdateVolume(wider, wider.epoch()));
                LOG.info(
                        "adding copies to volume {}, as policy {} requires",
                        wider.id().value(),
                        policy.name());
                progress = Progress.MORE;
            }
        }
        // Volumes that were widened count for their new kind, which only the next map shows.
        return progress == Progress.MORE || renew(map, configured) ? Progress.MORE : Progress.DONE;
    }

    private boolean renew(ClusterMap map, List<ProtectionPolicy> configured)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        MemberSizes sizes = new MemberSizes(statuses.all(map));
        closed.follow(map);
        Set<VolumeKind> kinds = WantedVolumes.kinds(map, configured);
        emptyPlans.keySet().retainAll(kinds);
        rounds++;
        boolean changed = false;
        for (VolumeKind kind : kinds) {
            List<Volume> full = full(map, sizes, kind);
            EmptyPlan empty = emptyPlans.computeIfAbsent(kind, _ -> new EmptyPlan(ticker));
            List<VolumeId> open = map.openVolumeIds(kind.toString());
            if (full.isEmpty() && empty.holds(map, open)) {
                continue;
            }
            empty.forget();
            if (WantedVolumes.renew(calls, map, kind, full, spare(map, sizes, kind))) {
                changed = true;
            } else {
                empty.remember(map, open);
            }
        }
        return changed;
    }

    /** Finds open volumes that have reached their size. In a large cluster, each round measures another part of them. */
    private List<Volume> full(ClusterMap map, MemberSizes sizes, VolumeKind kind) {
        List<Volume> open = map.openVolumes(kind.toString());
        int parts = Math.max(1, Math.ceilDiv(open.size(), MEASURED_PER_ROUND));
        return IntStream.iterate(Math.floorMod(rounds, parts), at -> at < open.size(), at -> at + parts)
                .mapToObj(open::get)
                .filter(volume -> sizes.of(volume).orElse(0) >= MemberSizes.closingBytes(map, volume))
                .sorted(Comparator.comparing(Volume::id))
                .limit(VolumeJobLimits.VOLUMES_PER_STEP)
                .toList();
    }

    private List<Volume> spare(ClusterMap map, MemberSizes sizes, VolumeKind kind) {
        String policy = kind.toString();
        return map.volumes().values().stream()
                .filter(volume ->
                        volume.policy().equals(policy) && closed.hasLasted(volume.id(), VolumeJobLimits.REOPENED_AFTER))
                .filter(volume -> sizes.of(volume).orElse(Long.MAX_VALUE) < MemberSizes.closingBytes(map, volume) / 2)
                .filter(volume -> volume.members().stream().allMatch(Member::isCurrent))
                .toList();
    }
}
