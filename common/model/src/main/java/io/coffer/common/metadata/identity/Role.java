package io.coffer.common.metadata.identity;

import io.coffer.proto.metadata.IdentityMessages;

/**
 * A set of permissions that the principals in its trust policy can assume temporarily.
 *
 * @param sessionEpoch a session is valid only while this has the value that it had when the session began
 */
public record Role(
        EntityInfo info, Permissions permissions, String trustPolicy, int maxSessionSeconds, long sessionEpoch)
        implements PolicyHolder {
    public static final int DEFAULT_SESSION_SECONDS = 3600;

    public Role(EntityInfo info, String trustPolicy) {
        this(info, Permissions.NONE, trustPolicy, DEFAULT_SESSION_SECONDS, 0);
    }

    @Override
    public EntityKind kind() {
        return EntityKind.ROLE;
    }

    @Override
    public Role withInfo(EntityInfo now) {
        return new Role(now, permissions, trustPolicy, maxSessionSeconds, sessionEpoch);
    }

    @Override
    public Role withPermissions(Permissions now) {
        return new Role(info, now, trustPolicy, maxSessionSeconds, sessionEpoch);
    }

    public Role withTrustPolicy(String now) {
        return new Role(info, permissions, now, maxSessionSeconds, sessionEpoch);
    }

    public Role withMaxSessionSeconds(int now) {
        return new Role(info, permissions, trustPolicy, now, sessionEpoch);
    }

    /** The same role, whose sessions so far are void. */
    public Role withoutSessions() {
        return new Role(info, permissions, trustPolicy, maxSessionSeconds, sessionEpoch + 1);
    }

    @Override
    public IdentityMessages.Entity toMessage() {
        return IdentityMessages.Entity.newBuilder()
                .setInfo(info.toMessage())
                .setRole(IdentityMessages.RoleDetails.newBuilder()
                        .setPermissions(permissions.toMessage())
                        .setTrustPolicy(trustPolicy)
                        .setMaxSessionSeconds(maxSessionSeconds)
                        .setSessionEpoch(sessionEpoch))
                .build();
    }

    static Role fromMessage(EntityInfo info, IdentityMessages.RoleDetails m) {
        return new Role(
                info,
                Permissions.fromMessage(m.getPermissions()),
                m.getTrustPolicy(),
                m.getMaxSessionSeconds(),
                m.getSessionEpoch());
    }
}
