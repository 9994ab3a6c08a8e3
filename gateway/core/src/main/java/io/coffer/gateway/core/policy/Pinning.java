package io.coffer.gateway.core.policy;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * Rewrites a bucket policy or a trust policy so that it names a user or role by its id, and grants nothing to a later holder of the name.
 * This concerns the principals of an Allow, and the exceptions of a Deny. The principals of a Deny keep the name, so no denial gets weaker.
 *
 * @param named the user or role whose ARN is replaced
 * @param id the id that the ARN stands for
 * @param renamed whether the holder lives on under another name, so that denials have to name its id too
 */
public record Pinning(Entity named, String id, boolean renamed) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** A trust policy may have a name that nobody can have, and that would not be readable with an id. */
    private static final String SPELLABLE = "[^#]{1,128}";

    /** Ends the grants to an ARN whose former holder is unknown. */
    public static Pinning toNobody(Entity named) {
        return new Pinning(named, named.kind().idPrefix() + "0".repeat(32), false);
    }

    /** The same for a principal of a policy; empty unless it is the name of a user, a role or a session. */
    public static Optional<Pinning> toNobody(PrincipalName name) {
        Entity named = switch (name) {
            case PrincipalName.User(AccountId account, String user) -> new User(info(account, user));
            case PrincipalName.Role(AccountId account, String role) -> new Role(info(account, role), "");
            case PrincipalName.Session(AccountId account, String role, String _) -> new Role(info(account, role), "");
            default -> null;
        };
        return Optional.ofNullable(named).filter(one -> !one.name().isEmpty()).map(Pinning::toNobody);
    }

    private static EntityInfo info(AccountId account, String pathAndName) {
        int start = pathAndName.lastIndexOf('/') + 1;
        return new EntityInfo(
                "",
                account,
                pathAndName.substring(start),
                '/' + pathAndName.substring(0, start),
                "",
                Map.of(),
                0,
                0,
                0);
    }

    /** The AWS principals in the text of a bucket policy or a trust policy; empty if it is malformed. */
    public static Set<PrincipalName> principalsIn(String policy) {
        Set<PrincipalName> names = new LinkedHashSet<>();
        try {
            for (JsonNode statement :
                    StatementReader.oneOrMany(JsonReader.read(policy).path("Statement"))) {
                JsonNode principals = statement.path(statement.has("NotPrincipal") ? "NotPrincipal" : "Principal");
                if (principals.has("AWS")) {
                    for (JsonNode name : StatementReader.oneOrMany(principals.path("AWS"))) {
                        names.add(PrincipalName.parse("AWS", name.asString("")));
                    }
                }
            }
        } catch (JsonException | RequestException e) {
            return Set.of();
        }
        return Set.copyOf(names);
    }

    /** Whether the principals of a policy have the ARN. */
    public boolean concerns(Set<PrincipalName> principals) {
        return principals.stream().anyMatch(this::spells);
    }

    private boolean spells(PrincipalName name) {
        return name instanceof PrincipalName.Session session
                ? named instanceof Role
                        && session.account().equals(named.account())
                        && session.role().equals(named.name())
                : name.text().equals(named.arn());
    }

    /**
     * Returns the rewritten text of a valid policy, or the same text if nothing has to change.
     *
     * @param maxBytes if the ids do not fit, the grants go to a short name that nobody can have
     */
    public String apply(String policy, int maxBytes) throws RequestException {
        String pinned = rewrite(policy, true);
        return pinned.getBytes(StandardCharsets.UTF_8).length <= maxBytes ? pinned : rewrite(policy, false);
    }

    private String rewrite(String text, boolean withId) throws RequestException {
        JsonNode policy;
        try {
            policy = writable(JsonReader.read(text));
        } catch (JsonException e) {
            throw Malformed.syntax();
        }
        boolean changed = false;
        for (JsonNode statement : StatementReader.oneOrMany(policy.path("Statement"))) {
            boolean excepts = statement.has("NotPrincipal");
            boolean grants = excepts || statement.path("Effect").asString().equals("Allow");
            if ((grants || (renamed && withId))
                    && statement.path(excepts ? "NotPrincipal" : "Principal") instanceof ObjectNode principals
                    && principals.has("AWS")) {
                changed |= rewrite(principals, grants, withId);
            }
        }
        return changed ? policy.toString() : text;
    }

    private boolean rewrite(ObjectNode principals, boolean grants, boolean withId) throws RequestException {
        Set<String> before = new LinkedHashSet<>();
        StatementReader.oneOrMany(principals.path("AWS")).forEach(name -> before.add(name.asString()));
        Set<String> after = new LinkedHashSet<>(grants ? Set.of() : before);
        for (String text : before) {
            PrincipalName name = PrincipalName.parse("AWS", text);
            after.add(spells(name) ? pinned(name, withId).text() : text);
        }
        if (after.equals(before)) {
            return false;
        }
        if (after.size() == 1) {
            principals.put("AWS", after.iterator().next());
        } else {
            after.forEach(principals.putArray("AWS")::add);
        }
        return true;
    }

    private PrincipalName pinned(PrincipalName name, boolean withId) {
        String pinned = withId && named.name().matches(SPELLABLE)
                ? named.name() + PrincipalName.BEFORE_ID + id
                : String.valueOf(PrincipalName.BEFORE_ID);
        if (withId && name instanceof PrincipalName.Session session) {
            return new PrincipalName.Session(named.account(), id, session.name());
        }
        return named instanceof Role
                ? new PrincipalName.Role(named.account(), pinned)
                : new PrincipalName.User(named.account(), pinned);
    }

    /** A copy that writes each number as it was read, because conditions compare that text. */
    private static JsonNode writable(JsonNode node) {
        if (node.isObject()) {
            ObjectNode copy = NODES.objectNode();
            node.properties().forEach(member -> copy.set(member.getKey(), writable(member.getValue())));
            return copy;
        }
        if (node.isArray()) {
            ArrayNode copy = NODES.arrayNode();
            node.forEach(item -> copy.add(writable(item)));
            return copy;
        }
        return node.isNumber() ? NODES.rawValueNode(new RawValue(node.asString())) : node;
    }
}
