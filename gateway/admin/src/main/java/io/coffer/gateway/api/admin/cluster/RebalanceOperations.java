package io.coffer.gateway.api.admin.cluster;

import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.JobStore;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.placement.MemberSizes;
import io.coffer.common.placement.RebalancePlan;
import io.coffer.common.placement.RebalancePlanner;
import io.coffer.common.placement.RebalancePreference;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.RepairSurvey;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Rebalancing in the admin interface. It runs the job's planner on the present map and reports. Thread-safe. */
public final class RebalanceOperations {
    /** The most moves that a plan lists. */
    private static final int MAX_MOVES = 1000;

    private final AdminDependencies dependencies;
    private final MetadataService metadata;
    private final CostlyResults<RebalancePreference, Advised> plans;

    private record Advised(ClusterMap map, RebalancePlan plan, String advice) {}

    public record RebalanceStatus(
            @Meaning(
                    "BALANCED, RUNNING, WAITING for repair, PAUSED, or LIMITED if the disks differ and no move can help.")
            String state,

            @Meaning("A sentence on the state, with the operator's next step; may be empty.")
            String advice,

            @Meaning("spread or space.") String prefer,

            @Meaning("The percentage points between the fullest and the emptiest disk of a class.")
            long imbalance,

            @Meaning("The same after all moves.") long plannedImbalance,
            int movingMembers,
            @Meaning("Moves that have not begun.") int plannedMoves,
            long leftBytes,
            long bytesPerSecond,

            @Meaning("At the measured rate, or else at 50 MiB/s for each disk.")
            long secondsLeft,

            @Meaning("The disks that take part, the fullest first.")
            List<RebalancedDisk> disks) {}

    public record RebalancedDisk(
            String node,
            String path,
            String diskId,
            String diskClass,
            long totalBytes,
            long usedPercent,
            @Meaning("The used percentage after all moves.") long plannedPercent,
            long incomingBytes,
            long outgoingBytes) {}

    public record RebalancePreview(
            @Meaning("The status, as it would be with the given preference.")
            RebalanceStatus status,

            @Meaning("The first 1,000 moves that have not begun.")
            List<PlannedMove> moves) {}

    public record PlannedMove(
            String volumeId,
            int index,
            long bytes,
            @Meaning("SPREAD or BYTES.") String reason,
            @Meaning("The node and the path of the disk.") String from,
            String to) {}

    private RebalanceOperations(AdminDependencies dependencies) {
        this.dependencies = dependencies;
        this.metadata = dependencies.metadata();
        this.plans = new CostlyResults<>(dependencies.clock());
    }

    static List<Route> routes(AdminDependencies dependencies) {
        RebalanceOperations rebalance = new RebalanceOperations(dependencies);
        String choices =
                "spread: no move narrows the spread of a volume. space: moves may narrow it, within the placement rule.";
        return List.of(
                route(
                                "GetRebalance",
                                "GET rebalance",
                                READ_ONLY,
                                "Shows how evenly the disks are filled, and the progress of rebalancing.")
                        .answers(
                                RebalanceStatus.class,
                                _ -> rebalance.preview("").status()),
                route("PlanRebalance", "POST rebalance/plan", READ_ONLY, "Shows the moves that rebalancing will make.")
                        .changingNothing()
                        .body(Field.name("prefer", choices + " The default is the stored preference."))
                        .answers(RebalancePreview.class, request -> rebalance.preview(request.optional("prefer"))),
                route(
                                "SetRebalance",
                                "PUT rebalance",
                                OPERATIONS,
                                "Sets whether rebalancing may narrow the spread of volumes to gain space.")
                        .body(Field.name("prefer", choices).needed())
                        .answers(RebalanceStatus.class, request -> rebalance.prefer(request.required("prefer"))));
    }

    private RebalanceStatus prefer(String label) throws RefusedException, RequestException {
        RebalancePreference preference = parse(label);
        preference.store(metadata);
        return preview(label).status();
    }

    private static RebalancePreference parse(String label) throws RefusedException {
        return RebalancePreference.named(label)
                .orElseThrow(() -> new RefusedException(
                        Refusal.INVALID_ARGUMENT, "prefer must be spread or space, not '" + label + "'"));
    }

    /** @param label the name of a preference; empty for the stored one */
    private RebalancePreview preview(String label) throws RefusedException, RequestException {
        RebalancePreference preference = label.isEmpty() ? RebalancePreference.read(metadata) : parse(label);
        ClusterMap newest = metadata.clusterMap();
        MemberSizes sizes = new MemberSizes(RepairSurvey.ask(newest, dependencies.disks()).answers().values().stream()
                .flatMap(List::stream)
                .toList());
        Advised advised = plans.get(preference, () -> {
            RebalancePlan fresh = RebalancePlanner.plan(newest, sizes, preference);
            return new Advised(newest, fresh, advice(newest, sizes, fresh));
        });
        ClusterMap map = advised.map();
        RebalancePlan plan = advised.plan();
        boolean paused = new JobStore<>(metadata).paused().contains(JobKind.REBALANCE.label());
        String advice = paused ? "No further move begins until 'coffer admin job resume rebalance'." : advised.advice();
        RebalanceStatus status = new RebalanceStatus(
                paused ? "PAUSED" : plan.state().name(),
                advice,
                preference.label(),
                percent(plan.imbalance()),
                percent(plan.plannedImbalance()),
                plan.moving().members(),
                plan.moves().size(),
                plan.leftBytes(),
                plan.bytesPerSecond(),
                plan.secondsLeft(),
                plan.disks().stream()
                        .sorted(Comparator.comparingDouble(RebalancePlan.Outcome::now)
                                .reversed())
                        .map(outcome -> describe(map, outcome))
                        .toList());
        return new RebalancePreview(
                status,
                plan.moves().stream()
                        .limit(MAX_MOVES)
                        .map(move -> describe(map, move))
                        .toList());
    }

    private static String advice(ClusterMap map, MemberSizes sizes, RebalancePlan plan) {
        return switch (plan.state()) {
            case BALANCED, RUNNING -> "";
            case WAITING -> "Repair and drains come first. 'coffer admin repair status' shows their progress.";
            case LIMITED ->
                RebalancePlanner.plan(map, sizes, RebalancePreference.SPACE)
                                .moves()
                                .isEmpty()
                        ? "No member can move without breaking the placement rule, filling a slow disk or a node in maintenance, or leaving its disks more uneven."
                        : "Further moves would put more members of a volume into one failure domain. Add disks to the fuller domains,"
                                + " or allow that with 'coffer admin rebalance prefer space'.";
        };
    }

    private static RebalancedDisk describe(ClusterMap map, RebalancePlan.Outcome outcome) {
        Disk disk = outcome.disk();
        return new RebalancedDisk(
                map.label(disk.node()),
                disk.path(),
                disk.id().toString(),
                disk.diskClass().name(),
                disk.totalBytes(),
                percent(outcome.now()),
                percent(outcome.planned()),
                outcome.incomingBytes(),
                outcome.outgoingBytes());
    }

    private static PlannedMove describe(ClusterMap map, RebalancePlan.Move move) {
        return new PlannedMove(
                Long.toString(move.volume().id().value()),
                move.index(),
                move.bytes(),
                move.reason().name(),
                name(map, Objects.requireNonNull(map.disks().get(move.from()))),
                name(map, move.to()));
    }

    private static String name(ClusterMap map, Disk disk) {
        return map.label(disk.node()) + ":" + disk.path();
    }

    private static long percent(double part) {
        return Math.round(100 * part);
    }
}
