package io.coffer.common.metadata.bucket;

import io.coffer.common.metadata.encryption.BucketEncryption;
import org.jspecify.annotations.Nullable;

/** A new value for one of a bucket's small settings. */
public sealed interface BucketSetting {
    /** Sets the versioning, which is never {@link Versioning#UNVERSIONED}. */
    record Versions(Versioning versioning) implements BucketSetting {}

    /** Versioning together with MFA delete. The gateway has checked a one-time code of the owner's root. */
    record MfaVersions(Versioning versioning, boolean mfaDelete) implements BucketSetting {}

    /** Sets the Object Lock configuration. It is never off, because Object Lock cannot be disabled. */
    record Locks(ObjectLock lock) implements BucketSetting {}

    /** @param ownership null to remove the ownership controls */
    record OwnershipControls(@Nullable ObjectOwnership ownership) implements BucketSetting {}

    /** @param block null to remove the block */
    record PublicAccess(@Nullable PublicAccessBlock block) implements BucketSetting {}

    record AccelerationSuspended() implements BucketSetting {}

    /** @param encryption null to remove the configuration */
    record Encrypted(@Nullable BucketEncryption encryption) implements BucketSetting {}
}
