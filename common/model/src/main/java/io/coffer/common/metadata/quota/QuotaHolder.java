package io.coffer.common.metadata.quota;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.proto.metadata.QuotaMessages;

/** The tenant, account or bucket that a quota limits. */
public sealed interface QuotaHolder {
    record OfTenant(String tenant) implements QuotaHolder {}

    record OfAccount(AccountId account) implements QuotaHolder {}

    record OfBucket(BucketId bucket) implements QuotaHolder {}

    /** The word {@code tenant}, {@code account} or {@code bucket}. */
    default String kind() {
        return switch (this) {
            case OfTenant _ -> "tenant";
            case OfAccount _ -> "account";
            case OfBucket _ -> "bucket";
        };
    }

    default QuotaMessages.QuotaHolder toMessage() {
        QuotaMessages.QuotaHolder.Builder m = QuotaMessages.QuotaHolder.newBuilder();
        return switch (this) {
            case OfTenant(String tenant) -> m.setTenant(tenant).build();
            case OfAccount(AccountId account) ->
                m.setAccount(IdCodec.encode(account)).build();
            case OfBucket(BucketId bucket) -> m.setBucket(bucket.value()).build();
        };
    }

    static QuotaHolder fromMessage(QuotaMessages.QuotaHolder m) {
        return switch (m.getHolderCase()) {
            case TENANT -> new OfTenant(m.getTenant());
            case ACCOUNT -> new OfAccount(IdCodec.account(m.getAccount()));
            case BUCKET -> new OfBucket(new BucketId(m.getBucket()));
            case HOLDER_NOT_SET -> throw new IllegalArgumentException("a quota without a holder");
        };
    }
}
