package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the identities and grants that a site had in an earlier pairing, and has no more. A new pairing would bring them back from a site
 * that still has them. It would be as wrong to delete them there, because separated sites may have divided their users. Immutable.
 */
final class RemovedRights {
    /** The sender recognises these clashes by their beginning. */
    static final String CLASH = "removed at one cluster: ";

    private static final List<String> IDENTITIES =
            List.of(EntityKind.USER.word(), EntityKind.ROLE.word(), EntityKind.PROVIDER.word(), KeyItems.KIND);

    /** The fields that give access, up to their first slash. */
    private static final Set<String> GRANTS = Set.of(
            "inline", "attached", "group", "ssh-key", "password", "operator", "policy", "acl", "link", "signing-key");

    private final Map<String, Set<String>> remembered;

    RemovedRights(MetadataService metadata) throws RequestException {
        remembered = Ledger.remembered(metadata);
    }

    Set<String> names() {
        return remembered.keySet();
    }

    /** Returns an item with the removals of its rights, or of the whole identity. It has no parts if there is nothing to tell. */
    Item describe(String name, @Nullable ItemFields fields) {
        Map<String, Item.Part> parts =
                new HashMap<>(fields == null ? Map.of() : Item.of(name, fields).parts());
        for (String field : remembered.getOrDefault(name, Set.of())) {
            if (fields == null
                    ? field.equals(Item.LIFE) && IDENTITIES.contains(name.split(":", 2)[0])
                    : GRANTS.contains(field.split("/", 2)[0])) {
                parts.putIfAbsent(field, Item.Part.NEVER);
            }
        }
        return new Item(name, parts);
    }

    /** Names the rights that one of two {@linkplain #describe described} items has removed, and the other has. */
    static List<String> clashes(Item ours, Item theirs) {
        return Stream.concat(revived(ours, theirs), revived(theirs, ours))
                .sorted()
                .toList();
    }

    /** A disabled identity stays disabled in the merge, so it may return. */
    private static Stream<String> revived(Item removing, Item keeping) {
        if (keeping.part("disabled").value() != null) {
            return Stream.empty();
        }
        return removing.parts().keySet().stream()
                .filter(field -> removing.part(field).value() == null
                        && keeping.part(field).value() != null)
                .map(field -> CLASH + (field.equals(Item.LIFE) ? "" : field + " of ") + keeping.label());
    }
}
