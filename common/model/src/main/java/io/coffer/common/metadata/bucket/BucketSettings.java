package io.coffer.common.metadata.bucket;

import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.proto.metadata.ValueMessages;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a bucket: the small ones that any request may need, and which documents there are.
 *
 * @param partition the settings that the bucket's partitions also need
 * @param ownership null where there are no ownership controls
 * @param publicAccessBlock null where there is none
 * @param accelerationSuspended whether acceleration was switched off explicitly, which only affects the reported status
 * @param encryption null where nobody has set any
 * @param documents the revision at which each existing document was stored
 * @param revision rises with every change; 0 for a bucket from before there were settings
 * @param applied every partition has the settings of this revision, or later ones
 */
public record BucketSettings(
        PartitionSettings partition,
        @Nullable ObjectOwnership ownership,
        @Nullable PublicAccessBlock publicAccessBlock,
        boolean accelerationSuspended,
        @Nullable BucketEncryption encryption,
        Map<DocumentKind, Long> documents,
        long revision,
        long applied) {
    /** The settings of a bucket that has never been configured. */
    public static final BucketSettings UNSET = of(Versioning.UNVERSIONED);

    public BucketSettings {
        documents = Map.copyOf(documents);
    }

    /** The settings of a bucket that has stored only its versioning, and so has no revision. */
    public static BucketSettings of(Versioning versioning) {
        return new BucketSettings(
                new PartitionSettings(versioning, ObjectLock.OFF, 0),
                ObjectOwnership.BUCKET_OWNER_ENFORCED,
                null,
                false,
                null,
                Map.of(),
                0,
                0);
    }

    /** Whether a partition may have older settings. */
    public boolean isPending() {
        return applied < partition.revision();
    }

    /** The revision of a document; 0 when there is none. */
    public long revisionOf(DocumentKind kind) {
        return documents.getOrDefault(kind, 0L);
    }

    /** These settings as the first revision of a new bucket, whose partitions get them when they are opened. */
    public BucketSettings asFirst() {
        return withPartition(partition.versioning(), partition.lock(), 1).withApplied(1);
    }

    /** These settings with a revision after that of the others, which some partition may already have. */
    public BucketSettings after(BucketSettings others) {
        return withPartition(partition.versioning(), partition.lock(), others.revision + 1)
                .withApplied(others.applied);
    }

    /** Whether two settings are equal apart from their revision numbers. */
    public boolean sameAs(BucketSettings others) {
        return asFirst().equals(others.asFirst());
    }

    /** Whether these and other settings have the same value of the kind that a change would replace. */
    public boolean agreeOn(BucketSetting change, BucketSettings others) {
        return switch (change) {
            case BucketSetting.Versions _, BucketSetting.MfaVersions _ ->
                partition.versioning() == others.partition.versioning()
                        && partition.mfaDelete() == others.partition.mfaDelete();
            case BucketSetting.Locks _ -> partition.lock().equals(others.partition.lock());
            case BucketSetting.OwnershipControls _ -> ownership == others.ownership;
            case BucketSetting.PublicAccess _ -> Objects.equals(publicAccessBlock, others.publicAccessBlock);
            case BucketSetting.AccelerationSuspended _ -> accelerationSuspended == others.accelerationSuspended;
            case BucketSetting.Encrypted _ -> Objects.equals(encryption, others.encryption);
        };
    }

    public BucketSettings with(BucketSetting setting) {
        long next = revision + 1;
        return switch (setting) {
            case BucketSetting.Versions(Versioning versioning) -> withPartition(versioning, partition.lock(), next);
            case BucketSetting.MfaVersions(Versioning versioning, boolean mfaDelete) ->
                withPartition(new PartitionSettings(
                        versioning,
                        partition.lock(),
                        next,
                        partition.policyChange(),
                        partition.quotas(),
                        partition.window(),
                        mfaDelete));
            case BucketSetting.Locks(ObjectLock lock) -> withPartition(partition.versioning(), lock, next);
            case BucketSetting.OwnershipControls(ObjectOwnership changed) ->
                new BucketSettings(
                        partition,
                        changed,
                        publicAccessBlock,
                        accelerationSuspended,
                        encryption,
                        documents,
                        next,
                        applied);
            case BucketSetting.PublicAccess(PublicAccessBlock changed) ->
                new BucketSettings(
                        partition, ownership, changed, accelerationSuspended, encryption, documents, next, applied);
            case BucketSetting.AccelerationSuspended() ->
                new BucketSettings(partition, ownership, publicAccessBlock, true, encryption, documents, next, applied);
            case BucketSetting.Encrypted(BucketEncryption changed) ->
                new BucketSettings(
                        partition,
                        ownership,
                        publicAccessBlock,
                        accelerationSuspended,
                        changed,
                        documents,
                        next,
                        applied);
        };
    }

    public BucketSettings with(PolicyChange change) {
        return withPartition(new PartitionSettings(
                partition.versioning(),
                partition.lock(),
                revision + 1,
                change,
                partition.quotas(),
                partition.window(),
                partition.mfaDelete()));
    }

    /** Returns these settings themselves if they have these quotas already. */
    public BucketSettings withQuotas(List<Long> quotas) {
        return quotas.equals(partition.quotas())
                ? this
                : withPartition(new PartitionSettings(
                        partition.versioning(),
                        partition.lock(),
                        revision + 1,
                        partition.policyChange(),
                        quotas,
                        partition.window(),
                        partition.mfaDelete()));
    }

    /** Returns these settings themselves if they have this window already. */
    public BucketSettings withWindow(RecoveryWindow window) {
        return window.equals(partition.window())
                ? this
                : withPartition(new PartitionSettings(
                        partition.versioning(),
                        partition.lock(),
                        revision + 1,
                        partition.policyChange(),
                        partition.quotas(),
                        window,
                        partition.mfaDelete()));
    }

    private BucketSettings withPartition(Versioning versioning, ObjectLock lock, long next) {
        return withPartition(new PartitionSettings(
                versioning,
                lock,
                next,
                partition.policyChange(),
                partition.quotas(),
                partition.window(),
                partition.mfaDelete()));
    }

    private BucketSettings withPartition(PartitionSettings next) {
        return revised(next, next.revision(), applied);
    }

    /** @param present whether there is such a document from now on */
    public BucketSettings withDocument(DocumentKind kind, boolean present) {
        Map<DocumentKind, Long> changed = new EnumMap<>(DocumentKind.class);
        changed.putAll(documents);
        if (present) {
            changed.put(kind, revision + 1);
        } else {
            changed.remove(kind);
        }
        BucketSettings next = new BucketSettings(
                partition,
                ownership,
                publicAccessBlock,
                accelerationSuspended,
                encryption,
                changed,
                revision + 1,
                applied);
        return kind == DocumentKind.SUBSCRIPTIONS
                ? next.withPartition(partition.versioning(), partition.lock(), next.revision)
                : next;
    }

    /** Whether the bucket has or had consumers of its change log. Their document is emptied, but never removed. */
    public boolean hasChangeLog() {
        return documents.containsKey(DocumentKind.SUBSCRIPTIONS);
    }

    public BucketSettings inNextRevision() {
        return revised(partition, revision + 1, applied);
    }

    public BucketSettings withApplied(long newApplied) {
        return revised(partition, revision, newApplied);
    }

    private BucketSettings revised(PartitionSettings next, long newRevision, long newApplied) {
        return new BucketSettings(
                next,
                ownership,
                publicAccessBlock,
                accelerationSuspended,
                encryption,
                documents,
                newRevision,
                newApplied);
    }

    /** Encodes all settings except the versioning; null if nothing else was ever set. */
    public ValueMessages.@Nullable BucketSettings toMessage() {
        if (this.equals(BucketSettings.of(partition.versioning()))) {
            return null;
        }
        ValueMessages.BucketSettings.Builder m = ValueMessages.BucketSettings.newBuilder()
                .setRevision(this.revision)
                .setApplied(applied)
                .setPartitionRevision(partition.revision())
                .setConvertedMillis(partition.policyChange().millis())
                .setConverting(partition.policyChange().converting())
                .addAllQuotas(partition.quotas())
                .setMfaDelete(partition.mfaDelete())
                .setOwnership(ObjectOwnership.toMessage(ownership))
                .setAccelerationSuspended(accelerationSuspended);
        if (!partition.lock().equals(ObjectLock.OFF)) {
            m.setLock(partition.lock().toMessage());
        }
        if (!partition.window().equals(RecoveryWindow.NONE)) {
            m.setWindow(partition.window().toMessage());
        }
        if (publicAccessBlock != null) {
            m.setPublicAccessBlock(publicAccessBlock.toMessage());
        }
        if (encryption != null) {
            m.setEncryption(encryption.toMessage());
        }
        for (DocumentKind kind : DocumentKind.values()) {
            Long revision = documents.get(kind);
            if (revision != null) {
                m.addDocumentsBuilder().setKind(kind.toMessage()).setRevision(revision);
            }
        }
        return m.build();
    }

    public static BucketSettings fromMessage(Versioning versioning, ValueMessages.BucketSettings m) {
        Map<DocumentKind, Long> documents = new EnumMap<>(DocumentKind.class);
        m.getDocumentsList()
                .forEach(document ->
                        documents.put(DocumentKind.fromMessage(document.getKind()), document.getRevision()));
        return new BucketSettings(
                new PartitionSettings(
                        versioning,
                        ObjectLock.fromMessage(m.getLock()),
                        m.getPartitionRevision(),
                        new PolicyChange(m.getConvertedMillis(), m.getConverting()),
                        m.getQuotasList(),
                        RecoveryWindow.fromMessage(m.getWindow()),
                        m.getMfaDelete()),
                ObjectOwnership.fromMessage(m.getOwnership()),
                m.hasPublicAccessBlock() ? PublicAccessBlock.fromMessage(m.getPublicAccessBlock()) : null,
                m.getAccelerationSuspended(),
                m.hasEncryption() ? BucketEncryption.fromMessage(m.getEncryption()) : null,
                documents,
                m.getRevision(),
                m.getApplied());
    }
}
