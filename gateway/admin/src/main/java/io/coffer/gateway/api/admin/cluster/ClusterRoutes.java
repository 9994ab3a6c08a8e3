package io.coffer.gateway.api.admin.cluster;

import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.backup.job.BackupJobs;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.api.admin.backup.BackupRoutes;
import io.coffer.gateway.api.admin.hardware.DiskOperations;
import io.coffer.gateway.api.admin.hardware.HardwareRoutes;
import io.coffer.gateway.api.admin.hardware.RestartOperations;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.verify.VerifyRoutes;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.store.peer.Peers;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes for running the cluster, together with those for its hardware, verification and backups. */
public final class ClusterRoutes {
    private ClusterRoutes() {}

    /**
     * The process that answers.
     *
     * @param readiness the reason why requests cannot be served now; empty when they can
     * @param copied whether every directory of a single-node deployment has a copy of the metadata; true in a cluster
     * @param authority the cluster's certificate authority; empty in a single-node deployment
     */
    public record OwnProcess(
            String version,
            Supplier<Optional<String>> readiness,
            BooleanSupplier copied,
            Supplier<Optional<X509Certificate>> authority,
            Authenticator authenticator) {}

    public static List<Route> of(
            AdminDependencies dependencies,
            OwnProcess own,
            Verifier verifier,
            BackupJobs backupJobs,
            Peers peers,
            ClusterHealth health) {
        DiskOperations disks = new DiskOperations(dependencies.metadata(), dependencies.disks(), health.hardware());
        ClusterOperations cluster = new ClusterOperations(dependencies, disks, health, own.readiness(), own.version());
        return Stream.of(
                        health(cluster, new RepairOperations(dependencies)),
                        List.of(VerifyRoutes.onDemand(verifier)),
                        RebalanceOperations.routes(dependencies),
                        HardwareRoutes.of(dependencies, health, own.copied(), own.authenticator(), own.authority()),
                        VerifyRoutes.of(dependencies, verifier),
                        BackupRoutes.of(dependencies, backupJobs, peers),
                        jobs(new JobOperations(dependencies)),
                        new RestartOperations(dependencies).routes(),
                        upgrades(new UpgradeOperations(
                                dependencies.metadata(),
                                dependencies.identities().principals(),
                                own.copied(),
                                health)))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> health(ClusterOperations cluster, RepairOperations repair) {
        return List.of(
                route("GetStatus", "GET status", READ_ONLY, "Shows the state of the cluster.")
                        .answers(ClusterJson.Status.class, cluster::status),
                route(
                                "GetEncryption",
                                "GET encryption",
                                READ_ONLY,
                                "Shows what is encrypted, and which drives may hold plaintext or the key.")
                        .answers(EncryptionReport.class, cluster::encryption),
                route("ListVolumes", "GET volumes", READ_ONLY, "Lists the volumes and their disks.")
                        .lists(ClusterJson.ListedVolume.class, cluster::listVolumes),
                route(
                                "GetRepair",
                                "GET repair",
                                READ_ONLY,
                                "Shows the health of the volumes and the progress of repair.")
                        .answers(RepairJson.class, repair::status));
    }

    private static List<Route> jobs(JobOperations jobs) {
        return List.of(
                route("ListJobs", "GET jobs", READ_ONLY, "Lists the background jobs.")
                        .lists(JobOperations.ListedJob.class, jobs::list),
                route("GetJob", "GET jobs/{job}", READ_ONLY, "Shows a background job with its status per process.")
                        .answers(JobOperations.ListedJob.class, jobs::get),
                route(
                                "PauseJob",
                                "POST jobs/{job}/pause",
                                OPERATIONS,
                                "Pauses a job in every process. 409 JobNotPausable if data, availability or access control depend on it.")
                        .does(jobs::pause),
                route("ResumeJob", "POST jobs/{job}/resume", OPERATIONS, "Ends the pause of a job.")
                        .does(jobs::resume));
    }

    private static List<Route> upgrades(UpgradeOperations upgrades) {
        return List.of(
                route(
                                "GetUpgrade",
                                "GET upgrade",
                                READ_ONLY,
                                "Shows the cluster version, and the versions that the nodes support.")
                        .answers(UpgradeOperations.UpgradeStatus.class, upgrades::status),
                route("CheckUpgrade", "GET upgrade/check", READ_ONLY, "Lists the obstacles to a rolling upgrade.")
                        .answers(UpgradeOperations.UpgradeCheck.class, upgrades::check),
                route(
                                "FinishUpgrade",
                                "POST upgrade/finish",
                                OPERATIONS,
                                "Raises the cluster version permanently. 409 UpgradeUnfinished while a node is away or does not know it.")
                        .body(Field.flag("ignoreAway", "Proceeds without absent dataservers."))
                        .answers(UpgradeOperations.UpgradeStatus.class, upgrades::finish));
    }
}
