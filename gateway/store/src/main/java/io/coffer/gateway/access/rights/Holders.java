package io.coffer.gateway.access.rights;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.ResolvedReply;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.core.policy.IdentityPolicy;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Rights;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The entities of one reply of the system group, from which principals and their rights are made. Used by one thread. */
public final class Holders {
    /** The most memory for the policies of one reply. The size of their texts says little about it. */
    private static final long MAX_POLICY_BYTES = 16L << 20;

    private static final IdentityPolicy TOO_LARGE =
            IdentityPolicy.denyingEverything("that needs more than 16 MiB of memory together with the others");

    private final Account account;
    private final Map<String, Entity> entities = new HashMap<>();
    private final Map<String, IdentityPolicy> parsed = new HashMap<>();
    private long parsedBytes;

    public Holders(ResolvedReply resolved) {
        this.account = resolved.account();
        resolved.entities().forEach(entity -> entities.put(entity.id(), entity));
    }

    public @Nullable Entity entity(String id) {
        return entities.get(id);
    }

    /** @param user null for the account's root */
    public Principal principal(@Nullable User user, Map<String, List<String>> context) {
        return user == null
                ? new Principal.Root(account.id(), account.canonicalId(), account.name(), context)
                : new Principal.User(
                        account.id(),
                        account.canonicalId(),
                        user.id(),
                        user.name(),
                        user.info().path(),
                        user.info().tags(),
                        context);
    }

    /** @param tags the session's tags, which override the role's tags with the same keys */
    public Principal principal(
            Role role, String sessionName, Map<String, String> tags, Map<String, List<String>> context) {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(role.info().tags());
        all.putAll(tags);
        return new Principal.RoleSession(
                account.id(),
                account.canonicalId(),
                role.id(),
                role.name(),
                role.info().path(),
                sessionName,
                all,
                context);
    }

    /** @param holder null for the account's root */
    public Rights rights(@Nullable PolicyHolder holder) {
        if (holder == null) {
            return Rights.ROOT;
        }
        Map<String, IdentityPolicy> granted = new LinkedHashMap<>();
        add(granted, holder);
        if (holder instanceof User user) {
            for (String id : user.groups()) {
                if (entities.get(id) instanceof Group group && group.enabled()) {
                    add(granted, group);
                }
            }
        }
        String boundary = holder.permissions().boundary();
        return Rights.granted(List.copyOf(granted.values()))
                .withBoundary(boundary.isEmpty() ? null : managed(boundary));
    }

    private void add(Map<String, IdentityPolicy> granted, PolicyHolder holder) {
        holder.permissions()
                .inline()
                .forEach((name, document) -> granted.computeIfAbsent(
                        holder.id() + '/' + name, id -> parse(id, document, nameOfInline(holder, name))));
        holder.permissions().attached().forEach(id -> granted.computeIfAbsent(id, this::managed));
    }

    private static String nameOfInline(PolicyHolder holder, String name) {
        return holder instanceof Group ? name + " of the group " + holder.name() : name;
    }

    /** The place where an inline policy is stored. */
    public record Inline(PolicyHolder holder, String name) {}

    /** Empty unless the policy is an inline policy of one of these entities. */
    public Optional<Inline> findInline(IdentityPolicy policy) {
        for (Entity entity : entities.values()) {
            if (entity instanceof PolicyHolder holder) {
                for (Map.Entry<String, String> inline :
                        holder.permissions().inline().entrySet()) {
                    if (nameOfInline(holder, inline.getKey()).equals(policy.name())
                            && inline.getValue().equals(policy.text())) {
                        return Optional.of(new Inline(holder, inline.getKey()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** A managed policy. One that is gone allows nothing, so that it still limits where it was meant to. */
    public IdentityPolicy managed(String id) {
        return entities.get(id) instanceof ManagedPolicy policy
                ? parse(id, policy.document(), policy.name())
                : BuiltInPolicies.parsed(id).orElseGet(() -> IdentityPolicy.allowingNothing("that was deleted"));
    }

    private IdentityPolicy parse(String id, String document, String name) {
        return parsed.computeIfAbsent(id, _ -> {
            IdentityPolicy policy =
                    parsedBytes > MAX_POLICY_BYTES ? TOO_LARGE : IdentityPolicy.parseStored(document, name);
            parsedBytes += policy.bytes();
            return parsedBytes > MAX_POLICY_BYTES ? TOO_LARGE : policy;
        });
    }
}
