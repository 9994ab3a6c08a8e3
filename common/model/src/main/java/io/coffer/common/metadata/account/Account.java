package io.coffer.common.metadata.account;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.proto.metadata.ValueMessages;

/**
 * An account: the owner of buckets and access keys.
 *
 * @param canonicalId 64 hex digits, S3's canonical user id
 * @param email may be empty
 * @param root whether it is the cluster's own account, which may use the admin interface
 * @param createdMillis since 1970
 * @param tenant the name of the tenant that it belongs to; empty for none
 */
public record Account(
        AccountId id,
        String canonicalId,
        String name,
        String email,
        boolean root,
        boolean enabled,
        long createdMillis,
        String tenant) {
    /** An account that belongs to no tenant. */
    public Account(
            AccountId id,
            String canonicalId,
            String name,
            String email,
            boolean root,
            boolean enabled,
            long createdMillis) {
        this(id, canonicalId, name, email, root, enabled, createdMillis, "");
    }

    public Account withTenant(String now) {
        return new Account(id, canonicalId, name, email, root, enabled, createdMillis, now);
    }

    public Account withEnabled(boolean now) {
        return new Account(id, canonicalId, name, email, root, now, createdMillis, tenant);
    }

    public ValueMessages.Account toMessage() {
        return ValueMessages.Account.newBuilder()
                .setId(IdCodec.encode(id))
                .setCanonicalId(canonicalId)
                .setName(name)
                .setEmail(email)
                .setRoot(root)
                .setEnabled(enabled)
                .setCreatedMillis(createdMillis)
                .setTenant(tenant)
                .build();
    }

    public static Account fromMessage(ValueMessages.Account m) {
        return new Account(
                IdCodec.account(m.getId()),
                m.getCanonicalId(),
                m.getName(),
                m.getEmail(),
                m.getRoot(),
                m.getEnabled(),
                m.getCreatedMillis(),
                m.getTenant());
    }
}
