package io.coffer.metaserver;

import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.usage.UsageCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells which kind of change a command is. A command that is not named here wakes the jobs, which is always safe. */
final class ChangeKinds {
    /** The named values that processes write about themselves, even in an idle store. No sleeping job reads them. */
    private static final List<String> RECORDS = List.of(
            ValueNames.JOB_REPORT,
            ValueNames.JOB_CURSOR,
            ValueNames.HISTORY,
            ValueNames.CERTIFICATES,
            ValueNames.DRIVES,
            ValueNames.DRIVE_HISTORY,
            ValueNames.ALARM_LEDGER,
            ValueNames.ALARM_ONSETS,
            ValueNames.BOTTLENECKS,
            ValueNames.BACKUP_MARKS,
            ValueNames.DISK_BACKUP,
            ValueNames.RENAME_HOLD);

    private ChangeKinds() {}

    /** Returns null for a command that gives no sleeping job work. */
    static Changes.@Nullable Kind of(Command<?> command) {
        return switch (command) {
            case ReclaimCommand.ReleaseParts _, UsageCommand<?> _, IdentityCommand.NoteKeyUses _ -> null;
            case ClusterCommand.SetDocument value when RECORDS.stream().anyMatch(value.name()::startsWith) -> null;
            case BucketGroupCommand<?> _, NodeCommand.ReportDisk _, NodeCommand.SetGroupLoad _ -> Changes.Kind.DATA;
            default -> Changes.Kind.SETTINGS;
        };
    }
}
