package io.coffer.gateway.api.admin.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;

/** Groups and their members in the admin interface. Thread-safe. */
final class GroupOperations {
    private final Entities entities;
    private final NamedEntities named;

    GroupOperations(AdminParts parts, NamedEntities named) {
        this.entities = parts.identities().entities();
        this.named = named;
    }

    Page<EntityJson.ListedUserGroup> list(AdminRequest request) throws AdminException, RequestException {
        AccountId account = named.listable(request, EntityKind.GROUP);
        return Page.of(
                entities.startingWith(
                        Group.class, account, request.parameter("prefix"), request.parameter("after"), request.limit()),
                EntityJson.ListedUserGroup::of);
    }

    EntityJson.ListedUserGroup create(AdminRequest request) throws AdminException, RequestException {
        Group group = new Group(named.newInfo(request, EntityKind.GROUP));
        return EntityJson.ListedUserGroup.of(entities.create(request.caller(), group));
    }

    void delete(AdminRequest request) throws AdminException, RequestException {
        entities.deleteWithAll(request.caller(), named.allowed(request, Group.class));
    }

    EntityJson.ShownGroup show(AdminRequest request) throws AdminException, RequestException {
        Group group = named.allowed(request, Group.class);
        return new EntityJson.ShownGroup(
                group.name(),
                group.arn(),
                group.info().description(),
                group.enabled(),
                Times.text(group.info().createdMillis()),
                entities.count(EntityKind.USER, group.account(), group.id()),
                named.names(group.permissions().attached()),
                EntityJson.inline(group));
    }

    Page<EntityJson.ListedUser> members(AdminRequest request) throws AdminException, RequestException {
        Group group = named.allowed(request, Group.class);
        return Page.of(
                entities.linkedTo(User.class, group.account(), group.id(), request.parameter("after"), request.limit()),
                EntityJson.ListedUser::of);
    }

    void add(AdminRequest request) throws AdminException, RequestException {
        Group group = named.allowed(request, Group.class);
        entities.change(request.caller(), member(request, group), user -> user.join(group.id()));
    }

    void remove(AdminRequest request) throws AdminException, RequestException {
        Group group = named.allowed(request, Group.class);
        entities.change(request.caller(), member(request, group), user -> user.leave(group.id()));
    }

    private User member(AdminRequest request, Group group) throws RequestException {
        return entities.require(User.class, group.account(), request.path("user"));
    }
}
