package io.coffer.common.metadata.identity;

import io.coffer.proto.metadata.IdentityMessages;

/** Gives its policies to the users that name it. The policies of a disabled group do not count. */
public record Group(EntityInfo info, Permissions permissions, boolean enabled) implements PolicyHolder {
    public Group(EntityInfo info) {
        this(info, Permissions.NONE, true);
    }

    @Override
    public EntityKind kind() {
        return EntityKind.GROUP;
    }

    @Override
    public Group withInfo(EntityInfo now) {
        return new Group(now, permissions, enabled);
    }

    @Override
    public Group withPermissions(Permissions now) {
        return new Group(info, now, enabled);
    }

    public Group withEnabled(boolean now) {
        return new Group(info, permissions, now);
    }

    @Override
    public IdentityMessages.Entity toMessage() {
        return IdentityMessages.Entity.newBuilder()
                .setInfo(info.toMessage())
                .setGroup(IdentityMessages.GroupDetails.newBuilder()
                        .setPermissions(permissions.toMessage())
                        .setEnabled(enabled))
                .build();
    }

    static Group fromMessage(EntityInfo info, IdentityMessages.GroupDetails m) {
        return new Group(info, Permissions.fromMessage(m.getPermissions()), m.getEnabled());
    }
}
