package io.coffer.common.metadata.account;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;

/**
 * An access key of an account. The secret is sealed with the cluster's key: whoever holds only metadata can't sign.
 *
 * @param sealedSecret read-only, position 0
 */
public record AccessKey(
        String accessKey,
        AccountId account,
        ByteBuffer sealedSecret,
        String description,
        boolean enabled,
        long createdMillis) {
    public AccessKey {
        sealedSecret = sealedSecret.asReadOnlyBuffer();
    }

    @Override
    public String toString() {
        return "AccessKey[" + accessKey + ", " + account + ", enabled=" + enabled + "]";
    }

    public AccessKey withEnabled(boolean now) {
        return new AccessKey(accessKey, account, sealedSecret, description, now, createdMillis);
    }

    public ValueMessages.AccessKey toMessage() {
        return ValueMessages.AccessKey.newBuilder()
                .setAccessKey(accessKey)
                .setAccount(IdCodec.encode(account))
                .setSealedSecret(Messages.wrap(sealedSecret))
                .setDescription(description)
                .setEnabled(enabled)
                .setCreatedMillis(createdMillis)
                .build();
    }

    public static AccessKey fromMessage(ValueMessages.AccessKey m) {
        return new AccessKey(
                m.getAccessKey(),
                IdCodec.account(m.getAccount()),
                m.getSealedSecret().asReadOnlyByteBuffer(),
                m.getDescription(),
                m.getEnabled(),
                m.getCreatedMillis());
    }
}
