package io.coffer.common.backup;

import io.coffer.common.io.NoSpaceException;
import io.coffer.proto.backup.BackupMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Deletes the pieces that no backup uses. The caller must hold the lease.
 *
 * <p>Invariant: a piece is withdrawn, and the closing records are read again, before it is deleted. So it is safe even from a writer that
 * has lost its lease without knowing it (see {@link Withdrawals}).
 */
final class Sweep {
    /** The number of pieces that are deleted at a time. */
    private static final int BATCH = 100;

    /** The pause between two batches. Fast deletion would slow the disk down for its other users. */
    private static final Duration REST = Duration.ofMillis(50);

    private final SealedTarget target;
    private final Environment environment;
    private final Lease lease;
    private final Withdrawals withdrawals;

    /** The ids of the backups whose pieces are in {@link #needed}. A closing record never changes, so each is read once. */
    private final Set<String> seen = new HashSet<>();

    private final Set<String> needed = new HashSet<>();

    Sweep(SealedTarget target, Environment environment, Lease lease) {
        this.target = target;
        this.environment = environment;
        this.lease = lease;
        this.withdrawals = new Withdrawals(target, environment);
    }

    /** @throws BackupException if the pieces of a backup cannot be determined; nothing is deleted then */
    void removeUnused() throws IOException {
        readNewBackups();
        target.target().removeLeftovers(SealedTarget.PIECES);
        target.target().removeLeftovers(SealedTarget.BACKUPS);
        Set<String> stored = new HashSet<>(target.list(SealedTarget.PIECES));
        List<String> unused = new ArrayList<>(stored);
        unused.removeAll(needed);
        for (int at = 0; at < unused.size(); at += BATCH) {
            lease.require();
            List<String> batch = unused.subList(at, Math.min(unused.size(), at + BATCH));
            withdraw(batch);
            readNewBackups();
            List<String> names = batch.stream()
                    .filter(piece -> !needed.contains(piece))
                    .map(piece -> SealedTarget.PIECES + '/' + piece)
                    .toList();
            target.delete(names);
            batch.forEach(stored::remove);
            environment.pause().sleep(REST);
        }
        withdrawals.forget(stored);
        target.target().keepReserve();
    }

    private void withdraw(List<String> pieces) throws IOException {
        try {
            withdrawals.add(pieces);
        } catch (NoSpaceException e) {
            target.target().useReserve();
            withdrawals.add(pieces);
        }
    }

    private void readNewBackups() throws IOException {
        for (String id : target.list(SealedTarget.BACKUPS)) {
            if (!seen.contains(id)) {
                needed.addAll(uses(target, id));
                seen.add(id);
            }
        }
    }

    /**
     * The pieces of a backup, those of its table included.
     *
     * @throws BackupException if that can't be found out
     */
    static Set<String> uses(SealedTarget target, String id) throws IOException {
        try {
            BackupMessages.ClosingRecord record = ClosingRecords.read(target, id);
            Set<String> pieces =
                    new HashSet<>(PieceNames.unpack(record.getTable().getPieces()));
            for (BackupMessages.StoredFile file : ClosingRecords.files(target, record)) {
                pieces.addAll(PieceNames.unpack(file.getPieces()));
            }
            return pieces;
        } catch (DamagedException e) {
            throw new DamagedException(
                    "the backup " + id + " is damaged and has to be deleted first: " + e.getMessage());
        }
    }
}
