package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;

/** A pairing or one of its items was refused. The message is a sentence for an operator, and has no secret. */
public final class PairException extends Exception {
    public PairException(String message) {
        super(message, null, false, false);
    }

    static PairException of(RefusedException refused) {
        return new PairException(
                switch (refused.refusal()) {
                    case ENTITY_EXISTS -> "there is another " + refused.detail();
                    case ACCOUNT_EXISTS -> "another account has its " + refused.detail();
                    case NO_SUCH_ENTITY -> "it needs the missing " + refused.detail();
                    case NO_SUCH_ACCOUNT -> "its account is missing";
                    case ACCOUNT_NOT_EMPTY -> "it was deleted, but still owns buckets";
                    case ENTITY_IN_USE -> "it was deleted, but " + refused.detail();
                    case STALE_EPOCH -> "it was changed meanwhile";
                    default -> String.valueOf(refused.getMessage());
                });
    }
}
