package io.coffer.metaserver.restore;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.BoundValue;
import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.job.BackupAgenda;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.PolicyChange;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.cluster.BackupMarks;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.quota.Allowance;
import io.coffer.common.metadata.quota.LedgerEntry;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.seal.Sealer;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.StoredBucket;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.cluster.Allocators;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.quota.AllowanceRules;
import io.coffer.metaserver.state.quota.QuotaRows;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Corrects the rows of a restored system group, and makes the bucket groups agree with them. The groups were copied one after the other, so
 * a bucket may have been created or changed in between.
 */
final class RenewedCluster {
    private final Transaction tx;
    private final Function<GroupId, GroupStore> groups;
    private final long nowMillis;

    RenewedCluster(Transaction tx, Function<GroupId, GroupStore> groups, long nowMillis) {
        this.tx = tx;
        this.groups = groups;
        this.nowMillis = nowMillis;
    }

    /**
     * Returns the partitions that each bucket group should have, by their ids.
     *
     * @param unknown the chunks from after the backup, which are held even if this host's clock is behind the one that dated them
     */
    Map<GroupId, Map<Long, StoredPartition>> renew(BackupNotes notes, Sealer sealer, DiskSurvey.Unknown unknown)
            throws BackupException {
        Allocators ids = tx.get(ClusterRows.ALLOCATORS, ClusterRows.ALLOCATORS_ROW);
        Allocators given = ids == null ? Allocators.NONE : ids;
        tx.put(
                ClusterRows.ALLOCATORS,
                ClusterRows.ALLOCATORS_ROW,
                new Allocators(
                        after(given.lastBucket()),
                        after(given.lastPartition()),
                        after(given.lastVolume()),
                        after(given.clusterRevision())));

        each(
                tx,
                ClusterRows.DOCUMENTS,
                'x',
                (row, document) -> tx.put(
                        ClusterRows.DOCUMENTS,
                        row,
                        new DocumentReply(document.name(), after(document.revision()), document.value())));
        // Chunks from after the backup stay until an operator decides. A decision from before the restore concerned
        // other chunks.
        long heldBefore = Math.max(nowMillis, unknown.newestMillis() + 1);
        put(ValueNames.HELD_ORPHANS, HeldOrphans.NONE.restoredAt(heldBefore).encode());
        put(ValueNames.BACKUP_NOTES, notes.encode());
        // Objects that a verification found whole before the backup may be lost now.
        tx.delete(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.VERIFICATION));
        // The original cluster may still use the remote tiers, so they are only read until an operator takes them over.
        tx.delete(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.TIER_STATES));
        // The backup contains the hold on renames that it took for itself.
        tx.delete(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.RENAME_HOLD));
        // A request may have been vetoed or used since the backup.
        tx.delete(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.APPROVALS));
        endRenewal();
        // A token may have been withdrawn or used since the backup.
        each(tx, ClusterRows.TOKENS, 't', (row, _) -> tx.delete(ClusterRows.TOKENS, row));
        // The restored objects may have plaintext again, and the disks may have more of it than the backup knows.
        DocumentReply traces = tx.get(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.PLAINTEXT_TRACES));
        if (traces != null && PlaintextTraces.decode(traces.value()).stage() != PlaintextTraces.Stage.GONE) {
            put(ValueNames.PLAINTEXT_TRACES, PlaintextTraces.NONE.encode());
        }
        DocumentReply marks = tx.get(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.BACKUP_MARKS));
        if (marks != null) {
            // An outside backup contains its own marks, which show it as still running.
            BackupMarks copied = BackupMarks.decode(marks.value());
            if (!copied.begun().isEmpty()) {
                put(ValueNames.BACKUP_MARKS, copied.finish(copied.begun()).encode());
            }
        }
        DocumentReply agenda = tx.get(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.BACKUP_JOBS));
        if (agenda != null) {
            Bound<BackupAgenda> bound = BoundValue.open(agenda.value(), sealer, BackupAgenda::open);
            BackupAgenda next = bound.isPaused() ? bound.value().renewed(nowMillis) : bound.value();
            put(ValueNames.BACKUP_JOBS, next.withoutJob().seal(sealer.newestOnly()));
        }
        DocumentReply keys = tx.get(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.RECOVERY_KEYS));
        if (keys != null) {
            put(
                    ValueNames.RECOVERY_KEYS,
                    RecoveryKeys.open(keys.value(), sealer).restored(nowMillis).seal(sealer.newestOnly()));
            put(ValueNames.DISK_BACKUP, DiskBackupState.NONE.encode());
        }
        each(
                tx,
                QuotaRows.QUOTAS,
                QuotaRows.LETTER,
                (row, quota) -> tx.put(QuotaRows.QUOTAS, row, withoutGrants(quota)));
        Map<GroupId, Map<Long, StoredPartition>> partitions = new HashMap<>();
        each(tx, BucketRows.BUCKETS, 'b', (row, stored) -> {
            if (stored.bucket().isView()) {
                return;
            }
            RestoredWindows.renewRollback(tx, stored.bucket(), groups);
            Bucket bucket = renewed(stored.bucket(), renewConversion(stored.bucket()));
            tx.put(BucketRows.BUCKETS, row, new StoredBucket(bucket, stored.foldedName()));
            for (Partition partition : bucket.partitions()) {
                partitions
                        .computeIfAbsent(partition.group(), group -> new HashMap<>())
                        .put(
                                partition.id().value(),
                                new StoredPartition(
                                        bucket.id(),
                                        partition,
                                        bucket.state() == Bucket.State.DELETING
                                                || bucket.state() == Bucket.State.DELETED,
                                        0,
                                        bucket.settings().partition()));
            }
        });
        return partitions;
    }

    /** The driver of a renewal is gone with its secrets. A renewal that had not finished does not count as one. */
    private void endRenewal() {
        DocumentReply stored = tx.get(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.RENEWAL));
        if (stored == null || !stored.value().hasRemaining()) {
            return;
        }
        Optional<Renewal> left;
        try {
            Renewal last = Renewal.decode(stored.value());
            left = last.step() == RenewalStep.DONE ? Optional.of(last) : last.dropped();
        } catch (IllegalArgumentException e) {
            // An intruder may have written it, and must not be able to prevent a restore.
            left = Optional.empty();
        }
        put(ValueNames.RENEWAL, left.map(Renewal::encode).orElse(ByteBuffer.allocate(0)));
    }

    /** The copies of the ledger and of the allowances disagree, so both start again without grants. */
    private static Quota withoutGrants(Quota quota) {
        Quota renewed = quota;
        for (LedgerEntry entry : quota.ledger()) {
            renewed = renewed.with(new LedgerEntry(entry.group(), Quantity.ZERO, Allowance.NONE, 0));
        }
        return renewed;
    }

    private long after(long given) {
        return RestoredMetadata.after(given, nowMillis);
    }

    private void put(String name, ByteBuffer value) {
        DocumentReply before = tx.get(ClusterRows.DOCUMENTS, ClusterRows.document(name));
        long revision = before == null ? after(0) : before.revision() + 1;
        tx.put(ClusterRows.DOCUMENTS, ClusterRows.document(name), new DocumentReply(name, revision, value));
    }

    /** Rows change only when the scan is over. */
    private static <V> void each(Transaction tx, Table<V> table, char letter, BiConsumer<byte[], V> change) {
        List<byte[]> keys = new ArrayList<>();
        List<V> values = new ArrayList<>();
        try (Rows<V> rows = tx.scanPrefix(table, Keys.letter(letter))) {
            for (; rows.valid(); rows.next()) {
                keys.add(rows.key());
                values.add(rows.value());
            }
        }
        for (int i = 0; i < keys.size(); i++) {
            change.accept(keys.get(i), values.get(i));
        }
    }

    /** Begins a conversion again unless its walk had ended when the bucket's groups were copied, which may lack the moves that it has recorded. */
    private PolicyChange renewConversion(Bucket bucket) {
        PolicyChange change = bucket.policyChange();
        if (change.equals(PolicyChange.NONE)
                || (!change.converting()
                        && bucket.partitions().stream().allMatch(partition -> knows(partition, change)))) {
            return change;
        }
        tx.put(BucketRows.CONVERSIONS, BucketRows.conversion(bucket.id()), ConversionProgress.START);
        return new PolicyChange(change.millis(), true);
    }

    private boolean knows(Partition partition, PolicyChange change) {
        StoredPartition found =
                groups.apply(partition.group()).begin().get(BucketRows.PARTITIONS, Keys.partition(partition.id()));
        return found != null && found.settings().policyChange().equals(change);
    }

    private Bucket renewed(Bucket bucket, PolicyChange change) {
        BucketSettings settings = bucket.settings();
        long revision = after(settings.revision());
        return new Bucket(
                bucket.id(),
                bucket.name(),
                bucket.owner(),
                bucket.region(),
                bucket.createdMillis(),
                bucket.state(),
                bucket.policy(),
                bucket.partitions().stream().map(this::renewed).toList(),
                new BucketSettings(
                        new PartitionSettings(
                                settings.partition().versioning(),
                                settings.partition().lock(),
                                revision,
                                change,
                                bucket.quotas(),
                                bucket.window(),
                                settings.partition().mfaDelete()),
                        settings.ownership(),
                        settings.publicAccessBlock(),
                        settings.accelerationSuspended(),
                        settings.encryption(),
                        settings.documents(),
                        revision,
                        // The groups were copied at different times, so the subscriptions are passed on again.
                        settings.hasChangeLog() ? 0 : revision),
                bucket.tenant(),
                bucket.anyCase(),
                bucket.view());
    }

    private Partition renewed(Partition partition) {
        return new Partition(
                partition.id(), partition.startKey(), partition.endKey(), partition.group(), after(partition.epoch()));
    }

    /** Has a bucket group serve what the system group says, with the same settings. */
    static void renew(Transaction group, Map<Long, StoredPartition> partitions) {
        AllowanceRules.clear(group);
        partitions.values().forEach(wanted -> {
            AllowanceRules.count(
                    group,
                    wanted.settings().quotas(),
                    Usage.of(group, wanted.partition().id()).charge(group));
            byte[] row = Keys.partition(wanted.partition().id());
            StoredPartition found = group.get(BucketRows.PARTITIONS, row);
            // A partition that is being deleted keeps its state. The job that resumes the deletion closes or reopens
            // it.
            group.put(
                    BucketRows.PARTITIONS,
                    row,
                    found == null
                            ? new StoredPartition(wanted.bucket(), wanted.partition(), false, 0, wanted.settings())
                            : new StoredPartition(
                                            wanted.bucket(),
                                            wanted.partition(),
                                            wanted.closed() && found.closed(),
                                            found.uploadsAfter(),
                                            wanted.settings())
                                    .withLogged(found.logged())
                                    .withRenames(found.renames()));
            RestoredWindows.follow(
                    group,
                    found == null ? RecoveryWindow.NONE : found.settings().window(),
                    wanted);
        });
    }
}
