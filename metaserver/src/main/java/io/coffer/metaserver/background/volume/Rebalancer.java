package io.coffer.metaserver.background.volume;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.placement.DiskRoom;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.placement.RebalancePlan;
import io.coffer.common.placement.RebalancePlan.Traffic;
import io.coffer.common.placement.RebalancePlanner;
import io.coffer.common.placement.RebalancePreference;
import io.coffer.common.placement.VolumePlan;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins the next moves of the {@link RebalancePlanner}'s plan. While there is work, it plans again at every step and keeps no list of moves, so a pause or another
 * leader leaves nothing half done. The dataservers of the new members fill them. One thread runs the steps.
 *
 * <p>A move gives its volume a new epoch, which fails the writes under way. A volume that holds data is therefore closed some time before.
 */
public final class Rebalancer implements Step, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(Rebalancer.class);

    private final MetricSet metrics = new MetricSet();
    private final LongAdder movedBytes = metrics.counter(
            "coffer.rebalance.moved.bytes", "Bytes of the volume members whose moves rebalancing has begun");
    private final Calls calls;
    private final Groups groups;
    private final DiskStatuses statuses;
    private final Supplier<List<String>> policies;
    private final Sightings closed;
    private final EmptyPlan empty;
    private volatile @Nullable RebalancePlan last;

    /** The bytes of the moves that were begun since the disks were last in balance. */
    private long begunBytes;

    private record Inputs(RebalancePreference preference, int reportingDisks, boolean allOnTrack) {}

    /** @param policies the names of the configured protection policies */
    public Rebalancer(
            Calls calls, Groups groups, DiskStatuses statuses, Ticker ticker, Supplier<List<String>> policies) {
        this.calls = calls;
        this.groups = groups;
        this.statuses = statuses;
        this.policies = policies;
        this.empty = new EmptyPlan(ticker);
        this.closed = Sightings.ofClosedVolumes(ticker);
        gauge("coffer.rebalance.left.bytes", "Bytes that rebalancing has yet to move", RebalancePlan::leftBytes);
        gauge(
                "coffer.rebalance.moving.members",
                "Volume members that rebalancing is moving now",
                plan -> plan.moving().members());
        gauge(
                "coffer.rebalance.imbalance.ratio",
                "The used part of the fullest disk minus that of the emptiest",
                RebalancePlan::imbalance);
    }

    private void gauge(String name, String description, ToDoubleFunction<RebalancePlan> value) {
        metrics.gauge(name, description, () -> {
            RebalancePlan plan = last;
            return plan == null ? Double.NaN : value.applyAsDouble(plan);
        });
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    public Job.Amount progress() {
        RebalancePlan plan = last;
        long done = plan == null ? 0 : Math.max(0, begunBytes - plan.moving().bytes());
        return plan == null ? Job.Amount.UNKNOWN : new Job.Amount(done, done + plan.leftBytes());
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            last = null;
            empty.forget();
            begunBytes = 0;
            return Progress.DONE;
        }
        RebalancePreference preference = RebalancePreference.read(calls.systemGroup());
        ClusterMap map = calls.map();
        closed.follow(map);
        List<DiskStatus> reports = statuses.all(map);
        Inputs inputs = new Inputs(
                preference, reports.size(), map.volumesBehind().stream().allMatch(Volume::isOnTrack));
        if (empty.holds(map, inputs)) {
            return Progress.DONE;
        }
        MemberSizes sizes = new MemberSizes(reports);
        RebalancePlan plan = RebalancePlanner.plan(map, sizes, preference);
        last = plan;
        if (plan.state() != RebalancePlan.State.RUNNING) {
            begunBytes = plan.state() == RebalancePlan.State.WAITING ? begunBytes : 0;
            empty.remember(map, inputs);
            return Progress.DONE;
        }
        Predicate<Volume> isUnneeded = UnusedVolumes.unneeded(map, policies.get());
        Map<VolumeKind, Boolean> canClose = new HashMap<>();
        Map<VolumeKind, List<Volume>> toClose = new LinkedHashMap<>();
        for (RebalancePlan.Move move : next(plan, new DiskRoom(map, sizes))) {
            Volume volume = move.volume();
            VolumeKind kind = VolumeKind.of(volume);
            if (move.bytes() == 0
                    || isUnneeded.test(volume)
                    || closed.hasLasted(volume.id(), VolumeJobLimits.QUIET_BEFORE_MOVE)) {
                begin(move);
            } else if (volume.state() == Volume.State.OPEN) {
                if (canClose.computeIfAbsent(kind, _ -> VolumePlan.hasRoomForOne(map, kind))) {
                    toClose.computeIfAbsent(kind, _ -> new ArrayList<>()).add(volume);
                } else {
                    begin(move);
                }
            }
        }
        for (Map.Entry<VolumeKind, List<Volume>> ofKind : toClose.entrySet()) {
            WantedVolumes.renew(calls, map, ofKind.getKey(), ofKind.getValue(), List.of());
        }
        return Progress.MORE;
    }

    /** Chooses the moves that can begin now: one for each volume, and for each disk one large member or several small ones. */
    static List<RebalancePlan.Move> next(RebalancePlan plan, DiskRoom room) {
        Map<DiskId, Traffic> busy = new HashMap<>();
        Set<VolumeId> seen = new HashSet<>();
        List<RebalancePlan.Move> next = new ArrayList<>();
        for (RebalancePlan.Move move : plan.moves()) {
            Traffic one = new Traffic(1, move.bytes());
            List<DiskId> disks = List.of(move.from(), move.to().id());
            disks.forEach(
                    disk -> busy.computeIfAbsent(disk, _ -> plan.arriving(disk).plus(plan.leaving(disk))));
            if (seen.add(move.volume().id())
                    && next.size() < VolumeJobLimits.MOVES_PER_STEP
                    && move.volume().isOnTrack()
                    && disks.stream()
                            .allMatch(disk -> isWithinLimits(
                                    busy.getOrDefault(disk, Traffic.NONE).plus(one)))
                    && room.fits(move.to(), move.bytes())) {
                disks.forEach(disk -> busy.merge(disk, one, Traffic::plus));
                room.reserve(move.to().id(), move.bytes());
                next.add(move);
            }
        }
        return next;
    }

    private static boolean isWithinLimits(Traffic traffic) {
        return traffic.members() == 1
                || traffic.members() <= VolumeJobLimits.SMALL_MOVES_PER_DISK
                        && traffic.bytes() <= VolumeJobLimits.SMALL_MOVES_BYTES;
    }

    private void begin(RebalancePlan.Move move)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Volume volume = move.volume();
        Disk target = move.to();
        List<Member> members = new ArrayList<>(volume.members());
        members.set(
                move.index(), members.get(move.index()).rebalancedTo(new Member.Location(target.node(), target.id())));
        if (WantedVolumes.update(
                calls,
                new Volume(volume.id(), volume.epoch(), volume.policy(), volume.scheme(), volume.state(), members))) {
            movedBytes.add(move.bytes());
            begunBytes += move.bytes();
            LOG.info(
                    "volume {}: member {} of {} bytes is rebalanced from disk {} to disk {}",
                    volume.id().value(),
                    move.index(),
                    move.bytes(),
                    move.from(),
                    target.id());
        }
    }
}
