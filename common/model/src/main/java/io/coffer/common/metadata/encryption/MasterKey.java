package io.coffer.common.metadata.encryption;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.proto.metadata.KeyMessages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A key of the key store, which wraps data keys. Rotating it adds a version, and earlier versions still unwrap the data
 * keys that they have wrapped.
 *
 * @param account the owner of the key
 * @param alias with {@code alias/} before it; empty for none
 * @param versions by ascending number, at least one; the last one wraps
 * @param neededFrom the oldest version that may still wrap a data key; 1 if that was never checked
 * @param users the accounts that may use the key
 * @param renewed the effect of the last renewal of all secrets
 */
public record MasterKey(
        UUID id,
        AccountId account,
        String region,
        String description,
        String alias,
        boolean enabled,
        long createdMillis,
        List<Version> versions,
        int neededFrom,
        KeyUsers users,
        Renewed renewed) {
    public MasterKey {
        versions = List.copyOf(versions);
        if (versions.isEmpty()) {
            throw new IllegalArgumentException("a key without a version");
        }
    }

    /** A key that no renewal has touched. */
    public MasterKey(
            UUID id,
            AccountId account,
            String region,
            String description,
            String alias,
            boolean enabled,
            long createdMillis,
            List<Version> versions,
            int neededFrom,
            KeyUsers users) {
        this(
                id,
                account,
                region,
                description,
                alias,
                enabled,
                createdMillis,
                versions,
                neededFrom,
                users,
                Renewed.NEVER);
    }

    /**
     * The record of the last renewal of a key.
     *
     * @param from the first version that it has made; an intruder may know the earlier ones
     * @param mark distinguishes one renewal from another
     */
    public record Renewed(int from, int mark) {
        public static final Renewed NEVER = new Renewed(0, 0);
    }

    /** Whether a renewal has found no room for the new version of this disabled key. */
    public boolean awaitsRotation() {
        return renewed.from > newest().number();
    }

    public MasterKey withRenewed(Renewed now) {
        return new MasterKey(
                id, account, region, description, alias, enabled, createdMillis, versions, neededFrom, users, now);
    }

    /**
     * The key's bytes, wrapped with an encryption key.
     *
     * @param number from 1
     * @param root which encryption key has wrapped them
     */
    public record Version(int number, long createdMillis, String root, ByteBuffer wrapped) {
        public Version {
            wrapped = wrapped.asReadOnlyBuffer();
        }
    }

    public Version newest() {
        return versions.getLast();
    }

    /** The key's ARN, by which clients know it. */
    public String arn() {
        return arnPrefix() + "key/" + id;
    }

    /** The prefix of the key's ARN and of its alias's ARN. */
    public String arnPrefix() {
        return "arn:aws:kms:" + region + ":" + account.value() + ":";
    }

    public MasterKey withEnabled(boolean now) {
        return new MasterKey(
                id, account, region, description, alias, now, createdMillis, versions, neededFrom, users, renewed);
    }

    public MasterKey withVersions(List<Version> now) {
        return new MasterKey(
                id, account, region, description, alias, enabled, createdMillis, now, neededFrom, users, renewed);
    }

    /** Raises {@code neededFrom}. It never falls, because no data wrapped by earlier versions can reappear. */
    public MasterKey withNeededFrom(int version) {
        return new MasterKey(
                id,
                account,
                region,
                description,
                alias,
                enabled,
                createdMillis,
                versions,
                Math.max(neededFrom, version),
                users,
                renewed);
    }

    public MasterKey withUsers(KeyUsers now) {
        return new MasterKey(
                id, account, region, description, alias, enabled, createdMillis, versions, neededFrom, now, renewed);
    }

    /** Whether an account may use the key. Null stands for an anonymous sender. */
    public boolean serves(@Nullable AccountId who) {
        return switch (users.scope()) {
            case ANYBODY -> true;
            case EVERY_ACCOUNT -> who != null;
            case NAMED ->
                who != null && (who.equals(account) || users.accounts().contains(who));
        };
    }

    public static MasterKey fromMessage(KeyMessages.MasterKey m) {
        return new MasterKey(
                new UUID(m.getId().getHigh(), m.getId().getLow()),
                IdCodec.account(m.getAccount()),
                m.getRegion(),
                m.getDescription(),
                m.getAlias(),
                !m.getDisabled(),
                m.getCreatedMillis(),
                m.getVersionsList().stream()
                        .map(version -> new Version(
                                version.getNumber(),
                                version.getCreatedMillis(),
                                version.getRoot(),
                                ByteBuffer.wrap(version.getWrapped().toByteArray())))
                        .toList(),
                Math.max(1, m.getNeededFrom()),
                KeyUsers.ANYBODY,
                new Renewed(m.getRenewedFrom(), m.getRenewalMark()));
    }

    public KeyMessages.MasterKey toMessage() {
        KeyMessages.MasterKey.Builder m = KeyMessages.MasterKey.newBuilder()
                .setId(IdCodec.encode(id))
                .setAccount(IdCodec.encode(account))
                .setRegion(region)
                .setDescription(description)
                .setAlias(alias)
                .setDisabled(!enabled)
                .setRenewedFrom(renewed.from)
                .setRenewalMark(renewed.mark)
                .setCreatedMillis(createdMillis);
        if (neededFrom > 1) {
            m.setNeededFrom(neededFrom);
        }
        for (Version version : versions) {
            m.addVersionsBuilder()
                    .setNumber(version.number())
                    .setCreatedMillis(version.createdMillis())
                    .setRoot(version.root())
                    .setWrapped(Messages.wrap(version.wrapped()));
        }
        return m.build();
    }
}
