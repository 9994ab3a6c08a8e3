package io.coffer.gateway.api.admin.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.Refusals;
import java.io.IOException;

/** A refused admin request. Carries no stack trace. */
public final class AdminException extends Exception {
    private final int status;
    private final String code;

    public AdminException(int status, String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    public static AdminException invalid(String message) {
        return new AdminException(400, "InvalidArgument", message);
    }

    /** Reads a value that the caller has sent. */
    @FunctionalInterface
    public interface Input<T> {
        T read() throws AdminException;
    }

    /** Reads an input, and reports an {@link IllegalArgumentException} to the caller with its message. */
    public static <T> T validated(Input<T> input) throws AdminException {
        try {
            return input.read();
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    public static AdminException denied(String message) {
        return new AdminException(403, "AccessDenied", message);
    }

    public static AdminException noSuchAccount(String named) {
        return new AdminException(404, "NoSuchAccount", "there is no account '" + named + "'");
    }

    public static AdminException noSuchKey(String accessKey) {
        return new AdminException(404, "NoSuchAccessKey", "there is no access key '" + accessKey + "'");
    }

    public static AdminException noSuchRemote(String name) {
        return new AdminException(
                404, "NoSuchRemote", "there is no remote '" + name + "'; 'coffer admin remote set' adds one");
    }

    public static AdminException remoteFailed(String name, IOException cause) {
        return new AdminException(502, "RemoteFailed", "the remote '" + name + "' has failed: " + cause.getMessage());
    }

    public static AdminException noSuchPolicy(String name) {
        return new AdminException(
                404,
                "NoSuchPolicy",
                "there is no protection policy '" + name
                        + "'; 'coffer admin protection list' shows the policies, and a scheme is written as replica-3 or ec-4+2");
    }

    /** @param names the buckets' names; empty if they are not known */
    public static AdminException ownsBuckets(String names) {
        return new AdminException(
                409,
                "AccountNotEmpty",
                "the account owns buckets: delete them first" + (names.isEmpty() ? "" : ": " + names));
    }

    /** Translates a metadata group's refusal into an admin error; every refusal has one. */
    public static AdminException of(RefusedException refused) {
        return switch (refused.refusal()) {
            case NO_SUCH_ACCOUNT -> new AdminException(404, "NoSuchAccount", "there is no such account");
            case NO_SUCH_ACCESS_KEY -> new AdminException(404, "NoSuchAccessKey", "there is no such access key");
            case ACCOUNT_EXISTS -> new AdminException(409, "AccountExists", "the account's name is taken");
            case ACCOUNT_NOT_EMPTY -> ownsBuckets("");
            case ACCESS_KEY_EXISTS -> new AdminException(409, "AccessKeyExists", "the access key is taken");
            case NO_SUCH_NODE -> new AdminException(404, "NoSuchNode", "there is no such node");
            case NO_SUCH_DISK -> new AdminException(404, "NoSuchDisk", "there is no such disk");
            case NODE_IN_USE -> new AdminException(409, "InUse", "it is still used by " + refused.detail());
            case STALE_EPOCH -> new AdminException(409, "Conflict", "it was changed meanwhile: try again");
            case INVALID_ARGUMENT -> invalid(refused.detail());
            case NO_SUCH_BUCKET -> new AdminException(404, "NoSuchBucket", "there is no such bucket");
            case NO_SUCH_VOLUME -> new AdminException(404, "NoSuchVolume", "there is no such volume");
            case NO_SUCH_DOCUMENT -> new AdminException(404, "NoSuchDocument", "there is nothing to be deleted");
            case NO_SUCH_POLICY -> noSuchPolicy(refused.detail());
            case POLICY_EXISTS ->
                new AdminException(
                        409,
                        "PolicyExists",
                        "the protection policy '" + refused.detail()
                                + "' has another definition, and a policy never changes: choose another name");
            case POLICY_IN_USE ->
                new AdminException(409, "PolicyInUse", "the protection policy is in use: " + refused.detail());
            case NO_SUCH_ENTITY,
                    ENTITY_EXISTS,
                    ENTITY_IN_USE,
                    TOO_MANY_KEYS,
                    QUOTA_EXCEEDED,
                    QUOTA_PROTECTED,
                    OUTSIDE_WINDOW,
                    READ_ONLY_VIEW,
                    MFA_REQUIRED,
                    NO_ALLOWANCE -> {
                RequestException why = Refusals.toS3(refused);
                yield new AdminException(why.error().status(), why.error().code(), String.valueOf(why.getMessage()));
            }
            case INVALID_TOKEN -> new AdminException(404, "NoSuchToken", "there is no such token");
            case NODE_REMOVED -> new AdminException(409, "NodeRemoved", "the node was removed from the cluster");
            case NO_SPACE ->
                new AdminException(
                        503, "InsufficientStorage", "the disk with the metadata is full: " + refused.detail());
            case REQUEST_TOO_OLD ->
                new AdminException(503, "ServiceUnavailable", "it took too long to arrive and wasn't done: try again");
            case VERSION_TOO_LOW -> new AdminException(409, "UpgradeUnfinished", refused.detail());
            case WRONG_PARTITION, SPLITTING, SOURCE_CHANGED, SEAL_TOO_OLD ->
                new AdminException(503, "ServiceUnavailable", "it was changed meanwhile: try again");
            case BUCKET_EXISTS,
                    BUCKET_OWNED_BY_YOU,
                    TOO_MANY_BUCKETS,
                    BUCKET_NOT_EMPTY,
                    NO_SUCH_KEY,
                    NO_SUCH_VERSION,
                    NO_SUCH_UPLOAD,
                    NO_SUCH_PART,
                    PRECONDITION_FAILED,
                    INVALID_PART,
                    INVALID_PART_ORDER,
                    ENTITY_TOO_SMALL,
                    DELETED_MEANWHILE,
                    CHECKSUM_MISMATCH,
                    SIZE_MISMATCH,
                    TOO_MANY_PARTS,
                    ENTITY_TOO_LARGE,
                    EXTENT_TOO_OLD,
                    INVALID_BUCKET_STATE,
                    OBJECT_LOCKED,
                    WRONG_OFFSET,
                    INVALID_APPEND,
                    SEGMENTED_OBJECT,
                    SOURCE_CONDITION_FAILED,
                    TOKEN_REUSED ->
                new AdminException(409, "Refused", "the metadata refuse it: " + refused.getMessage());
        };
    }

    public int status() {
        return status;
    }

    public String code() {
        return code;
    }
}
