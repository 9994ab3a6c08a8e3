package io.coffer.gateway.admin;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.gateway.client.MetadataService;
import io.coffer.gateway.error.RequestException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Backups of the metadata in the admin interface. Thread-safe. */
final class BackupOperations {
    private final MetadataService metadata;
    private volatile @Nullable Backups backups;

    BackupOperations(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** @param offered by the process that has the metadata */
    void offer(Backups offered) {
        backups = offered;
    }

    record ListedBackup(
            String id,
            String location,
            String state,
            String begun,
            long bytes,
            long totalBytes,
            long newBytes,
            String problem) {
        static ListedBackup of(Backups.Progress progress) {
            return new ListedBackup(
                    progress.id(),
                    progress.location(),
                    progress.state().name(),
                    Instant.ofEpochMilli(progress.begunMillis()).toString(),
                    progress.bytes(),
                    progress.totalBytes(),
                    progress.newBytes(),
                    progress.problem());
        }
    }

    /** When the newest backup was made that is whole; empty if there is none. */
    String newest() throws RefusedException, RequestException {
        try {
            long last = BackupNotes.decode(metadata.ask(new ClusterQuery.GetDocument(BackupNotes.NAME))
                            .value())
                    .lastMillis();
            return last == 0 ? "" : Instant.ofEpochMilli(last).toString();
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_DOCUMENT) {
                return "";
            }
            throw e;
        }
    }

    private Backups required() throws AdminException {
        Backups known = backups;
        if (known == null) {
            throw new AdminException(
                    409, "ManyProcesses", "only the metadata of a store of one process can be backed up");
        }
        return known;
    }

    Object create(AdminRequest request) throws AdminException {
        Backups known = required();
        if (!known.begin(new Backups.Order(
                request.required("location"),
                request.optional("key"),
                request.flag("takeOver"),
                request.optional("endpoint"),
                request.optional("region"),
                request.optional("accessKey"),
                request.optional("secretKey")))) {
            throw new AdminException(409, "BackupRunning", "the backup before hasn't ended");
        }
        return last(known);
    }

    /** The last one, under way or not. */
    Object get(AdminRequest request) throws AdminException {
        return last(required());
    }

    private static Object last(Backups known) throws AdminException {
        Optional<Backups.Progress> last = known.last();
        if (last.isEmpty()) {
            throw new AdminException(404, "NoSuchBackup", "no backup was begun since the start of the server");
        }
        return ListedBackup.of(last.get());
    }
}
