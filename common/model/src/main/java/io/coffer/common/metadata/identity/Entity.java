package io.coffer.common.metadata.identity;

import io.coffer.common.id.AccountId;
import io.coffer.proto.metadata.IdentityMessages;
import java.util.List;

/** A user, group, role, managed policy or identity provider of an account. */
public sealed interface Entity permits PolicyHolder, ManagedPolicy, OpenIdProvider {
    EntityInfo info();

    EntityKind kind();

    Entity withInfo(EntityInfo now);

    default String id() {
        return info().id();
    }

    default AccountId account() {
        return info().account();
    }

    default String name() {
        return info().name();
    }

    default String arn() {
        return arn(ManagedPolicy.isBuiltIn(id()) ? "aws" : account().value(), kind(), info().path(), name());
    }

    /** The ARN of an entity that need not exist. */
    static String arn(String account, EntityKind kind, String path, String name) {
        return "arn:aws:iam::" + account + ":" + kind.word() + path + name;
    }

    /** The ids of the groups and policies that it names. They cannot be deleted while it does. */
    default List<String> links() {
        return List.of();
    }

    IdentityMessages.Entity toMessage();

    static Entity fromMessage(IdentityMessages.Entity m) {
        EntityInfo info = EntityInfo.fromMessage(m.getInfo());
        return switch (m.getDetailsCase()) {
            case USER -> User.fromMessage(info, m.getUser());
            case GROUP -> Group.fromMessage(info, m.getGroup());
            case ROLE -> Role.fromMessage(info, m.getRole());
            case POLICY -> ManagedPolicy.fromMessage(info, m.getPolicy());
            case PROVIDER -> OpenIdProvider.fromMessage(info, m.getProvider());
            case DETAILS_NOT_SET -> throw new IllegalArgumentException("an entity of an unknown kind");
        };
    }
}
