package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.VersionDate;
import io.coffer.common.metadata.object.WriteCondition;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Evaluates the preconditions of writes. */
public final class Conditions {
    private static final String ANY = "*";
    private static final long MILLIS_PER_SECOND = 1000;
    private static final long NO_CONDITION = -1;

    private Conditions() {}

    /** @param current null also where a delete marker is current: for a condition there is no object then */
    public static void check(WriteCondition condition, @Nullable StoredVersion current) throws RefusedException {
        checkMatch(condition, current);
        if (current != null && contains(condition.ifNoneMatch(), current)) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, current.etag());
        }
    }

    /** Tags and ACLs change within a version, so a write that continues a version must have the present ones. */
    static void checkKept(WriteCondition condition, ObjectAttributes written, @Nullable StoredVersion current)
            throws RefusedException {
        if (condition.ifVersion() != 0
                && current != null
                && !(written.tags().equals(current.attributes().tags())
                        && Objects.equals(written.acl(), current.attributes().acl()))) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, current.etag());
        }
    }

    private static void checkMatch(WriteCondition condition, @Nullable StoredVersion version) throws RefusedException {
        if (condition.ifMatch().isEmpty() && condition.ifVersion() == 0) {
            return;
        }
        if (version == null) {
            throw new RefusedException(Refusal.NO_SUCH_KEY);
        }
        if (!condition.ifMatch().isEmpty() && !contains(condition.ifMatch(), version)
                || condition.ifVersion() != 0 && condition.ifVersion() != version.sequence()) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, version.etag());
        }
    }

    private static boolean contains(List<String> etags, StoredVersion version) {
        return etags.contains(ANY) || !version.deleteMarker() && etags.contains(version.etag());
    }

    /** @param version null also where a delete marker is current */
    static boolean hold(ObjectCondition condition, @Nullable StoredVersion version) {
        if (version == null) {
            return condition.ifMatch().isEmpty() && condition.modifiedSinceSeconds() == NO_CONDITION;
        }
        VersionDate date =
                new VersionDate(version.modifiedMillis(), version.provenance().restoration());
        return (condition.ifMatch().isEmpty() || contains(condition.ifMatch(), version))
                && !contains(condition.ifNoneMatch(), version)
                && (condition.modifiedSinceSeconds() == NO_CONDITION
                        || date.isModifiedSince(condition.modifiedSinceSeconds()))
                && (condition.unmodifiedSinceSeconds() == NO_CONDITION
                        || date.isUnmodifiedSince(condition.unmodifiedSinceSeconds()));
    }

    /**
     * Checks the conditions of a delete. An ETag requires an object, whereas size and time conditions hold if there is none:
     * https://docs.aws.amazon.com/AmazonS3/latest/API/API_DeleteObject.html.
     *
     * @param version the version to delete, or null if there is none
     */
    public static void check(DeleteTarget target, @Nullable StoredVersion version) throws RefusedException {
        checkMatch(target.condition(), version);
        if (version != null && !(hasSize(target, version) && hasTime(target, version))) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, version.etag());
        }
    }

    private static boolean hasSize(DeleteTarget target, StoredVersion version) {
        return target.ifMatchSize() == NO_CONDITION || target.ifMatchSize() == version.size();
    }

    private static boolean hasTime(DeleteTarget target, StoredVersion version) {
        return target.ifMatchModifiedSeconds() == NO_CONDITION
                || target.ifMatchModifiedSeconds() == version.modifiedMillis() / MILLIS_PER_SECOND;
    }
}
