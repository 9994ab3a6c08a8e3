package io.coffer.common.metadata.object;

import io.coffer.proto.metadata.ValueMessages;
import java.util.Map;

/**
 * The tags and the lock of a version as a client has read them, so that its change does not overwrite a concurrent one.
 */
public record ExpectedAttributes(Map<String, String> tags, VersionLock lock) {
    public static ExpectedAttributes of(ObjectAttributes attributes) {
        return new ExpectedAttributes(attributes.tags(), attributes.lock());
    }

    /** Whether the part that a change replaces is still as it was read. A legal hold is no part of the retention. */
    public boolean holdFor(VersionChange change, ObjectAttributes stored) {
        return change instanceof VersionChange.Tags
                ? tags.equals(stored.tags())
                : lock.withHoldOf(stored.lock()).equals(stored.lock());
    }

    ValueMessages.ExpectedAttributes toMessage() {
        return ValueMessages.ExpectedAttributes.newBuilder()
                .addAllTags(ObjectAttributes.toMessages(tags))
                .setLock(lock.toMessage())
                .build();
    }

    static ExpectedAttributes fromMessage(ValueMessages.ExpectedAttributes m) {
        return new ExpectedAttributes(
                ObjectAttributes.fromMessages(m.getTagsList()), VersionLock.fromMessage(m.getLock()));
    }
}
