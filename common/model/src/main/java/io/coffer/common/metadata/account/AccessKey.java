package io.coffer.common.metadata.account;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;

/**
 * An access key of an account. The secret is sealed with the cluster's key: whoever holds only metadata can't sign.
 *
 * @param sealedSecret read-only, position 0
 * @param user the id of the user whose key it is; empty for the account's own
 * @param policy a document that limits what the key may do; empty for none
 * @param expiresMillis 0 for never
 */
public record AccessKey(
        String accessKey,
        AccountId account,
        ByteBuffer sealedSecret,
        String description,
        boolean enabled,
        long createdMillis,
        String user,
        String name,
        String policy,
        long expiresMillis,
        Rotation rotation) {
    /** The description that distinguishes the key that the store is started with from keys that are created later. */
    public static final String ROOT_KEY = "root credentials";

    /** The description of the key that a pairing makes. It belongs to its site, and ends with the pairing. */
    public static final String PAIR_KEY = "the other site of the pair";

    /** The ids of the keys of hosts begin with this and the host's name, so that every log of a request names the host. */
    public static final String HOST_KEY_ID = "root@";

    /** The number of random characters at the end of a host key's id, which distinguish a host from its successor. */
    public static final int HOST_KEY_RANDOM = 6;

    private static final String HOST_KEY = "root on the host of the metaserver ";

    /**
     * The last time that the key got a new secret.
     *
     * @param previousSealedSecret the secret before it, which signs until {@code previousUntilMillis}; empty without an overlap
     */
    public record Rotation(long millis, ByteBuffer previousSealedSecret, long previousUntilMillis) {
        public static final Rotation NEVER = new Rotation(0, ByteBuffer.allocate(0), 0);

        public Rotation {
            previousSealedSecret = previousSealedSecret.asReadOnlyBuffer();
        }
    }

    public AccessKey {
        sealedSecret = sealedSecret.asReadOnlyBuffer();
    }

    /** A key of the account itself, with all its rights and without an expiry. */
    public AccessKey(
            String accessKey,
            AccountId account,
            ByteBuffer sealedSecret,
            String description,
            boolean enabled,
            long createdMillis) {
        this(accessKey, account, sealedSecret, description, enabled, createdMillis, "", "", "", 0, Rotation.NEVER);
    }

    /** Whether the key has its own policy or expiry, which makes it a service account. */
    public boolean isLimited() {
        return !policy.isEmpty() || expiresMillis != 0;
    }

    /** Whether the key has all the rights of its account, because it belongs to no user and is not limited. */
    public boolean hasAllRights() {
        return user.isEmpty() && !isLimited();
    }

    /** Whether a key of the root account is the one that the store is started with. The caller checks the account. */
    public boolean isRootKey() {
        return description.equals(ROOT_KEY);
    }

    /** Whether a key of the root account is the one that the other site of a pair signs with. The caller checks the account. */
    public boolean isPairKey() {
        return description.equals(PAIR_KEY);
    }

    /** The description of the key with which root on a metaserver's host manages the cluster. */
    public static String hostKeyOf(NodeId metaserver) {
        return HOST_KEY + metaserver;
    }

    /** Whether an id could be mistaken for that of a host's key in a log. */
    public static boolean looksLikeHostKey(String id) {
        return id.matches(HOST_KEY_ID + ".+_[A-Z0-9]{" + HOST_KEY_RANDOM + "}");
    }

    /** Whether it is the key of a host. It belongs to its site, and ends with its metaserver. */
    public boolean isHostKey() {
        return user.isEmpty() && accessKey.startsWith(HOST_KEY_ID) && description.startsWith(HOST_KEY);
    }

    @Override
    public String toString() {
        return "AccessKey[" + accessKey + ", " + account + ", enabled=" + enabled + "]";
    }

    public AccessKey withDescription(String now) {
        return with(now, enabled, name, policy, expiresMillis);
    }

    public AccessKey withEnabled(boolean now) {
        return with(description, now, name, policy, expiresMillis);
    }

    public AccessKey withName(String now) {
        return with(description, enabled, now, policy, expiresMillis);
    }

    public AccessKey withPolicy(String now) {
        return with(description, enabled, name, now, expiresMillis);
    }

    public AccessKey withExpiresMillis(long now) {
        return with(description, enabled, name, policy, now);
    }

    private AccessKey with(
            String newDescription, boolean newEnabled, String newName, String newPolicy, long newExpiry) {
        return new AccessKey(
                accessKey,
                account,
                sealedSecret,
                newDescription,
                newEnabled,
                createdMillis,
                user,
                newName,
                newPolicy,
                newExpiry,
                rotation);
    }

    public AccessKey withSecret(ByteBuffer sealed, Rotation now) {
        return new AccessKey(
                accessKey,
                account,
                sealed,
                description,
                enabled,
                createdMillis,
                user,
                name,
                policy,
                expiresMillis,
                now);
    }

    public ValueMessages.AccessKey toMessage() {
        return ValueMessages.AccessKey.newBuilder()
                .setAccessKey(accessKey)
                .setAccount(IdCodec.encode(account))
                .setSealedSecret(Messages.wrap(sealedSecret))
                .setDescription(description)
                .setEnabled(enabled)
                .setCreatedMillis(createdMillis)
                .setUser(user)
                .setName(name)
                .setPolicy(policy)
                .setExpiresMillis(expiresMillis)
                .setRotatedMillis(rotation.millis)
                .setPreviousSealedSecret(Messages.wrap(rotation.previousSealedSecret))
                .setPreviousUntilMillis(rotation.previousUntilMillis)
                .build();
    }

    public static AccessKey fromMessage(ValueMessages.AccessKey m) {
        return new AccessKey(
                m.getAccessKey(),
                IdCodec.account(m.getAccount()),
                m.getSealedSecret().asReadOnlyByteBuffer(),
                m.getDescription(),
                m.getEnabled(),
                m.getCreatedMillis(),
                m.getUser(),
                m.getName(),
                m.getPolicy(),
                m.getExpiresMillis(),
                new Rotation(
                        m.getRotatedMillis(),
                        m.getPreviousSealedSecret().asReadOnlyByteBuffer(),
                        m.getPreviousUntilMillis()));
    }
}
