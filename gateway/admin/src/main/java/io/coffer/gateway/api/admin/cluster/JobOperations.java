package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.JobReport;
import io.coffer.common.job.JobStatus;
import io.coffer.common.job.JobStore;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.RepairSurvey;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The background jobs of the whole cluster, combined from the stored reports of the processes that are up. Thread-safe. */
public final class JobOperations {
    private final AdminDependencies dependencies;
    private final MetadataService metadata;
    private final JobStore<RequestException> store;

    JobOperations(AdminDependencies dependencies) {
        this.dependencies = dependencies;
        this.metadata = dependencies.metadata();
        this.store = new JobStore<>(metadata);
    }

    public record ListedJob(
            String name,
            String description,

            @Meaning("EVERY_PROCESS, LEADER, LEASE or SHARE.")
            String ownership,

            boolean pausable,

            @Meaning("IDLE, RUNNING, PAUSED, FAILING, or INACTIVE if no process reports it.")
            String state,

            @Meaning("The nodes that do its work now.") List<String> owners,

            @Meaning("The end of its last reported step. Idle processes report every ten minutes.")
            String lastRun,

            String lastError,
            String lastErrorTime,
            @Meaning("The progress of the current pass.") long done,
            @Meaning("0 if it is unknown.") long total,
            String unit,

            @Meaning("The expected end of the current pass; empty if it is unknown.")
            String expectedEnd,

            @Meaning("The time by which its oldest work is overdue; 0 if it is on time.")
            long lateSeconds,

            List<JobProcess> processes) {}

    public record JobProcess(
            String node,

            @Meaning("STANDBY, IDLE, RUNNING, PAUSED or FAILING.")
            String state,

            @Meaning("When the process stored this status.") String reported,
            String lastRun,
            String lastError,
            String lastErrorTime,
            long done,
            long total,
            String expectedEnd,
            long lateSeconds) {}

    private record NodeReport(String node, JobReport report) {}

    private record NodeStatus(String node, long reportedMillis, JobStatus status) {
        JobProcess toJson() {
            return new JobProcess(
                    node,
                    status.state().name(),
                    Times.text(reportedMillis),
                    Times.textOrNever(status.lastRunMillis()),
                    status.lastError(),
                    Times.textOrNever(status.lastErrorMillis()),
                    status.progress().done(),
                    status.progress().total(),
                    Times.textOrNever(status.expectedEndMillis()),
                    status.lateSeconds());
        }
    }

    Page<ListedJob> list(AdminRequest request) throws RefusedException, RequestException {
        return Page.all(describe(
                Arrays.stream(JobKind.values()).filter(JobKind::isReported).toList()));
    }

    ListedJob get(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return describe(List.of(named(request))).getFirst();
    }

    void pause(AdminRequest request) throws AdminException, RefusedException, RequestException {
        JobKind kind = named(request);
        if (!kind.isPausable()) {
            throw new AdminException(
                    409,
                    "JobNotPausable",
                    "job " + kind.label()
                            + " cannot be paused, because data, availability or access control depend on it");
        }
        if (kind == JobKind.REPLICATION) {
            if (store.paused().contains(kind.label())) {
                return;
            }
            request.protect(Act.STOP_REPLICATION, "all buckets");
        }
        if (kind == JobKind.TIER_LOCKS && !store.paused().contains(kind.label())) {
            if (request.caller().operator() != OperatorRole.FULL) {
                throw AdminException.denied("locked versions would stay in remote tiers, so this takes the role FULL");
            }
            request.protect(Act.CHANGE_TIER, "the job " + kind.label() + ", whose pause leaves locked versions there");
        }
        store.setPaused(kind, true);
    }

    void resume(AdminRequest request) throws AdminException, RefusedException, RequestException {
        store.setPaused(named(request), false);
    }

    private static JobKind named(AdminRequest request) throws AdminException {
        String name = request.path("job");
        return JobKind.named(name)
                .filter(JobKind::isReported)
                .orElseThrow(() -> new AdminException(
                        404, "NoSuchJob", "there is no job '" + name + "'; 'coffer admin job list' shows the names"));
    }

    private List<ListedJob> describe(List<JobKind> kinds) throws RefusedException, RequestException {
        Collection<String> paused = store.paused();
        List<NodeReport> reports = reports();
        return kinds.stream()
                .map(kind -> describe(kind, reports, paused.contains(kind.label())))
                .toList();
    }

    private List<NodeReport> reports() throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        return RepairSurvey.ask(map, dependencies.disks())
                .withChecks(store.reports(map), map, dependencies.clock().millis())
                .entrySet()
                .stream()
                .map(one -> new NodeReport(one.getKey().label(), one.getValue()))
                .sorted(Comparator.comparing(NodeReport::node))
                .toList();
    }

    private static ListedJob describe(JobKind kind, List<NodeReport> reports, boolean paused) {
        List<NodeStatus> all = reports.stream()
                .flatMap(one -> one.report().of(kind).stream()
                        .map(status -> new NodeStatus(one.node(), one.report().millis(), status)))
                .toList();
        // The stored pause is newer than the reports.
        Optional<JobStatus.State> state = paused
                ? Optional.of(JobStatus.State.PAUSED)
                : all.stream()
                        .map(one -> withoutPause(one.status()))
                        .filter(one -> one != JobStatus.State.STANDBY)
                        .max(Comparator.naturalOrder());
        Optional<JobStatus> failed =
                all.stream().map(NodeStatus::status).max(Comparator.comparingLong(JobStatus::lastErrorMillis));
        return new ListedJob(
                kind.label(),
                kind.description(),
                kind.ownership().name(),
                kind.isPausable(),
                state.map(Enum::name).orElse("INACTIVE"),
                all.stream()
                        .filter(one -> owns(one.status()))
                        .map(NodeStatus::node)
                        .toList(),
                latest(all, JobStatus::lastRunMillis),
                failed.map(JobStatus::lastError).orElse(""),
                latest(all, JobStatus::lastErrorMillis),
                all.stream().mapToLong(one -> one.status().progress().done()).sum(),
                all.stream().mapToLong(one -> one.status().progress().total()).sum(),
                kind.unit(),
                paused ? "" : latest(all, JobStatus::expectedEndMillis),
                all.stream().mapToLong(one -> one.status().lateSeconds()).max().orElse(0),
                all.stream().map(NodeStatus::toJson).toList());
    }

    /** A report may still show a pause that has ended. The process then continues its unfinished pass, if it has one. */
    private static JobStatus.State withoutPause(JobStatus status) {
        if (status.state() != JobStatus.State.PAUSED) {
            return status.state();
        }
        return status.progress().equals(Job.Amount.UNKNOWN) ? JobStatus.State.IDLE : JobStatus.State.RUNNING;
    }

    /** Every candidate runs a job with a lease, but only the holder has a pass under way. */
    private static boolean owns(JobStatus status) {
        return status.kind().ownership() == JobKind.Ownership.LEASE
                ? status.state() == JobStatus.State.RUNNING
                        || !status.progress().equals(Job.Amount.UNKNOWN)
                : status.state() != JobStatus.State.STANDBY;
    }

    private static String latest(List<NodeStatus> all, ToLongFunction<JobStatus> millis) {
        return Times.textOrNever(
                all.stream().map(NodeStatus::status).mapToLong(millis).max().orElse(0));
    }
}
