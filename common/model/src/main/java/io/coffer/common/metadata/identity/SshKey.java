package io.coffer.common.metadata.identity;

import io.coffer.proto.metadata.IdentityMessages;

/**
 * A public key with which a user logs in to SFTP.
 *
 * @param id follows from the key
 * @param key the type, a space and the key in base64, as OpenSSH writes them
 */
public record SshKey(String id, String key, String comment, boolean enabled, long createdMillis) {
    public SshKey withEnabled(boolean now) {
        return new SshKey(id, key, comment, now, createdMillis);
    }

    /**
     * A number that distinguishes the key from the user's other keys, and from the same key when it is added again. It
     * is never 0.
     */
    long mark() {
        return (long) id.hashCode() << Integer.SIZE | Integer.toUnsignedLong((int) createdMillis) | 1;
    }

    IdentityMessages.SshKey toMessage() {
        return IdentityMessages.SshKey.newBuilder()
                .setId(id)
                .setKey(key)
                .setComment(comment)
                .setEnabled(enabled)
                .setCreatedMillis(createdMillis)
                .build();
    }

    static SshKey fromMessage(IdentityMessages.SshKey m) {
        return new SshKey(m.getId(), m.getKey(), m.getComment(), m.getEnabled(), m.getCreatedMillis());
    }
}
