package io.coffer.gateway.api.admin.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.identity.EntityLimits;
import io.coffer.gateway.access.identity.ManagedPolicies;
import io.coffer.gateway.access.rights.BuiltInPolicies;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.policy.KnownActions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Managed policies, their attachments and their use as boundaries in the admin interface. Thread-safe. */
final class PolicyOperations {
    private static final String POLICY_KEY = "iam:PolicyARN";
    private static final String BOUNDARY_KEY = "iam:PermissionsBoundary";
    private static final int MAX_NAMED = 100;

    private final Entities entities;
    private final ManagedPolicies policies;
    private final InstantSource clock;
    private final NamedEntities named;

    PolicyOperations(AdminDependencies dependencies, NamedEntities named) {
        this.entities = dependencies.identities().entities();
        this.policies = dependencies.identities().policies();
        this.clock = dependencies.clock();
        this.named = named;
    }

    Page<EntityJson.ListedPolicy> list(AdminRequest request) throws AdminException, RequestException {
        AccountId account = named.listable(request, EntityKind.POLICY);
        if (request.switchedOn("builtIn")) {
            String prefix = EntityInfo.fold(request.parameter("prefix"));
            return Page.all(BuiltInPolicies.all().stream()
                    .filter(policy -> EntityInfo.fold(policy.name()).startsWith(prefix))
                    .map(EntityJson.ListedPolicy::of)
                    .toList());
        }
        return Page.of(
                entities.startingWith(
                        ManagedPolicy.class,
                        account,
                        request.parameter("prefix"),
                        request.parameter("after"),
                        request.limit()),
                EntityJson.ListedPolicy::of);
    }

    EntityJson.ListedPolicy create(AdminRequest request) throws AdminException, RequestException {
        ManagedPolicy policy =
                new ManagedPolicy(named.newInfo(request, EntityKind.POLICY), request.document("document"));
        return EntityJson.ListedPolicy.of(entities.create(request.caller(), policy));
    }

    /** Applies the rules that storing the document would apply. */
    static EntityJson.CheckedPolicy check(AdminRequest request, KnownActions known) throws AdminException {
        String document = request.document("document");
        try {
            if (request.flag("trust")) {
                EntityLimits.checkTrustPolicy(document);
            } else {
                EntityLimits.checkPolicy(document);
            }
            return new EntityJson.CheckedPolicy(
                    true,
                    "",
                    known.hints(document).stream()
                            .map(request.language()::sentences)
                            .toList());
        } catch (RequestException e) {
            return new EntityJson.CheckedPolicy(false, String.valueOf(e.getMessage()), List.of());
        }
    }

    EntityJson.ShownPolicy show(AdminRequest request) throws AdminException, RequestException {
        ManagedPolicy policy = allowed(request);
        Account account = named.account(request);
        boolean names = named.shows(request, account, policy, "GetPolicy", "iam:ListEntitiesForPolicy");
        long attachments = 0;
        List<EntityJson.PolicyUse> uses = new ArrayList<>();
        for (Class<? extends PolicyHolder> type : List.of(User.class, Group.class, Role.class)) {
            attachments += entities.count(Entities.kindOf(type), account.id(), policy.id());
            if (names) {
                for (PolicyHolder holder : entities.linkedTo(type, account.id(), policy.id(), "", MAX_NAMED)
                        .items()) {
                    boolean boundary = !holder.permissions().attached().contains(policy.id());
                    uses.add(new EntityJson.PolicyUse(holder.kind().word(), holder.name(), boundary));
                }
            }
        }
        return new EntityJson.ShownPolicy(
                policy.name(),
                policy.arn(),
                policy.info().description(),
                ManagedPolicy.isBuiltIn(policy.id()),
                attachments,
                uses,
                EntityJson.document(policy.document()),
                Revisions.of(policy.document()));
    }

    void update(AdminRequest request) throws AdminException, RequestException {
        String document = request.document("document");
        entities.change(request.caller(), allowed(request), policy -> {
            request.expectedRevision().require(Revisions.of(policy.document()));
            return policy.withDocument(document, clock.millis());
        });
    }

    void delete(AdminRequest request) throws AdminException, RequestException {
        entities.deleteWithAll(request.caller(), allowed(request));
    }

    /** The account's policy that the path names, or else the built-in one. */
    private ManagedPolicy allowed(AdminRequest request) throws AdminException, RequestException {
        Account account = named.account(request);
        Optional<ManagedPolicy> found = policies.named(account.id(), request.path("policy"));
        if (found.isEmpty()) {
            return named.allowed(request, ManagedPolicy.class);
        }
        named.require(
                request,
                request.caller(),
                account,
                found.get(),
                request.route().access().action(),
                false);
        return found.get();
    }

    void attach(AdminRequest request, Class<? extends PolicyHolder> type) throws AdminException, RequestException {
        Optional<ManagedPolicy> policy = policies.named(named.account(request).id(), request.path("policy"));
        change(request, type, POLICY_KEY, policy, Permissions::attach);
    }

    void setBoundary(AdminRequest request, Class<? extends PolicyHolder> type) throws AdminException, RequestException {
        Optional<ManagedPolicy> policy = policies.named(named.account(request).id(), request.path("policy"));
        change(request, type, BOUNDARY_KEY, policy, (stored, id) -> {
            request.expectedRevision().require(Revisions.of(stored.boundary()));
            return stored.withBoundary(id);
        });
    }

    void removeBoundary(AdminRequest request, Class<? extends PolicyHolder> type)
            throws AdminException, RequestException {
        PolicyHolder holder = named.allowed(request, type);
        entities.change(
                request.caller(),
                holder,
                stored -> stored.withPermissions(stored.permissions().withBoundary("")));
    }

    /** An account's own policy hides a built-in one of the same name, which the holder may have got before. */
    void detach(AdminRequest request, Class<? extends PolicyHolder> type) throws AdminException, RequestException {
        AccountId account = named.account(request).id();
        String name = request.path("policy");
        List<String> attached = entities.find(
                        type, account, request.path(Entities.kindOf(type).word()))
                .map(holder -> holder.permissions().attached())
                .orElse(List.of());
        Optional<ManagedPolicy> held = entities.withIds(ManagedPolicy.class, attached).stream()
                .filter(policy -> policy.name().equalsIgnoreCase(name))
                .findFirst();
        change(request, type, POLICY_KEY, held.isPresent() ? held : policies.named(account, name), Permissions::detach);
    }

    @FunctionalInterface
    private interface PermissionsChange {
        Permissions apply(Permissions stored, String policyId) throws RequestException;
    }

    private void change(
            AdminRequest request,
            Class<? extends PolicyHolder> type,
            String conditionKey,
            Optional<ManagedPolicy> found,
            PermissionsChange change)
            throws AdminException, RequestException {
        String name = request.path("policy");
        String arn = found.map(Entity::arn).orElse(NamedEntities.arn(named.account(request), EntityKind.POLICY, name));
        PolicyHolder holder = named.allowed(request, type, conditionKey, arn);
        ManagedPolicy policy = found.orElseThrow(() -> Entities.missing(EntityKind.POLICY, name));
        entities.change(
                request.caller(),
                holder,
                stored -> stored.withPermissions(change.apply(stored.permissions(), policy.id())));
    }
}
