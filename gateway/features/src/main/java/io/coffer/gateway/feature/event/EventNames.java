package io.coffer.gateway.feature.event;

import io.coffer.common.metadata.change.ObjectChange;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The names of events.
 *
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/userguide/notification-how-to-event-types-and-destinations.html">S3: event types</a>
 */
final class EventNames {
    static final String PREFIX = "s3:";
    static final String RETENTION_PUT = "ObjectRetention:Put";

    /** The names that Amazon or MinIO accept. Some of them {@linkplain #whyNeverSent never occur} here. */
    private static final Pattern KNOWN = Pattern.compile(PREFIX + "("
            + String.join(
                    "|",
                    "ObjectCreated:(\\*|Put|Post|Copy|CompleteMultipartUpload)",
                    "(ObjectRemoved|LifecycleExpiration):(\\*|Delete|DeleteMarkerCreated)",
                    "ObjectTagging:(\\*|Put|Delete)",
                    "ObjectAcl:Put",
                    RETENTION_PUT,
                    "ObjectRestore:(\\*|Post|Completed|Delete)",
                    "Replication:(\\*|Operation(FailedReplication|MissedThreshold|ReplicatedAfterThreshold|NotTracked))",
                    "LifecycleTransition|IntelligentTiering|ReducedRedundancyLostObject",
                    "ObjectAccessed:(\\*|Get|Head)")
            + ")");

    /** MinIO's own names. A rule selects them only explicitly, so that a consumer of all creations may tag its objects without a loop. */
    private static final Pattern OF_MINIO = Pattern.compile(
            PREFIX
                    + "(ObjectCreated:(PutTagging|DeleteTagging|PutRetention|PutLegalHold)|ObjectTransition:(\\*|Complete|Failed))");

    private EventNames() {}

    static boolean isKnown(String pattern) {
        return KNOWN.matcher(pattern).matches() || isOfMinio(pattern);
    }

    /**
     * The reason why a known name of a rule selects no event, with the remedy; empty if it selects some.
     * {@code mc event add} asks for all reads by default, so that wildcard passes beside other names.
     */
    static Optional<String> whyNeverSent(String pattern, List<String> ofRule) {
        String name = pattern.substring(PREFIX.length());
        if (name.startsWith("Replication:")) {
            return Optional.of("'coffer admin replication status' and the metrics show failed and late replicas.");
        }
        if (name.startsWith("ObjectAccessed:")) {
            return name.endsWith("*") && !ofRule.stream().allMatch(pattern::equals)
                    ? Optional.empty()
                    : Optional.of("Reads have no events, but the bucket's access log records them.");
        }
        return Optional.ofNullable(
                switch (name) {
                    case "ObjectRestore:Delete" ->
                        "The event s3:ObjectRestore:Completed tells when the restored copy expires.";
                    case "ObjectTransition:Failed" -> "'coffer admin tier list' shows why transitions fail.";
                    case "IntelligentTiering" -> "Objects do not move between tiers by their use.";
                    case "ReducedRedundancyLostObject" -> "Lost data raise an alarm instead.";
                    default -> null;
                });
    }

    static boolean isOfMinio(String pattern) {
        return OF_MINIO.matcher(pattern).matches();
    }

    /** MinIO's own name of a change's event, without {@link #PREFIX}; empty if it has none. */
    static Optional<String> ofMinio(ObjectChange change) {
        return Optional.ofNullable(
                switch (change.kind()) {
                    case TAGS_SET -> "ObjectCreated:PutTagging";
                    case TAGS_DELETED -> "ObjectCreated:DeleteTagging";
                    case LOCK_SET ->
                        switch (change.origin().operation()) {
                            case "PutObjectRetention" -> "ObjectCreated:PutRetention";
                            case "PutObjectLegalHold" -> "ObjectCreated:PutLegalHold";
                            default -> null;
                        };
                    case CLASS_SET -> "ObjectTransition:Complete";
                    default -> null;
                });
    }

    /** The name of a change's event, without {@link #PREFIX}; empty if it has none. */
    static Optional<String> of(ObjectChange change) {
        String removal = change.cause() == ObjectChange.Cause.BY_LIFECYCLE ? "LifecycleExpiration:" : "ObjectRemoved:";
        return Optional.ofNullable(
                switch (change.kind()) {
                    case OBJECT_PUT ->
                        switch (change.origin().operation()) {
                            case "CopyObject" -> "ObjectCreated:Copy";
                            case "PostObject" -> "ObjectCreated:Post";
                            default -> "ObjectCreated:Put";
                        };
                    case OBJECT_COPIED -> "ObjectCreated:Copy";
                    case UPLOAD_COMPLETED -> "ObjectCreated:CompleteMultipartUpload";
                    case VERSION_DELETED -> removal + "Delete";
                    case MARKER_ADDED -> removal + "DeleteMarkerCreated";
                    case TAGS_SET -> "ObjectTagging:Put";
                    case TAGS_DELETED -> "ObjectTagging:Delete";
                    case ACL_SET -> "ObjectAcl:Put";
                    case LOCK_SET -> change.origin().operation().equals("PutObjectRetention") ? RETENTION_PUT : null;
                    case TIME_SET, IN_OTHER_GROUP -> null;
                    case CLASS_SET -> "LifecycleTransition";
                    case RESTORE_BEGUN -> "ObjectRestore:Post";
                    case RESTORE_COMPLETED -> "ObjectRestore:Completed";
                });
    }

    /** MinIO reports the deletions of lifecycle rules like all others. */
    static String asMinio(String name) {
        return name.replace("LifecycleExpiration:", "ObjectRemoved:");
    }

    static boolean matches(String pattern, String name) {
        return pattern.endsWith(":*")
                ? (PREFIX + name).startsWith(pattern.substring(0, pattern.length() - 1))
                : pattern.equals(PREFIX + name);
    }
}
