package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntitiesReply;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OpenIdProvider;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.metadata.StoredSecrets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The users, groups, roles, managed policies or identity providers of all accounts. Each policy and each membership is a separate field. */
record EntityItems(EntityKind kind, MetadataService metadata, StoredSecrets secrets, InstantSource clock)
        implements ItemKind {
    static final String TRUST = "trust";

    private static final String TAG = "tag/";
    private static final String INLINE = "inline/";
    private static final String ATTACHED = "attached/";
    private static final String GROUP = "group/";
    private static final String SSH_KEY = "ssh-key/";

    /** A password without its uses, which belong to a site. */
    record Hashed(String hash, long createdMillis, boolean resetRequired) {}

    record Versions(List<ManagedPolicy.Version> versions, int defaultVersion, int lastVersion) {}

    @Override
    public String name() {
        return kind.word();
    }

    @Override
    public List<String> ids() throws RefusedException, RequestException {
        List<String> ids = new ArrayList<>();
        for (Account account : AccountItems.all(metadata)) {
            ids.addAll(list(metadata, account.id(), kind, ""));
        }
        return ids;
    }

    static String nameOf(EntityKind kind, String id) {
        return kind.word() + ':' + id;
    }

    /** The items of the groups and policies that the fields name. */
    static List<String> links(ItemFields fields) {
        return Stream.concat(
                        fields.flagsUnder(GROUP).stream().map(id -> nameOf(EntityKind.GROUP, id)),
                        Stream.concat(fields.flagsUnder(ATTACHED).stream(), Stream.ofNullable(fields.find("boundary")))
                                .map(id -> nameOf(EntityKind.POLICY, id)))
                .toList();
    }

    static List<String> list(MetadataService metadata, AccountId account, EntityKind listed, String linkedTo)
            throws RefusedException, RequestException {
        return Pages.all(after -> {
            EntitiesReply page = metadata.query(
                    new IdentityQuery.ListEntities(account, listed, linkedTo, after, IdentityQuery.MAX_PAGE));
            return new Page<>(page.entities().stream().map(one -> one.id()).toList(), page.next());
        });
    }

    private @Nullable Entity find(String id) throws RefusedException, RequestException {
        List<Entity> found =
                metadata.query(new IdentityQuery.GetEntities(List.of(id))).entities();
        return found.isEmpty() ? null : found.getFirst();
    }

    @Override
    public @Nullable ItemFields read(String id) throws RefusedException, RequestException {
        return fields(find(id));
    }

    private @Nullable ItemFields fields(@Nullable Entity entity) {
        if (entity == null) {
            return null;
        }
        EntityInfo info = entity.info();
        ItemFields fields = new ItemFields()
                .put("account", info.account().value())
                .put("name", info.name())
                .put("path", info.path())
                .put("description", info.description())
                .put("created", Long.toString(info.createdMillis()))
                .putAll(TAG, info.tags());
        if (entity instanceof PolicyHolder holder) {
            fields.putAll(INLINE, holder.permissions().inline())
                    .flags(ATTACHED, holder.permissions().attached())
                    .put("boundary", holder.permissions().boundary());
        }
        return switch (entity) {
            case User user ->
                fields.flag("disabled", !user.enabled())
                        .flags(GROUP, user.groups())
                        .putAll(
                                SSH_KEY,
                                user.sshKeys().stream().collect(Collectors.toMap(SshKey::id, ItemFields::json)))
                        .put("password", user.password() == null ? "" : describe(secrets.open(user.password())))
                        .put("origin", user.origin())
                        .put(
                                "operator",
                                user.operator() == OperatorRole.NONE
                                        ? ""
                                        : user.operator().name())
                        .put("sessions", Long.toString(user.sessionEpoch()));
            case Group group -> fields.flag("disabled", !group.enabled());
            case Role role ->
                fields.put(TRUST, role.trustPolicy())
                        .put("max-session", Integer.toString(role.maxSessionSeconds()))
                        .put("sessions", Long.toString(role.sessionEpoch()));
            case ManagedPolicy policy ->
                fields.put(
                        "versions",
                        ItemFields.json(
                                new Versions(policy.versions(), policy.defaultVersion(), policy.lastVersion())));
            case OpenIdProvider provider ->
                fields.put("url", provider.url())
                        .put("clients", ItemFields.json(provider.clientIds()))
                        .put("thumbprints", ItemFields.json(provider.thumbprints()));
        };
    }

    static String describe(Password password) {
        return ItemFields.json(new Hashed(password.hash(), password.createdMillis(), password.resetRequired()));
    }

    /** @param known the password at this site, whose count of wrong tries is kept */
    static @Nullable Password password(ItemFields fields, @Nullable Password known, StoredSecrets secrets)
            throws RequestException {
        if (!fields.has("password")) {
            return null;
        }
        Hashed wanted = fields.parse("password", Hashed.class);
        return known != null && secrets.open(known).hash().equals(wanted.hash())
                ? known.withResetRequired(wanted.resetRequired())
                : secrets.seal(new Password(wanted.hash(), wanted.createdMillis(), wanted.resetRequired(), 0, 0, 0));
    }

    @Override
    public void write(String id, ItemChange change) throws PairException, RefusedException, RequestException {
        Entity stored = find(id);
        ItemFields current = fields(stored);
        ItemFields wanted = change.over(current);
        try {
            put(id, stored, wanted);
        } catch (RefusedException e) {
            if (current != null) {
                ItemFields revoked = revoked(current, wanted);
                if (!revoked.differences(current).isEmpty()) {
                    put(id, stored, revoked);
                }
            }
            throw e;
        }
    }

    /** Takes only the changes that end an access. They must not wait for a name, a group or a policy that is refused. */
    private ItemFields revoked(ItemFields current, ItemFields wanted) throws RefusedException, RequestException {
        ItemFields revoked = current.copy();
        for (String field : current.names()) {
            if (!wanted.has(field) && onlyGrants(field, current.get(field))) {
                revoked.set(field, null);
            } else if (field.startsWith(SSH_KEY)) {
                // The same field always holds the same key, so this takes a removal or a change of status.
                revoked.set(field, wanted.find(field));
            }
        }
        return revoked.flag("disabled", current.has("disabled") || wanted.has("disabled"))
                .set("password", current.has("password") ? wanted.find("password") : null)
                .set("operator", wanted.has("operator") ? current.find("operator") : null)
                .set("sessions", wanted.find("sessions"));
    }

    /** Whether a field is a policy or a group without a Deny. One with a Deny stays, because the refused change may bring its replacement. */
    private boolean onlyGrants(String field, String value) throws RefusedException, RequestException {
        if (field.startsWith(INLINE)) {
            return !value.contains("Deny");
        }
        if (!field.startsWith(ATTACHED) && !field.startsWith(GROUP)) {
            return false;
        }
        Entity linked = find(field.substring(field.indexOf('/') + 1));
        if (linked instanceof Group group) {
            ItemFields policies = new ItemFields()
                    .putAll(INLINE, group.permissions().inline())
                    .flags(ATTACHED, group.permissions().attached());
            for (String name : policies.names()) {
                if (!onlyGrants(name, policies.get(name))) {
                    return false;
                }
            }
        }
        return !(linked instanceof ManagedPolicy policy && policy.document().contains("Deny"));
    }

    private void put(String id, @Nullable Entity stored, ItemFields wanted) throws RefusedException, RequestException {
        ItemFields current = fields(stored);
        EntityInfo info = new EntityInfo(
                id,
                new AccountId(wanted.get("account")),
                wanted.get("name"),
                wanted.get("path"),
                wanted.get("description"),
                wanted.under(TAG),
                wanted.number("created"),
                clock.millis(),
                stored == null ? 0 : stored.info().revision());
        Permissions permissions =
                new Permissions(wanted.under(INLINE), wanted.flagsUnder(ATTACHED), wanted.get("boundary"));
        // A lower epoch would revive sessions that were revoked here.
        long epoch = Math.max(wanted.number("sessions"), current == null ? 0 : current.number("sessions"));
        boolean enabled = !wanted.has("disabled");
        metadata.submit(new IdentityCommand.PutEntity(
                switch (kind) {
                    case USER ->
                        new User(
                                info,
                                permissions,
                                enabled,
                                wanted.flagsUnder(GROUP),
                                password(wanted, stored instanceof User user ? user.password() : null, secrets),
                                wanted.get("origin"),
                                wanted.has("operator")
                                        ? OperatorRole.valueOf(wanted.get("operator"))
                                        : OperatorRole.NONE,
                                epoch,
                                wanted.flagsUnder(SSH_KEY).stream()
                                        .map(key -> wanted.parse(SSH_KEY + key, SshKey.class))
                                        .toList());
                    case GROUP -> new Group(info, permissions, enabled);
                    case ROLE ->
                        new Role(info, permissions, wanted.get(TRUST), (int) wanted.number("max-session"), epoch);
                    case POLICY -> {
                        Versions all = wanted.parse("versions", Versions.class);
                        yield new ManagedPolicy(info, all.versions(), all.defaultVersion(), all.lastVersion());
                    }
                    case PROVIDER ->
                        new OpenIdProvider(
                                info,
                                wanted.get("url"),
                                List.of(wanted.parse("clients", String[].class)),
                                List.of(wanted.parse("thumbprints", String[].class)));
                }));
    }

    /** A deletion wins over attachments and memberships. A boundary stays in force, because its removal would widen rights. */
    @Override
    public void remove(String id) throws RefusedException, RequestException {
        Entity stored = find(id);
        if (stored == null) {
            return;
        }
        if (kind == EntityKind.GROUP || kind == EntityKind.POLICY) {
            for (EntityKind holders : List.of(EntityKind.USER, EntityKind.GROUP, EntityKind.ROLE)) {
                for (String linked : list(metadata, stored.account(), holders, id)) {
                    if (find(linked) instanceof PolicyHolder holder
                            && !holder.permissions().boundary().equals(id)) {
                        PolicyHolder detached =
                                holder.withPermissions(holder.permissions().detach(id));
                        metadata.submit(new IdentityCommand.PutEntity(
                                detached instanceof User user ? user.leave(id) : detached));
                    }
                }
            }
        }
        metadata.submit(new IdentityCommand.DeleteEntity(id, stored.info().revision(), true));
    }

    @Override
    public Optional<String> clash(String id, ItemFields theirs, boolean merges)
            throws RefusedException, RequestException {
        return metadata
                .query(new IdentityQuery.FindEntity(new AccountId(theirs.get("account")), kind, theirs.get("name")))
                .entities()
                .stream()
                .filter(entity -> !entity.id().equals(id))
                .map(entity -> "the " + kind.word() + " " + entity.name() + " of the account " + entity.account())
                .findFirst();
    }
}
