package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.header.ContentHeaders;
import org.jspecify.annotations.Nullable;

/**
 * The mark of a large object, which is stored where S3 clients cannot set it. Segments are always read with the reader's own rights. The mark also
 * proves that the writer could read them, which matters if the reader has a temporary link. See {@code docs/internals/formats/swift.md}.
 */
sealed interface Manifest {
    String PARAMETER = "multipart-manifest";
    String DYNAMIC_HEADER = "X-Object-Manifest";
    String STATIC_HEADER = "X-Static-Large-Object";

    /** @param path {@code container/prefix}, encoded as the client has sent it */
    record Dynamic(String path) implements Manifest {}

    /** The object's bytes list the segments. */
    record Static(long size, String etag) implements Manifest {}

    /** Null for an ordinary object. */
    static @Nullable Manifest of(ObjectVersion version) {
        String mark = version.attributes().headers().get(ContentHeaders.SWIFT_MANIFEST);
        return mark == null
                ? null
                : decode(isReplica(version) ? mark.substring(ContentHeaders.REPLICATED_MANIFEST.length()) : mark);
    }

    /** Whether the mark came by replication, and so proves nothing about its writer. */
    static boolean isReplica(ObjectVersion version) {
        return version.attributes()
                .headers()
                .getOrDefault(ContentHeaders.SWIFT_MANIFEST, "")
                .startsWith(ContentHeaders.REPLICATED_MANIFEST);
    }

    static @Nullable Manifest decode(String mark) {
        if (mark.matches("static [0-9]{1,18} [0-9a-f]{32}")) {
            String[] words = mark.split(" ", -1);
            return new Static(Long.parseLong(words[1]), words[2]);
        }
        return mark.startsWith("dynamic ") ? new Dynamic(mark.substring(mark.indexOf(' ') + 1)) : null;
    }

    default String encode() {
        return switch (this) {
            case Dynamic(String path) -> "dynamic " + path;
            case Static(long size, String etag) -> "static " + size + " " + etag;
        };
    }
}
