package io.coffer.gateway.store.metadata;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;

/** Maps every refusal of a metadata group to its S3 error. */
public final class Refusals {
    private Refusals() {}

    public static RequestException toS3(RefusedException refused) {
        return switch (refused.refusal()) {
            case NO_SUCH_BUCKET -> new RequestException(RequestError.NO_SUCH_BUCKET);
            case NO_SUCH_KEY -> new RequestException(RequestError.NO_SUCH_KEY);
            case NO_SUCH_VERSION -> new RequestException(RequestError.NO_SUCH_VERSION);
            case NO_SUCH_UPLOAD -> new RequestException(RequestError.NO_SUCH_UPLOAD);
            case NO_SUCH_PART -> new RequestException(RequestError.INVALID_PART_NUMBER);
            case NO_SUCH_ACCOUNT, NO_SUCH_ACCESS_KEY -> new RequestException(RequestError.INVALID_ACCESS_KEY_ID);
            case BUCKET_EXISTS -> new RequestException(RequestError.BUCKET_ALREADY_EXISTS);
            case BUCKET_OWNED_BY_YOU -> new RequestException(RequestError.BUCKET_ALREADY_OWNED_BY_YOU);
            case BUCKET_NOT_EMPTY -> new RequestException(RequestError.BUCKET_NOT_EMPTY);
            case TOO_MANY_BUCKETS -> new RequestException(RequestError.TOO_MANY_BUCKETS);
            case QUOTA_EXCEEDED -> new RequestException(RequestError.QUOTA_EXCEEDED, refused.detail());
            case QUOTA_PROTECTED -> new RequestException(RequestError.ACCESS_DENIED, refused.detail());
            case NO_ALLOWANCE ->
                new RequestException(RequestError.SLOW_DOWN)
                        .because("a quota could not grant room: " + refused.detail());
            case OBJECT_LOCKED ->
                new RequestException(
                        RequestError.ACCESS_DENIED, "Access Denied because object protected by object lock.");
            case OUTSIDE_WINDOW ->
                new RequestException(
                        RequestError.INVALID_REQUEST,
                        "The recovery window of the bucket does not reach back to this moment.");
            case MFA_REQUIRED ->
                new RequestException(RequestError.ACCESS_DENIED, "Mfa Authentication must be used for this request");
            case READ_ONLY_VIEW -> readOnlyView();
            case PRECONDITION_FAILED -> new RequestException(RequestError.PRECONDITION_FAILED);
            case DELETED_MEANWHILE -> new RequestException(RequestError.CONDITIONAL_REQUEST_CONFLICT);
            case SOURCE_CHANGED -> new RequestException(RequestError.OPERATION_ABORTED);
            case INVALID_PART -> new RequestException(RequestError.INVALID_PART);
            case INVALID_PART_ORDER -> new RequestException(RequestError.INVALID_PART_ORDER);
            case ENTITY_TOO_SMALL -> new RequestException(RequestError.ENTITY_TOO_SMALL);
            case ENTITY_TOO_LARGE -> new RequestException(RequestError.ENTITY_TOO_LARGE);
            case CHECKSUM_MISMATCH -> new RequestException(RequestError.BAD_DIGEST);
            case SOURCE_CONDITION_FAILED -> new RequestException(RequestError.PRECONDITION_FAILED);
            case TOKEN_REUSED -> new RequestException(RequestError.IDEMPOTENCY_PARAMETER_MISMATCH);
            case WRONG_OFFSET -> new RequestException(RequestError.INVALID_WRITE_OFFSET);
            case TOO_MANY_PARTS -> new RequestException(RequestError.TOO_MANY_PARTS);
            case SEGMENTED_OBJECT -> ContentHeaders.segmented();
            case SIZE_MISMATCH, INVALID_APPEND -> new RequestException(RequestError.INVALID_REQUEST, refused.detail());
            case EXTENT_TOO_OLD -> new RequestException(RequestError.REQUEST_TIMEOUT);
            // Where there are other metaservers, one with room leads within about two seconds.
            case NO_SPACE ->
                refused.isUntilHelped()
                        ? new RequestException(RequestError.INSUFFICIENT_STORAGE, "The disk with the metadata is full.")
                                .because(refused.detail())
                        : new RequestException(RequestError.SLOW_DOWN, "The disk with the metadata is nearly full.")
                                .withHeader("Retry-After", "2")
                                .because(refused.detail());
            case SPLITTING,
                    WRONG_PARTITION,
                    REQUEST_TOO_OLD,
                    STALE_EPOCH,
                    SEAL_TOO_OLD,
                    VERSION_TOO_LOW,
                    NO_SUCH_VOLUME -> new RequestException(RequestError.SERVICE_UNAVAILABLE);
            case INVALID_BUCKET_STATE ->
                refused.detail().isEmpty()
                        ? new RequestException(RequestError.INVALID_BUCKET_STATE)
                        : new RequestException(RequestError.INVALID_BUCKET_STATE, refused.detail());
            case INVALID_ARGUMENT -> new RequestException(RequestError.INVALID_ARGUMENT, refused.detail());
            case NO_SUCH_POLICY ->
                new RequestException(
                        RequestError.INVALID_ARGUMENT, "There is no protection policy " + refused.detail() + ".");
            case NO_SUCH_ENTITY ->
                new RequestException(RequestError.NO_SUCH_ENTITY, "There is no " + refused.detail() + ".");
            case ENTITY_EXISTS ->
                new RequestException(
                        RequestError.ENTITY_ALREADY_EXISTS, "The " + refused.detail() + " already exists.");
            case ENTITY_IN_USE ->
                new RequestException(
                        RequestError.DELETE_CONFLICT, "It cannot be deleted, because " + refused.detail() + ".");
            case TOO_MANY_KEYS ->
                new RequestException(RequestError.LIMIT_EXCEEDED, "The limit of " + refused.detail() + " is reached.");
            case ACCOUNT_EXISTS,
                    POLICY_EXISTS,
                    POLICY_IN_USE,
                    ACCOUNT_NOT_EMPTY,
                    ACCESS_KEY_EXISTS,
                    NO_SUCH_DISK,
                    NO_SUCH_NODE,
                    NODE_IN_USE,
                    NODE_REMOVED,
                    INVALID_TOKEN,
                    NO_SUCH_DOCUMENT ->
                throw new IllegalStateException("not an answer to an S3 request: " + refused.getMessage());
        };
    }

    public static RequestException readOnlyView() {
        return new RequestException(
                RequestError.ACCESS_DENIED,
                "This bucket is a read-only view of another bucket at a past moment. It only lists and serves objects. It ends by itself, or with 'coffer admin bucket view delete'.");
    }

    /** Whether a split has replaced the partition that some work was planned for. That is no failure: the work is repeated with the new layout. */
    public static boolean isAfterSplit(Exception e) {
        return e instanceof RefusedException refused && refused.refusal() == Refusal.WRONG_PARTITION;
    }
}
