package io.coffer.common.metadata.identity;

import io.coffer.proto.metadata.IdentityMessages;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The policies of a user, group or role.
 *
 * @param inline documents by name
 * @param attached ids of managed policies
 * @param boundary the id of the managed policy that limits all others; empty for none
 */
public record Permissions(Map<String, String> inline, List<String> attached, String boundary) {
    public static final Permissions NONE = new Permissions(Map.of(), List.of(), "");

    public Permissions {
        inline = Sorted.map(inline);
        attached = Sorted.set(attached);
    }

    /** @param document null to remove the policy */
    public Permissions withInline(String name, @Nullable String document) {
        Map<String, String> now = new TreeMap<>(inline);
        now.keySet().removeIf(name::equalsIgnoreCase);
        if (document != null) {
            now.put(name, document);
        }
        return new Permissions(now, attached, boundary);
    }

    public Permissions attach(String policy) {
        return withAttached(Stream.concat(attached.stream(), Stream.of(policy)).toList());
    }

    public Permissions detach(String policy) {
        return withAttached(attached.stream().filter(id -> !id.equals(policy)).toList());
    }

    public Permissions withAttached(List<String> now) {
        return new Permissions(inline, now, boundary);
    }

    public Permissions withBoundary(String now) {
        return new Permissions(inline, attached, now);
    }

    /** The ids of the attached policies and of the boundary. */
    List<String> links() {
        return boundary.isEmpty() ? attached : attach(boundary).attached;
    }

    IdentityMessages.Permissions toMessage() {
        return IdentityMessages.Permissions.newBuilder()
                .addAllInline(Sorted.toMessages(inline))
                .addAllAttached(attached)
                .setBoundary(boundary)
                .build();
    }

    static Permissions fromMessage(IdentityMessages.Permissions m) {
        return new Permissions(Sorted.fromMessages(m.getInlineList()), m.getAttachedList(), m.getBoundary());
    }
}
