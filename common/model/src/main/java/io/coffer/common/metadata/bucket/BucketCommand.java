package io.coffer.common.metadata.bucket;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Commands that change the names, settings, documents and purges of buckets. */
public sealed interface BucketCommand<R extends Reply> extends SystemGroupCommand<R> {
    /**
     * Takes the name and plans the first partition; the bucket is CREATING until {@link ActivateBucket}. A CREATING bucket of
     * the same owner is answered again, so that an interrupted creation can be finished. BUCKET_OWNED_BY_YOU, BUCKET_EXISTS.
     *
     * @param foldedName {@link BucketName#folded}
     * @param policy the name of its protection policy, or empty for the default of its owner or of the cluster; NO_SUCH_POLICY
     * @param settings the initial settings, which have no documents yet
     * @param tenant the owner's tenant, if the name need only be unique there; otherwise empty
     * @param anyCase whether every spelling of the name means the bucket
     */
    record CreateBucket(
            String name,
            String foldedName,
            AccountId owner,
            String region,
            String policy,
            BucketSettings settings,
            String tenant,
            boolean anyCase)
            implements BucketCommand<BucketReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.CreateBucket.Builder m = envelope.getCreateBucketBuilder()
                    .setName(name)
                    .setFoldedName(foldedName)
                    .setOwner(IdCodec.encode(owner))
                    .setRegion(region)
                    .setPolicy(policy)
                    .setTenant(tenant)
                    .setAnyCase(anyCase)
                    .setVersioning(this.settings.partition().versioning().toMessage());
            ValueMessages.BucketSettings settings = this.settings.toMessage();
            if (settings != null) {
                m.setSettings(settings);
            }
        }

        public static CreateBucket fromMessage(CommandMessages.CreateBucket m) {
            Versioning versioning = Versioning.fromMessage(m.getVersioning());
            return new CreateBucket(
                    m.getName(),
                    m.getFoldedName(),
                    IdCodec.account(m.getOwner()),
                    m.getRegion(),
                    m.getPolicy(),
                    m.hasSettings()
                            ? BucketSettings.fromMessage(versioning, m.getSettings())
                            : BucketSettings.of(versioning),
                    m.getTenant(),
                    m.getAnyCase());
        }
    }

    /** Makes a CREATING bucket visible once its partitions are open. Idempotent. */
    record ActivateBucket(BucketId bucket) implements BucketCommand<Reply.Done> {}

    /** Marks the intent to delete, before its partitions are closed. Idempotent. */
    record BeginBucketDeletion(BucketId bucket) implements BucketCommand<Reply.Done> {}

    /**
     * Cancels a deletion that has found a partition not empty, after the closed partitions were reopened. A purge is
     * not cancelled.
     */
    record CancelBucketDeletion(BucketId bucket) implements BucketCommand<Reply.Done> {}

    /** Marks the intent to delete a bucket with everything in it that isn't locked. Idempotent. */
    record BeginPurge(BucketId bucket) implements BucketCommand<Reply.Done> {}

    /**
     * Records the progress of a purge. It changes nothing if the purge is unknown.
     *
     * @param ended whether only locked versions are left. The partitions are then open again, and this command reopens
     *     the bucket
     */
    record NotePurge(BucketId bucket, long versions, long bytes, long kept, boolean ended)
            implements BucketCommand<Reply.Done> {}

    /** Raises the {@link Bucket#deletionFence}, so that no deletion under way can finish. NO_SUCH_BUCKET during a purge. */
    record FenceDeletions(BucketId bucket) implements BucketCommand<BucketReply> {}

    /** Frees the name, after every partition was closed with this {@link Bucket#deletionFence}. INVALID_ARGUMENT if it has risen since. Idempotent. */
    record FinishBucketDeletion(BucketId bucket, long fence) implements BucketCommand<Reply.Done> {
        public FinishBucketDeletion(BucketId bucket) {
            this(bucket, 0);
        }
    }

    /**
     * Changes one setting of a bucket. INVALID_BUCKET_STATE when others forbid it: versioning can't be suspended where
     * versions can be locked, and they can be locked only where versioning is enabled. A setting that partitions also
     * need takes effect once they have it and {@link NoteSettingsApplied} confirms that.
     *
     * @param keepsRetention whether it is refused with SOURCE_CHANGED if it would weaken the default retention. It needs version 7
     * @param ifRevision the revision of the bucket's settings to replace; any other is refused with STALE_EPOCH. Null to replace whichever. It needs version 9
     */
    record SetBucketSetting(
            BucketId bucket,
            BucketSetting setting,
            boolean keepsRetention,
            @Nullable Long ifRevision) implements BucketCommand<BucketReply> {
        public SetBucketSetting(BucketId bucket, BucketSetting setting, boolean keepsRetention) {
            this(bucket, setting, keepsRetention, null);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.SetBucketSetting.Builder m =
                    CommandMessages.SetBucketSetting.newBuilder().setBucket(bucket.value());
            switch (setting) {
                case BucketSetting.Versions(Versioning versioning) -> m.setVersioning(versioning.toMessage());
                case BucketSetting.MfaVersions(Versioning versioning, boolean mfaDelete) -> {
                    if (mfaDelete) {
                        m.setWithMfaDelete(versioning.toMessage());
                    } else {
                        m.setWithoutMfaDelete(versioning.toMessage());
                    }
                }
                case BucketSetting.Locks(ObjectLock lock) -> m.setLock(lock.toMessage());
                case BucketSetting.OwnershipControls(ObjectOwnership ownership) ->
                    m.setOwnership(ObjectOwnership.toMessage(ownership));
                case BucketSetting.PublicAccess(PublicAccessBlock block) -> {
                    if (block == null) {
                        m.setNoPublicAccessBlock(true);
                    } else {
                        m.setPublicAccessBlock(block.toMessage());
                    }
                }
                case BucketSetting.AccelerationSuspended() -> m.setAccelerationSuspended(true);
                case BucketSetting.Encrypted(BucketEncryption encryption) -> {
                    if (encryption == null) {
                        m.setNoEncryption(true);
                    } else {
                        m.setEncryption(encryption.toMessage());
                    }
                }
            }
            if (ifRevision != null) {
                m.setIfRevision(ifRevision);
            }
            envelope.setSetBucketSetting(m.setKeepsRetention(keepsRetention));
        }

        public static SetBucketSetting fromMessage(CommandMessages.SetBucketSetting m) {
            return new SetBucketSetting(
                    new BucketId(m.getBucket()),
                    switch (m.getSettingCase()) {
                        case VERSIONING -> new BucketSetting.Versions(Versioning.fromMessage(m.getVersioning()));
                        case WITH_MFA_DELETE ->
                            new BucketSetting.MfaVersions(Versioning.fromMessage(m.getWithMfaDelete()), true);
                        case WITHOUT_MFA_DELETE ->
                            new BucketSetting.MfaVersions(Versioning.fromMessage(m.getWithoutMfaDelete()), false);
                        case LOCK -> new BucketSetting.Locks(ObjectLock.fromMessage(m.getLock()));
                        case OWNERSHIP ->
                            new BucketSetting.OwnershipControls(ObjectOwnership.fromMessage(m.getOwnership()));
                        case PUBLIC_ACCESS_BLOCK ->
                            new BucketSetting.PublicAccess(PublicAccessBlock.fromMessage(m.getPublicAccessBlock()));
                        case NO_PUBLIC_ACCESS_BLOCK -> new BucketSetting.PublicAccess(null);
                        case ACCELERATION_SUSPENDED -> new BucketSetting.AccelerationSuspended();
                        case ENCRYPTION -> new BucketSetting.Encrypted(BucketEncryption.fromMessage(m.getEncryption()));
                        case NO_ENCRYPTION -> new BucketSetting.Encrypted(null);
                        case SETTING_NOT_SET -> throw new IllegalArgumentException("an unknown or empty setting");
                    },
                    m.getKeepsRetention(),
                    m.hasIfRevision() ? m.getIfRevision() : null);
        }
    }

    /**
     * Stores a document of a bucket in the place of the one before.
     *
     * @param content null to remove the document
     * @param ifRevision the revision of the document to replace, or 0 if there must be none; any other is refused with
     *     STALE_EPOCH. Null to replace whichever
     * @param resealed whether only the sealing of its secrets differs. That is no change of a setting, and a deleted bucket takes it too
     */
    record SetBucketDocument(
            BucketId bucket,
            DocumentKind kind,
            @Nullable ByteBuffer content,
            @Nullable Long ifRevision,
            boolean resealed)
            implements BucketCommand<BucketReply> {
        public SetBucketDocument(
                BucketId bucket, DocumentKind kind, @Nullable ByteBuffer content, @Nullable Long ifRevision) {
            this(bucket, kind, content, ifRevision, false);
        }

        public SetBucketDocument(BucketId bucket, DocumentKind kind, @Nullable ByteBuffer content) {
            this(bucket, kind, content, null);
        }
    }

    /** Records that every partition has the settings of a revision, or later ones. Idempotent. */
    record NoteSettingsApplied(BucketId bucket, long revision) implements BucketCommand<BucketReply> {}
}
