package io.coffer.gateway.feature.health;

import io.coffer.common.backup.disk.DiskBackupState;
import java.util.List;
import java.util.Optional;

/** The alarms and notices about the backup on the data disks and its recovery key. */
public final class DiskBackupAlarms {
    private static final String SUBJECT = "backup on the data disks";

    private static final String CREATE = "'coffer admin recovery-key create'";
    private static final String CONFIRM = "'coffer admin recovery-key confirm --key-file FILE'";
    private static final String LOOK =
            "Check the disks that 'coffer admin health' names for it, and the job with 'coffer admin job show disk-backup'.";

    private DiskBackupAlarms() {}

    /** A stall hides an overdue verification, which it causes. */
    static List<Alarm> of(DiskBackupHealth backup, long nowMillis) {
        DiskBackupState progress = backup.progress();
        if (backup.state() == DiskBackupHealth.State.STALLED) {
            String problem = progress.behindSinceMillis() == 0
                    ? "The state of the backup on the data disks is unknown."
                    : "The backup on the data disks has been behind since %s. A recovery would lose the later changes, and deleted data may keep their space."
                            .formatted(Wording.time(progress.behindSinceMillis()));
            String reason =
                    backup.problem().isEmpty() ? "" : Wording.sentence("the last attempt failed: " + backup.problem());
            return List.of(AlarmKind.DISK_BACKUP_STALLED.of(SUBJECT, (problem + " " + reason).strip(), LOOK));
        }
        if (backup.problem().startsWith(DiskBackupState.VERIFICATION_FAILED)) {
            return List.of(AlarmKind.DISK_BACKUP_UNVERIFIED.of(
                    SUBJECT,
                    Wording.sentence("the verification of the backup on the data disks has failed: "
                            + backup.problem().substring(DiskBackupState.VERIFICATION_FAILED.length())),
                    "The cluster rewrites damaged files by itself. If the alarm stays, replace the disk."));
        }
        return backup.isUnverified(nowMillis)
                ? List.of(AlarmKind.DISK_BACKUP_UNVERIFIED.of(
                        SUBJECT, "The backup on the data disks has not been verified for three days.", LOOK))
                : List.of();
    }

    /** The step that an operator has yet to take. */
    public static Optional<Cause> notice(DiskBackupHealth backup) {
        if (backup.state() == DiskBackupHealth.State.OFF) {
            return notice(
                    new Fault(AlarmKind.NO_DISK_BACKUP, SUBJECT),
                    "The cluster keeps no backup of its metadata on its data disks, so they alone cannot bring it back.",
                    "Switch it on with " + CREATE + ".");
        }
        if (!backup.isOn()) {
            return Optional.empty();
        }
        Fault fault = new Fault(AlarmKind.RECOVERY_KEY_UNCONFIRMED, "recovery key");
        return switch (backup.key()) {
            case CONFIRMED, UNKNOWN -> Optional.empty();
            case UNSHOWN ->
                notice(
                        fault,
                        "Nobody has the recovery key yet. The backup on the data disks cannot be used without it.",
                        "Show it with " + CREATE + ".");
            case UNCONFIRMED ->
                notice(
                        fault,
                        "The recovery key is not confirmed as stored elsewhere. The backup on the data disks cannot be used without it.",
                        "Confirm it with " + CONFIRM + ". If it is lost, make a new one with " + CREATE + ".");
            case REPLACING ->
                notice(
                        fault,
                        "A new recovery key waits to be confirmed. Until then, only the earlier one opens the backup.",
                        "Confirm it with " + CONFIRM + ". If it is lost, create another one.");
        };
    }

    private static Optional<Cause> notice(Fault fault, String problem, String remedy) {
        fault.problem = problem;
        fault.remedy = remedy;
        return Optional.of(fault.toCause("", 0, 0));
    }
}
