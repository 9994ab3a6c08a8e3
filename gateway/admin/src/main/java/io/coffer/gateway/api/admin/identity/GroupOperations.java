package io.coffer.gateway.api.admin.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.List;

/** Groups and their members in the admin interface. Thread-safe. */
final class GroupOperations {
    private final Entities entities;
    private final NamedEntities named;

    GroupOperations(AdminDependencies dependencies, NamedEntities named) {
        this.entities = dependencies.identities().entities();
        this.named = named;
    }

    Page<EntityJson.ListedUserGroup> list(AdminRequest request) throws AdminException, RequestException {
        AccountId account = named.listable(request, EntityKind.GROUP);
        var page = entities.startingWith(
                Group.class, account, request.parameter("prefix"), request.parameter("after"), request.limit());
        Account owner = named.account(request);
        List<EntityJson.ListedUserGroup> items = new ArrayList<>();
        for (Group group : page.items()) {
            boolean detailed =
                    request.switchedOn("details") && named.shows(request, owner, group, "GetGroup", "iam:GetGroup");
            items.add(EntityJson.ListedUserGroup.of(group, detailed ? details(group) : null));
        }
        return Page.of(items, page.next());
    }

    private EntityJson.GroupDetails details(Group group) throws RequestException {
        List<String> policies = new ArrayList<>(named.names(group.permissions().attached()));
        policies.addAll(EntityJson.inline(group));
        return new EntityJson.GroupDetails(entities.count(EntityKind.USER, group.account(), group.id()), policies);
    }

    EntityJson.ListedUserGroup create(AdminRequest request) throws AdminException, RequestException {
        Group group = new Group(named.newInfo(request, EntityKind.GROUP));
        return EntityJson.ListedUserGroup.of(entities.create(request.caller(), group), null);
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
