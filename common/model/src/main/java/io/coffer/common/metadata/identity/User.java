package io.coffer.common.metadata.identity;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.IdentityMessages;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A person or a program that has keys of its own.
 *
 * @param groups the ids of the user's groups
 * @param origin the user's identity in a directory or at an identity provider; empty for a local user
 * @param sessionEpoch a session is valid only while this has the value that it had when the session began
 */
public record User(
        EntityInfo info,
        Permissions permissions,
        boolean enabled,
        List<String> groups,
        @Nullable Password password,
        String origin,
        OperatorRole operator,
        long sessionEpoch,
        List<SshKey> sshKeys)
        implements PolicyHolder {
    public User {
        groups = Sorted.set(groups);
        sshKeys = sshKeys.stream().sorted(Comparator.comparing(SshKey::id)).toList();
    }

    /** An enabled user that has no rights. */
    public User(EntityInfo info) {
        this(info, Permissions.NONE, true, List.of(), null, "", OperatorRole.NONE, 0, List.of());
    }

    @Override
    public EntityKind kind() {
        return EntityKind.USER;
    }

    @Override
    public List<String> links() {
        return Stream.concat(groups.stream(), permissions.links().stream()).toList();
    }

    @Override
    public User withInfo(EntityInfo now) {
        return new User(now, permissions, enabled, groups, password, origin, operator, sessionEpoch, sshKeys);
    }

    @Override
    public User withPermissions(Permissions now) {
        return new User(info, now, enabled, groups, password, origin, operator, sessionEpoch, sshKeys);
    }

    public User withEnabled(boolean now) {
        return new User(info, permissions, now, groups, password, origin, operator, sessionEpoch, sshKeys);
    }

    public User withGroups(List<String> now) {
        return new User(info, permissions, enabled, now, password, origin, operator, sessionEpoch, sshKeys);
    }

    public User withPassword(@Nullable Password now) {
        return new User(info, permissions, enabled, groups, now, origin, operator, sessionEpoch, sshKeys);
    }

    public User withOrigin(String now) {
        return new User(info, permissions, enabled, groups, password, now, operator, sessionEpoch, sshKeys);
    }

    public User withOperator(OperatorRole now) {
        return new User(info, permissions, enabled, groups, password, origin, now, sessionEpoch, sshKeys);
    }

    public User withSshKeys(List<SshKey> now) {
        return new User(info, permissions, enabled, groups, password, origin, operator, sessionEpoch, now);
    }

    public User join(String group) {
        return withGroups(Stream.concat(groups.stream(), Stream.of(group)).toList());
    }

    public User leave(String group) {
        return withGroups(groups.stream().filter(id -> !id.equals(group)).toList());
    }

    /** The same user, whose sessions so far are void. */
    public User withoutSessions() {
        return new User(info, permissions, enabled, groups, password, origin, operator, sessionEpoch + 1, sshKeys);
    }

    @Override
    public IdentityMessages.Entity toMessage() {
        IdentityMessages.UserDetails.Builder m = IdentityMessages.UserDetails.newBuilder()
                .setPermissions(permissions.toMessage())
                .setEnabled(enabled)
                .addAllGroups(groups)
                .setOrigin(origin)
                .setOperator(operator.toMessage())
                .setSessionEpoch(sessionEpoch)
                .addAllSshKeys(Messages.map(sshKeys, SshKey::toMessage));
        if (password != null) {
            m.setPassword(password.toMessage());
        }
        return IdentityMessages.Entity.newBuilder()
                .setInfo(info.toMessage())
                .setUser(m)
                .build();
    }

    static User fromMessage(EntityInfo info, IdentityMessages.UserDetails m) {
        return new User(
                info,
                Permissions.fromMessage(m.getPermissions()),
                m.getEnabled(),
                m.getGroupsList(),
                m.hasPassword() ? Password.fromMessage(m.getPassword()) : null,
                m.getOrigin(),
                OperatorRole.fromMessage(m.getOperator()),
                m.getSessionEpoch(),
                Messages.map(m.getSshKeysList(), SshKey::fromMessage));
    }
}
