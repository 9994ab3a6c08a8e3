package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.metaserver.state.bucket.PartitionScope;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Merges the tags, the lock and the ACL that a version has at another site into its own. Merges may come in any order and any number of times. The
 * later tags and the later ACL win, and a lock only ever becomes stronger.
 */
final class ReplicaMerge {
    private ReplicaMerge() {}

    static void merge(PartitionScope scope, KeyVersions versions, StoredVersion own, ObjectVersion given) {
        ObjectAttributes ours = own.attributes();
        ObjectAttributes theirs = given.attributes();
        Provenance.Stamps was = own.provenance().stamps();
        Provenance.Stamps told = given.provenance().stamps();
        boolean newTags = wins(told.tags(), new TreeMap<>(theirs.tags()), was.tags(), new TreeMap<>(ours.tags()));
        boolean newAcl = wins(told.acl(), theirs.acl(), was.acl(), ours.acl());
        boolean newHold = theirs.lock().hold() && (told.hold() > was.hold() || was.hold() == 0);
        VersionLock lock = stronger(ours.lock(), theirs.lock(), scope.stamp().lockMillis());
        ObjectAttributes merged = ours.withTags(newTags ? theirs.tags() : ours.tags())
                .withAcl(newAcl ? theirs.acl() : ours.acl())
                .withLock(newHold ? lock.withHold(true) : lock);
        StoredVersion after = own.withAttributes(merged)
                .withProvenance(own.provenance()
                        .with(new Provenance.Stamps(
                                newTags ? told.tags() : was.tags(),
                                newHold ? told.hold() : was.hold(),
                                newAcl ? told.acl() : was.acl())));
        // A MinIO tells only this cluster, which has to send the change on. Another Coffer tells each site itself.
        if (given.provenance().source() == Provenance.Source.MINIO && !merged.equals(ours)) {
            after = after.withProvenance(after.provenance().revised());
        }
        if (!merged.tags().equals(ours.tags())) {
            versions.replace(
                    after, merged.tags().isEmpty() ? ObjectChange.Kind.TAGS_DELETED : ObjectChange.Kind.TAGS_SET);
        } else if (!merged.equals(ours)) {
            versions.replace(
                    after, merged.lock().equals(ours.lock()) ? ObjectChange.Kind.ACL_SET : ObjectChange.Kind.LOCK_SET);
        } else if (!after.equals(own)) {
            versions.store(after);
        }
    }

    /** Two sites may stamp their changes alike. The text of the values then decides, so that both choose the same. */
    private static boolean wins(long stamp, @Nullable Object value, long ownStamp, @Nullable Object ownValue) {
        return stamp > ownStamp
                || (stamp == ownStamp && stamp != 0 && String.valueOf(value).compareTo(String.valueOf(ownValue)) > 0);
    }

    private static VersionLock stronger(VersionLock own, VersionLock given, long nowMillis) {
        return given.untilMillis() >= own.untilMillis() && given.retainsLike(own, nowMillis)
                ? own.withRetention(given.mode(), given.untilMillis())
                : own;
    }
}
