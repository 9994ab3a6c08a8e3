package io.coffer.gateway.api.s3.operation;

import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.gateway.core.header.Revisions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The {@linkplain Revisions revisions} of the parts of a version that clients replace whole. */
public final class VersionRevisions {
    private VersionRevisions() {}

    public static String ofTags(ObjectAttributes attributes) {
        return Revisions.of(pairs(attributes.tags()));
    }

    public static String ofRetention(ObjectAttributes attributes) {
        VersionLock lock = attributes.lock();
        return lock.mode() == null
                ? Revisions.NONE
                : Revisions.of(lock.mode() + " " + lock.untilMillis() + " " + lock.holdDuration());
    }

    /** Covers the bytes too, because a change of the metadata is a copy. */
    public static String ofMetadata(String etag, ObjectAttributes attributes) {
        return Revisions.of(List.of(
                etag,
                Revisions.of(pairs(NewObjects.lastingHeaders(attributes))),
                Revisions.of(pairs(attributes.userMetadata()))));
    }

    private static List<String> pairs(Map<String, String> values) {
        List<String> pairs = new ArrayList<>();
        new TreeMap<>(values).forEach((name, value) -> pairs.addAll(List.of(name, value)));
        return pairs;
    }
}
