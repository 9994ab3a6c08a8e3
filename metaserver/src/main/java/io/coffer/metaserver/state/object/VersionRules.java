package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand.ChangeVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Transaction;

/** Changes the metadata of an existing version. */
final class VersionRules {
    private VersionRules() {}

    static Reply change(Transaction tx, Stamp stamp, ChangeVersion c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        KeyVersions versions = new KeyVersions(scope, c.key());
        StoredVersion version = versions.find(c.version());
        if (version == null || version.deleteMarker()) {
            boolean latest = c.version() instanceof VersionSelector.Latest;
            throw new RefusedException(latest ? Refusal.NO_SUCH_KEY : Refusal.NO_SUCH_VERSION);
        }
        versions.replace(
                version, version.withAttributes(after(scope, version.attributes(), c.change())), kindOf(c.change()));
        return new PutReply(version.id(), version.nullVersion(), version.modifiedMillis());
    }

    private static ObjectChange.Kind kindOf(VersionChange change) {
        return switch (change) {
            case VersionChange.Tags(var tags) ->
                tags.isEmpty() ? ObjectChange.Kind.TAGS_DELETED : ObjectChange.Kind.TAGS_SET;
            case VersionChange.Grants _ -> ObjectChange.Kind.ACL_SET;
            case VersionChange.Retention _, VersionChange.LegalHold _ -> ObjectChange.Kind.LOCK_SET;
        };
    }

    private static ObjectAttributes after(PartitionScope scope, ObjectAttributes now, VersionChange change)
            throws RefusedException {
        return switch (change) {
            case VersionChange.Tags(var tags) -> now.withTags(tags);
            case VersionChange.Grants(var acl) -> now.withAcl(acl);
            case VersionChange.Retention retention -> now.withLock(LockRules.after(scope, now.lock(), retention));
            case VersionChange.LegalHold(boolean hold) -> {
                LockRules.requireLocks(scope);
                boolean released = !hold && ClusterVersionRules.hasReached(scope.tx(), VersionLock.releasedSince());
                yield now.withLock(
                        released ? now.lock().withReleasedHold() : now.lock().withHold(hold));
            }
        };
    }
}
