package io.coffer.gateway.feature.health;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.JobReport;
import io.coffer.common.job.JobStatus;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.StandInsReply;
import io.coffer.common.placement.DrainForecast;
import io.coffer.common.repair.RepairOutlook;
import io.coffer.common.repair.StandInBacklog;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The answers of the dataservers about their disks. The cluster map does not show single chunks that are damaged or missing.
 *
 * @param silent dataservers that count as up and have members of volumes, but did not answer
 */
public record RepairSurvey(Map<NodeId, List<DiskStatus>> answers, List<Node> silent) {
    /** How long the dataservers are waited for, all at once. */
    private static final long WAIT_SECONDS = 3;

    /** @param statuses the report of a node on its disks; empty if it does not answer */
    public static RepairSurvey ask(ClusterMap map, Function<NodeId, Optional<List<DiskStatus>>> statuses) {
        Map<Node, CompletableFuture<Optional<List<DiskStatus>>>> asked = new LinkedHashMap<>();
        map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.DATASERVER && node.state() == Node.State.UP)
                .sorted(Comparator.comparing(Node::label))
                .forEach(node -> asked.put(
                        node,
                        CompletableFuture.supplyAsync(() -> statuses.apply(node.id()), Thread::startVirtualThread)
                                .completeOnTimeout(Optional.empty(), WAIT_SECONDS, TimeUnit.SECONDS)));
        Map<NodeId, List<DiskStatus>> answers = new LinkedHashMap<>();
        List<Node> silent = new ArrayList<>();
        asked.forEach((node, answer) ->
                answer.join().ifPresentOrElse(disks -> answers.put(node.id(), disks), () -> silent.add(node)));
        silent.removeIf(node -> !hasMembers(map, node));
        return new RepairSurvey(answers, silent);
    }

    private static boolean hasMembers(ClusterMap map, Node node) {
        return map.volumesOn(node.id()).stream()
                .flatMap(volume -> volume.members().stream())
                .anyMatch(member -> member.node().equals(node.id()));
    }

    /** Adds the checks of the dataservers, which cannot store reports, to the stored reports of the other processes. */
    public Map<Node, JobReport> withChecks(Map<Node, JobReport> stored, ClusterMap map, long nowMillis) {
        Map<Node, JobReport> all = new LinkedHashMap<>(stored);
        answers.forEach((id, disks) -> {
            Node node = map.nodes().get(id);
            List<JobStatus> checks = disks.stream()
                    .flatMap(disk -> disk.repair().checks().stream())
                    .flatMap(check -> status(check).stream())
                    .toList();
            if (node != null && !checks.isEmpty()) {
                all.merge(
                        node,
                        new JobReport(nowMillis, checks),
                        (own, _) -> new JobReport(
                                own.millis(),
                                Stream.concat(own.jobs().stream(), checks.stream())
                                        .toList()));
            }
        });
        return all;
    }

    private static Optional<JobStatus> status(RepairReport.Check check) {
        return JobKind.named(check.job())
                .map(kind -> new JobStatus(
                        kind,
                        check.done() > 0 ? JobStatus.State.RUNNING : JobStatus.State.IDLE,
                        check.lastStepMillis(),
                        new Job.Amount(check.done(), check.total()),
                        0,
                        0,
                        "",
                        check.lateSeconds(),
                        ""));
    }

    public List<DiskStatus> disks() {
        return answers.values().stream().flatMap(List::stream).toList();
    }

    public DrainForecast drains(ClusterMap map) {
        return new DrainForecast(map, disks());
    }

    Optional<List<DiskStatus>> of(NodeId node) {
        return Optional.ofNullable(answers.get(node));
    }

    public RepairOutlook outlook(ClusterMap map, StandInBacklog standIns) {
        List<DiskStatus> disks = disks();
        RepairOutlook outlook = RepairOutlook.of(map, disks, standIns);
        boolean complete = silent.isEmpty()
                && disks.stream().noneMatch(disk -> disk.repair().counting());
        return complete ? outlook : outlook.withUnknownChunks(silent);
    }

    /** Counts the stand-ins. A group that fails to answer counts as silent: an operator needs the status most when something is broken. */
    public static StandInBacklog standIns(MetadataService metadata, ClusterMap map, Set<GroupId> silent)
            throws RefusedException, RequestException {
        StandInBacklog standIns = StandInBacklog.NONE;
        List<GroupId> groups = map.bucketGroups();
        Map<GroupId, StandInsReply> replies = metadata.survey()
                .ask(groups.stream().filter(group -> !silent.contains(group)).toList(), _ -> new ListStandIns(null, 0));
        for (GroupId group : groups) {
            StandInsReply reply = replies.get(group);
            try {
                // The survey does not wait for a group that is paused for a split.
                standIns = silent.contains(group)
                        ? standIns.plusSilentGroup()
                        : standIns.plus(reply != null ? reply : metadata.query(group, new ListStandIns(null, 0)));
            } catch (RequestException e) {
                standIns = standIns.plusSilentGroup();
            }
        }
        return standIns;
    }
}
