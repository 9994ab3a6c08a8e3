package io.coffer.gateway.access.work;

import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.gateway.access.federation.KeystoneLogins;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.rights.Holders;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.FactorFacts;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The user, role or account's root that has stored a configuration: docs/internals/formats/authors.md. It names no key and no session, so the work
 * outlasts both.
 *
 * @param account empty for an anonymous sender
 * @param entity the id of the user or role; empty for the account's root
 * @param arn the name in messages, which outlasts the entity
 * @param session the name of a role's session
 * @param tags those that a role's session has beside the role's own
 * @param claims the statements of a directory or an identity provider, by condition key
 * @param cloudRole see {@link KeystoneLogins#roleOf}
 */
public record Author(
        String account,
        String entity,
        String arn,
        String session,
        Map<String, String> tags,
        Map<String, List<String>> claims,
        String cloudRole) {

    public Author {
        tags = Collections.unmodifiableMap(new TreeMap<>(tags));
        claims = Collections.unmodifiableMap(new TreeMap<>(claims));
    }

    /** The sender of a request. */
    public static Author of(Request request, MetadataService metadata) throws RequestException {
        Principal who = request.identity().principal();
        String account = Objects.toString(who.account(), "");
        Map<String, List<String>> claims = new TreeMap<>(who.context());
        claims.keySet().removeAll(Set.of("aws:tokenissuetime", FactorFacts.PRESENT, FactorFacts.TIME));
        if (who instanceof Principal.RoleSession role) {
            return new Author(
                    account, role.roleId(), role.roleArn(), role.sessionName(), ownTags(role, metadata), claims, "");
        }
        String user = who instanceof Principal.User ? who.userId() : "";
        return new Author(account, user, who.arn(), "", Map.of(), claims, KeystoneLogins.roleOf(request.identity()));
    }

    /** The role's tags are left out, so that their later changes count. */
    private static Map<String, String> ownTags(Principal.RoleSession session, MetadataService metadata)
            throws RequestException {
        Map<String, String> tags = new TreeMap<>(session.tags());
        Entity role = new Holders(
                        metadata.read(new IdentityQuery.ResolveEntities(session.account(), List.of(session.roleId()))))
                .entity(session.roleId());
        if (role != null) {
            role.info().tags().forEach((key, value) -> tags.remove(key.toLowerCase(Locale.ROOT), value));
        }
        return tags;
    }

    /** The empty text stands for no author. */
    public static String encode(@Nullable Author author) {
        return author == null ? "" : JsonMapper.shared().writeValueAsString(author);
    }

    public static @Nullable Author decode(String text) {
        return text.isEmpty() ? null : JsonMapper.shared().readValue(text, Author.class);
    }
}
