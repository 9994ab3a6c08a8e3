package io.coffer.gateway.api.admin.recovery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.recovery.RecoveryException;

/** Translates the refusals of the rules for recovery into errors of the admin API. */
final class RecoveryErrors {
    private RecoveryErrors() {}

    @FunctionalInterface
    interface Operation<T> {
        T run(AdminRequest request) throws AdminException, RecoveryException, RefusedException, RequestException;
    }

    static <T> Route.Operation<T> translated(Operation<T> operation) {
        return request -> {
            try {
                return operation.run(request);
            } catch (RecoveryException e) {
                throw of(e);
            }
        };
    }

    static AdminException of(RecoveryException refusal) {
        String why = String.valueOf(refusal.getMessage());
        return switch (refusal.reason()) {
            case INVALID_ARGUMENT -> AdminException.invalid(why);
            case ACCESS_DENIED -> AdminException.denied(why);
            case NO_SUCH_KEY -> new AdminException(404, "NoSuchKey", why);
            case NO_SUCH_ROLLBACK -> new AdminException(404, "NoSuchRollback", why);
            case OUTSIDE_WINDOW -> new AdminException(409, "OutsideWindow", why);
            case NO_RECOVERY_WINDOW -> new AdminException(409, "NoRecoveryWindow", why);
            case BUCKET_NOT_DELETED -> new AdminException(409, "BucketNotDeleted", why);
            case BUCKET_ALREADY_EXISTS -> new AdminException(409, "BucketAlreadyExists", why);
            case ROLLBACK_RUNNING -> new AdminException(409, "RollbackRunning", why);
        };
    }
}
