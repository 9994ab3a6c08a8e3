package io.coffer.gateway.api.admin.backup;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.backup.job.BackupJobs;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.inspect.StoredBackups;
import io.coffer.gateway.store.peer.Peers;
import java.util.List;

/** The routes for backups of the metadata. Only FULL operators order one, because it puts all metadata where its caller chooses. */
public final class BackupRoutes {
    private BackupRoutes() {}

    public static List<Route> of(AdminDependencies dependencies, BackupJobs jobs, Peers peers) {
        BackupOperations backups = new BackupOperations(dependencies, jobs, peers);
        Field[] order = {
            Field.name("location", "An absolute path on the metaserver's host, or s3://BUCKET/PREFIX.")
                    .needed(),
            Field.text("endpoint", "The address of the S3 store."),
            Field.text("region", "The region of the S3 store."),
            Field.text("accessKey", "For the S3 store."),
            Field.text("secretKey", "For the S3 store."),
            Field.text("sessionToken", "The token of temporary keys for the S3 store. A schedule refuses it."),
            Field.text("authorities", "Certificates in PEM that are trusted for the S3 store, beside the usual ones."),
            Field.text("key", "Encrypts the backup; in Base64. A new passphrase needs at least 12 characters."),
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
                                Field.flag("takeOver", "Takes over the backup location after a restore."),
                                Field.name(
                                        "every",
                                        "Makes this the trial of the schedule with the same body. One approval then covers both calls."),
                                Field.count("last", "As in that schedule."),
                                Field.count("days", "As in that schedule."))
                        .takingRevision()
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
                        .takingRevision()
                        .answers(BackupOperations.ListedSchedule.class, backups::putSchedule),
                route(
                                "RunBackupSchedule",
                                "POST backup/schedule/run",
                                FULL,
                                "Begins a backup now, with the location and the passphrase of the schedule. 404 NoSuchSchedule without one, 409 BackupRunning while another is under way.")
                        .query(Field.flag("takeOver", "Takes over that location after a restore."))
                        .answers(BackupOperations.ListedBackup.class, backups::runSchedule),
                route(
                                "ListBackups",
                                "GET backups",
                                READ_ONLY,
                                "Lists the backups in the location of the schedule, or else of the last backup. Ask again while 'reading' is true.")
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
}
