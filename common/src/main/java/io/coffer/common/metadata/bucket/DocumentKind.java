package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;

/** The settings of a bucket that are documents: kept whole, fetched by who needs them. */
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
        return switch (this) {
            case POLICY -> ValueMessages.DocumentKind.POLICY;
            case CORS -> ValueMessages.DocumentKind.CORS;
            case TAGGING -> ValueMessages.DocumentKind.TAGGING;
            case LIFECYCLE -> ValueMessages.DocumentKind.LIFECYCLE;
            case ACL -> ValueMessages.DocumentKind.ACL;
            case SWITCHES -> ValueMessages.DocumentKind.SWITCHES;
            case WEBSITE -> ValueMessages.DocumentKind.WEBSITE;
            case LOGGING -> ValueMessages.DocumentKind.LOGGING;
            case DELIVERY -> ValueMessages.DocumentKind.DELIVERY;
            case INVENTORY -> ValueMessages.DocumentKind.INVENTORY;
            case DEFAULT_STORAGE_CLASS -> ValueMessages.DocumentKind.DEFAULT_STORAGE_CLASS;
            case BACKUP_TARGET -> ValueMessages.DocumentKind.BACKUP_TARGET;
            case ABANDONED_PERIODS -> ValueMessages.DocumentKind.ABANDONED_PERIODS;
            case SWIFT -> ValueMessages.DocumentKind.SWIFT;
            case KEEP_WHOLE -> ValueMessages.DocumentKind.KEEP_WHOLE;
            case CUTS_ALLOWED -> ValueMessages.DocumentKind.CUTS_ALLOWED;
            case SUBSCRIPTIONS -> ValueMessages.DocumentKind.SUBSCRIPTIONS;
        };
    }

    public static DocumentKind fromMessage(ValueMessages.DocumentKind m) {
        return switch (m) {
            case POLICY -> DocumentKind.POLICY;
            case CORS -> DocumentKind.CORS;
            case TAGGING -> DocumentKind.TAGGING;
            case LIFECYCLE -> DocumentKind.LIFECYCLE;
            case ACL -> DocumentKind.ACL;
            case SWITCHES -> DocumentKind.SWITCHES;
            case WEBSITE -> DocumentKind.WEBSITE;
            case LOGGING -> DocumentKind.LOGGING;
            case DELIVERY -> DocumentKind.DELIVERY;
            case INVENTORY -> DocumentKind.INVENTORY;
            case DEFAULT_STORAGE_CLASS -> DocumentKind.DEFAULT_STORAGE_CLASS;
            case BACKUP_TARGET -> DocumentKind.BACKUP_TARGET;
            case ABANDONED_PERIODS -> DocumentKind.ABANDONED_PERIODS;
            case SWIFT -> DocumentKind.SWIFT;
            case KEEP_WHOLE -> DocumentKind.KEEP_WHOLE;
            case CUTS_ALLOWED -> DocumentKind.CUTS_ALLOWED;
            case SUBSCRIPTIONS -> DocumentKind.SUBSCRIPTIONS;
            case NO_DOCUMENT, UNRECOGNIZED -> throw new IllegalArgumentException("unknown kind of document");
        };
    }
}
