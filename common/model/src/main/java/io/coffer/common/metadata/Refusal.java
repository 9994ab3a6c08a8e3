package io.coffer.common.metadata;

import io.coffer.proto.metadata.RefusalMessages;
import org.jspecify.annotations.Nullable;

/** The reasons for which a command or query is refused, by the rules or earlier. A refused command changes nothing. */
public enum Refusal {
    NO_SUCH_ACCOUNT,
    ACCOUNT_EXISTS,
    ACCOUNT_NOT_EMPTY,
    NO_SUCH_ACCESS_KEY,
    ACCESS_KEY_EXISTS,
    NO_SUCH_BUCKET,
    BUCKET_EXISTS,
    BUCKET_OWNED_BY_YOU,
    TOO_MANY_BUCKETS,
    BUCKET_NOT_EMPTY,
    NO_SUCH_KEY,
    NO_SUCH_VERSION,
    NO_SUCH_UPLOAD,
    NO_SUCH_PART,
    PRECONDITION_FAILED,
    SOURCE_CHANGED,
    INVALID_PART,
    INVALID_PART_ORDER,
    ENTITY_TOO_SMALL,
    CHECKSUM_MISMATCH,
    SIZE_MISMATCH,
    TOO_MANY_PARTS,
    ENTITY_TOO_LARGE,
    EXTENT_TOO_OLD,
    /** The caller's partition map is stale: read the bucket again and retry. */
    WRONG_PARTITION,
    /** The request id is older than the window in which repeats are remembered. */
    REQUEST_TOO_OLD,
    STALE_EPOCH,
    NO_SUCH_DISK,
    NO_SUCH_VOLUME,
    NO_SUCH_NODE,
    NODE_IN_USE,
    /** The node was taken out of the cluster: its id never comes back. */
    NODE_REMOVED,
    /**
     * The join token is unknown, used up by another node, expired or meant for another role, or its secret is wrong.
     */
    INVALID_TOKEN,
    NO_SUCH_DOCUMENT,
    INVALID_ARGUMENT,
    /** Another setting of the bucket forbids the change. */
    INVALID_BUCKET_STATE,
    /** An object lock forbids the change. */
    OBJECT_LOCKED,
    /** An append's offset is not the end of the object. */
    WRONG_OFFSET,
    /** The object exists, and the append's user metadata, encryption or checksum algorithm is incompatible with it. */
    INVALID_APPEND,
    /** The source object of a composition or a rename does not meet its precondition. */
    SOURCE_CONDITION_FAILED,
    /** A client's idempotency token was already used for a different request. */
    TOKEN_REUSED,
    /** The new data's key is wrapped with a key version that is being replaced. Rewrap the data key and retry. */
    SEAL_TOO_OLD,
    /** The cluster, or the group that was asked, has not reached the version that this needs: an operator has to finish an upgrade. */
    VERSION_TOO_LOW,
    /** The condition of a completion holds only because the object was deleted after the upload began. */
    DELETED_MEANWHILE,
    /** There is no protection policy of that name. */
    NO_SUCH_POLICY,
    /** A protection policy of that name has another definition. */
    POLICY_EXISTS,
    /** A bucket or a default still names the protection policy. */
    POLICY_IN_USE,
    /** There is no such tenant, user, group, role, managed policy or identity provider. */
    NO_SUCH_ENTITY,
    ENTITY_EXISTS,
    /** Something still belongs to the entity or tenant, or links to it; the detail says what. */
    ENTITY_IN_USE,
    /** A limit on keys is reached; the detail says which. */
    TOO_MANY_KEYS,
    /** A quota forbids it; the detail is a message with the limit and the use. */
    QUOTA_EXCEEDED,
    /** The group needs a grant from a quota's ledger first; the detail is a {@code Shortfall}. */
    NO_ALLOWANCE,
    /** A higher authority has set the quota; the detail is a message. */
    QUOTA_PROTECTED,
    /** The group pauses while it forks. The refusal is not remembered, so the call is repeated under the same request id. */
    SPLITTING,
    /** The recovery window does not reach back to the moment. */
    OUTSIDE_WINDOW,
    /** A view shows only objects and their versions, and nothing can change it. */
    READ_ONLY_VIEW,
    /** The bucket has MFA delete, and the command comes without a one-time code. */
    MFA_REQUIRED,
    /** The stored bytes of the object are one of Swift's manifests, and not its content. */
    SEGMENTED_OBJECT,
    /** The disk that holds the metadata is nearly full. */
    NO_SPACE;

    /**
     * Whether this refusal of a repeated command leaves the outcome of the earlier attempts unknown, because the rules
     * have not seen the repeat or have forgotten those attempts. The command may then have been carried out, and its
     * caller must undo nothing.
     */
    public boolean leavesEarlierAttemptsInDoubt() {
        return this == NO_SPACE || this == REQUEST_TOO_OLD;
    }

    /** The number of a refusal is fixed by refusal.proto; its name is the same there as here. */
    public static RefusalMessages.Refusal toMessage(@Nullable Refusal refusal) {
        return refusal == null ? RefusalMessages.Refusal.NO_REFUSAL : RefusalMessages.Refusal.valueOf(refusal.name());
    }

    public static @Nullable Refusal fromMessage(RefusalMessages.Refusal m) {
        return m == RefusalMessages.Refusal.NO_REFUSAL ? null : Refusal.valueOf(m.name());
    }
}
