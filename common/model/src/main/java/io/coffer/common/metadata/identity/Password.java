package io.coffer.common.metadata.identity;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.IdentityMessages;
import java.nio.ByteBuffer;

/**
 * The hash of a user's password, and the record of attempts to log in with it.
 *
 * @param hash sealed from cluster version 9 on
 * @param lastUsedMillis the time of the last login; 0 if there was none
 * @param tries the number of attempts since the last login
 */
public record Password(
        String hash, long createdMillis, boolean resetRequired, long lastUsedMillis, int tries, long lastTryMillis) {
    public Password withHash(String other) {
        return new Password(other, createdMillis, resetRequired, lastUsedMillis, tries, lastTryMillis);
    }

    public Password withResetRequired(boolean now) {
        return new Password(hash, createdMillis, now, lastUsedMillis, tries, lastTryMillis);
    }

    public Password tried(long nowMillis) {
        return new Password(hash, createdMillis, resetRequired, lastUsedMillis, tries + 1, nowMillis);
    }

    public Password used(long nowMillis) {
        return new Password(hash, createdMillis, resetRequired, nowMillis, 0, 0);
    }

    @Override
    public String toString() {
        return "Password[hidden]";
    }

    public ByteBuffer toBytes() {
        return ByteBuffer.wrap(toMessage().toByteArray());
    }

    public static Password fromBytes(ByteBuffer bytes) {
        return fromMessage(Messages.parse(IdentityMessages.Password.parser(), bytes));
    }

    IdentityMessages.Password toMessage() {
        return IdentityMessages.Password.newBuilder()
                .setHash(hash)
                .setCreatedMillis(createdMillis)
                .setResetRequired(resetRequired)
                .setLastUsedMillis(lastUsedMillis)
                .setTries(tries)
                .setLastTryMillis(lastTryMillis)
                .build();
    }

    static Password fromMessage(IdentityMessages.Password m) {
        return new Password(
                m.getHash(),
                m.getCreatedMillis(),
                m.getResetRequired(),
                m.getLastUsedMillis(),
                m.getTries(),
                m.getLastTryMillis());
    }
}
