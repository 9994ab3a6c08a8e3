package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;

/** The bucket settings that are stored as separate documents, and are fetched only when they are needed. */
public enum DocumentKind {
    POLICY,
    CORS,
    TAGGING,
    LIFECYCLE,
    ACL,
    SWITCHES,
    WEBSITE,
    LOGGING,
    DELIVERY,
    INVENTORY,
    /** An empty document, whose presence keeps the partitions of the bucket from being cut. */
    KEEP_WHOLE,
    /** An empty document, whose presence allows automatic cuts although clients rename. {@link #KEEP_WHOLE} overrides it. */
    CUTS_ALLOWED,
    /** The name, the metadata and the link keys that the bucket has as a container. */
    SWIFT,
    /** The consumers of the change log, which the partitions must know too. */
    SUBSCRIPTIONS,
    DEFAULT_STORAGE_CLASS,
    /** The program whose backups the bucket holds, and the bounds for its key. */
    BACKUP_TARGET,
    /** The periods whose writes the rollbacks of a backup target have abandoned. */
    ABANDONED_PERIODS;

    public ValueMessages.DocumentKind toMessage() {
        return ValueMessages.DocumentKind.valueOf(name());
    }

    public static DocumentKind fromMessage(ValueMessages.DocumentKind m) {
        return valueOf(m.name());
    }
}
