package io.coffer.gateway.api.admin.cluster;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.backup.job.BackupJobs;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.inspect.StoredBackups;
import io.coffer.gateway.feature.verify.Verifier;
import io.coffer.gateway.store.peer.Peers;
import io.coffer.gateway.store.tier.Tiers;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The routes for running the cluster. Two of its tasks are for FULL operators alone: a backup puts all metadata where its caller chooses,
 * and a node that joins with a token gets the cluster's keys.
 */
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
            AdminParts parts,
            OwnProcess own,
            Verifier verifier,
            BackupJobs backupJobs,
            Peers peers,
            ClusterHealth health,
            Tiers tiers) {
        BackupOperations backups = new BackupOperations(parts, backupJobs, peers);
        HardwareNames names = new HardwareNames(health.hardware());
        OrphanOperations orphans = new OrphanOperations(parts.metadata(), names);
        DrainOperations drains = new DrainOperations(parts, own.copied(), names);
        DiskOperations disks = new DiskOperations(parts.metadata(), parts.disks(), health.hardware());
        ClusterOperations cluster = new ClusterOperations(parts, disks, health, own.readiness(), own.version());
        TokenOperations tokens = new TokenOperations(parts, own.authenticator(), own.authority());
        return Stream.of(
                        health(cluster, new RepairOperations(parts), new VerifyOperations(verifier)),
                        RebalanceOperations.routes(parts),
                        new HostOperations(parts, disks, drains, tokens).routes(),
                        nodes(cluster, new MetaserverOperations(parts)),
                        tokens(tokens),
                        disks(disks, orphans),
                        DrainRoutes.of(parts, drains),
                        new DiskClassOperations(parts, drains, names).routes(),
                        new HardwareOperations(parts, health).routes(),
                        new LostVolumeOperations(parts, verifier).routes(),
                        new VerificationOperations(verifier).routes(),
                        backups(backups),
                        jobs(new JobOperations(parts)),
                        new RestartOperations(parts).routes(),
                        upgrades(new UpgradeOperations(
                                parts,
                                own.copied(),
                                health,
                                new StoppingRules(parts.metadata(), parts.buckets(), tiers))))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> health(ClusterOperations cluster, RepairOperations repair, VerifyOperations verify) {
        return List.of(
                route("GetStatus", "GET status", READ_ONLY, "Shows the state of the cluster.")
                        .answers(ClusterJson.Status.class, cluster::status),
                route("ListVolumes", "GET volumes", READ_ONLY, "Lists the volumes and their disks.")
                        .lists(ClusterJson.ListedVolume.class, cluster::listVolumes),
                route(
                                "GetRepair",
                                "GET repair",
                                READ_ONLY,
                                "Shows the health of the volumes and the progress of repair.")
                        .answers(RepairJson.class, repair::status),
                route(
                                "Verify",
                                "POST verify",
                                OPERATIONS,
                                "Reads stored objects and reports damage, one page for each call.")
                        .changingNothing()
                        .body(
                                Field.name("bucket", "Only this bucket."),
                                Field.text("prefix", "Only keys of that bucket that begin with this prefix."),
                                Field.flag("quick", "Checks that chunks exist, without reading them."),
                                Field.flag(
                                        "readTiers",
                                        "Reads the objects in remote tiers in full, instead of only the end of each."),
                                Field.text("after", "The field next of the previous page."))
                        .lenient()
                        .answers(VerifyOperations.VerifiedPage.class, verify::verify));
    }

    private static List<Route> nodes(ClusterOperations cluster, MetaserverOperations metaservers) {
        return List.of(
                route("ListNodes", "GET nodes", READ_ONLY, "Lists the nodes.")
                        .lists(ClusterJson.ListedNode.class, cluster::listNodes),
                route(
                                "GiveUpNode",
                                "POST nodes/{node}/lost",
                                OPERATIONS,
                                "Declares a dataserver that is down lost, until it responds again. 409 NodeIsUp while it is up.")
                        .does(cluster::giveUpNode),
                route(
                                "RemoveNode",
                                "DELETE nodes/{node}",
                                OPERATIONS,
                                "Removes a node permanently, and its process exits. 409 InUse while a volume or a metadata group has a member there.")
                        .does(cluster::removeNode),
                route(
                                "ListMetadataGroups",
                                "GET metaservers",
                                READ_ONLY,
                                "Lists the metadata groups and their members.")
                        .query(Field.flag(
                                "splits",
                                "Also asks each group for its leader, partitions, load and the state of its split."))
                        .lists(ClusterJson.ListedGroup.class, metaservers::listGroups),
                route(
                                "AddMetaserver",
                                "POST metaservers/{node}",
                                OPERATIONS,
                                "Puts a metaserver into use. Up to five metaservers then have every metadata group; more share the groups.")
                        .does(metaservers::add),
                route(
                                "RemoveMetaserver",
                                "DELETE metaservers/{node}",
                                OPERATIONS,
                                "Drains a metaserver and removes it from every metadata group. 409 InUse when a group cannot do without it.")
                        .does(metaservers::remove));
    }

    private static List<Route> tokens(TokenOperations tokens) {
        return List.of(
                route(
                                "ListJoinTokens",
                                "GET tokens",
                                READ_ONLY,
                                "Lists the join tokens without their secrets. Expired ones are removed when the next token is created.")
                        .lists(ClusterJson.ListedToken.class, tokens::list),
                route(
                                "CreateJoinToken",
                                "POST tokens",
                                FULL,
                                "Creates a join token for one node or for any number of hosts, and shows it once. 409 OneProcess in a single-node deployment.")
                        .body(
                                Field.name(
                                                "role",
                                                "gateway, metaserver or dataserver, or host for the line of coffer join.")
                                        .needed(),
                                TokenOperations.TTL,
                                Field.name(
                                        "sealFor",
                                        "The name of a pod of the Helm chart. The token is then sealed for it with the caller's secret key."))
                        .lenient()
                        .answers(ClusterJson.CreatedToken.class, tokens::create),
                route(
                                "DeleteJoinToken",
                                "DELETE tokens/{token}",
                                OPERATIONS,
                                "Withdraws a join token, which is named by its id.")
                        .does(tokens::delete));
    }

    private static List<Route> disks(DiskOperations disks, OrphanOperations orphans) {
        return List.of(
                route("ListDisks", "GET disks", READ_ONLY, "Lists the disks.")
                        .query(Field.flag("data", "Also asks the dataservers how much data each disk holds."))
                        .lists(DiskOperations.ListedDisk.class, disks::list),
                route(
                                "ReplaceDisk",
                                "POST disks/{disk}/replace",
                                OPERATIONS,
                                "Declares a disk permanently lost, so that a new disk can take its path. 409 DiskInUse unless it has failed or its node is down.")
                        .does(disks::replace),
                route(
                                "AdoptDisk",
                                "POST disks/{disk}/adopt",
                                OPERATIONS,
                                "Gives a disk, with its data, to the dataserver at which it is mounted now. 409 InUse while its former node is using it.")
                        .body(Field.name("node", "The name or id of that dataserver.")
                                .needed())
                        .does(disks::adopt),
                route(
                                "ListOrphans",
                                "GET orphans",
                                READ_ONLY,
                                "Lists the orphan chunks that await an operator's decision.")
                        .lists(OrphanOperations.ListedOrphans.class, orphans::list),
                route(
                                "DeleteOrphans",
                                "DELETE orphans/{disk}",
                                OPERATIONS,
                                "Deletes the orphans of a disk within seconds. 409 OlderThanMetadata if they are older than the metadata.")
                        .does(orphans::delete));
    }

    private static List<Route> backups(BackupOperations backups) {
        Field[] order = {
            Field.name("location", "An absolute path on the metaserver's host, or s3://BUCKET/PREFIX.")
                    .needed(),
            Field.text("endpoint", "The address of the S3 store."),
            Field.text("region", "The region of the S3 store."),
            Field.text("accessKey", "For the S3 store."),
            Field.text("secretKey", "For the S3 store."),
            Field.text("sessionToken", "The token of temporary keys for the S3 store. A schedule refuses it."),
            Field.text("authorities", "Certificates in PEM that are trusted for the S3 store, beside the usual ones."),
            Field.text("key", "Encrypts the backup; in Base64."),
            Field.name("node", "The metaserver that writes it.")
        };
        return List.of(
                route("GetBackup", "GET backup", READ_ONLY, "Shows the most recently started backup.")
                        .answers(BackupOperations.ListedBackup.class, backups::get),
                route(
                                "CreateBackup",
                                "POST backup",
                                FULL,
                                "Begins a backup of the metadata. 409 BackupRunning while another is under way.")
                        .body(order)
                        .body(
                                Field.flag("takeOver", "Takes over the backup target after a restore."),
                                Field.name(
                                        "every",
                                        "Makes this the trial of the schedule with the same body. One approval then covers both calls."),
                                Field.count("last", "As in that schedule."),
                                Field.count("days", "As in that schedule."))
                        .lenient()
                        .answers(BackupOperations.ListedBackup.class, backups::create),
                route(
                                "GetBackupSchedule",
                                "GET backup/schedule",
                                READ_ONLY,
                                "Shows the backup schedule. 404 NoSuchSchedule without one.")
                        .answers(BackupOperations.ListedSchedule.class, backups::getSchedule),
                route(BackupOperations.PUT_SCHEDULE, "PUT backup/schedule", FULL, "Replaces the backup schedule.")
                        .body(order)
                        .body(
                                Field.name("every", "The time between two backups, such as 6h.")
                                        .needed(),
                                Field.count("last", "The number of backups to keep."),
                                Field.count("days", "The number of days for which backups are kept."))
                        .lenient()
                        .answers(BackupOperations.ListedSchedule.class, backups::putSchedule),
                route(
                                "RunBackupSchedule",
                                "POST backup/schedule/run",
                                FULL,
                                "Begins a backup now, with the target and the passphrase of the schedule. 404 NoSuchSchedule without one, 409 BackupRunning while another is under way.")
                        .answers(BackupOperations.ListedBackup.class, backups::runSchedule),
                route(
                                "ListBackups",
                                "GET backups",
                                READ_ONLY,
                                "Lists the backups in the schedule's target. Ask again while 'reading' is true.")
                        .answers(StoredBackups.class, _ -> backups.askWriter("")),
                route(
                                "VerifyBackup",
                                "POST backups/{backup}/verify",
                                OPERATIONS,
                                "Begins to verify a listed backup. The list shows the result. 409 VerificationRunning.")
                        .answers(StoredBackups.StoredBackup.class, backups::verify),
                route("DeleteBackupSchedule", "DELETE backup/schedule", FULL, "Removes the backup schedule.")
                        .does(backups::deleteSchedule));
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
