package io.coffer.gateway.access.meter;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import org.jspecify.annotations.Nullable;

/** Counts authorised requests and the bytes of their bodies while they flow. A request may keep its meter for hours. No call blocks. Used by the request's thread. */
public interface Meter {
    Meter NONE = new Meter() {
        @Override
        public void request(RequestClass kind) {}

        @Override
        public void received(long bytes) {}

        @Override
        public void sent(long bytes) {}

        @Override
        public void failed() {}
    };

    @FunctionalInterface
    interface Source {
        /** @param payer the bucket's owner, or the sender of a request without a bucket */
        Meter of(AccountId payer, @Nullable Bucket bucket);
    }

    void request(RequestClass kind);

    void received(long bytes);

    void sent(long bytes);

    /** Counts a request that was refused or has failed, even if it was not authorised. */
    void failed();
}
