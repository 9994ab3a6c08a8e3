package io.coffer.metaserver.state.object;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.DeletesReply;
import io.coffer.common.metadata.object.ObjectCommand.DeleteObject;
import io.coffer.common.metadata.object.ObjectCommand.DeleteObjects;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.quota.AllowanceRules;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;

/** Deletes objects and versions: https://docs.aws.amazon.com/AmazonS3/latest/API/API_DeleteObject.html. */
final class DeleteRules {
    private static final DeleteReply NOTHING = new DeleteReply(null, null, false, false);

    private DeleteRules() {}

    static Reply delete(Transaction tx, Stamp stamp, DeleteObject c) throws RefusedException {
        PartitionScope scope =
                PartitionScope.enter(tx, stamp, c.partition(), c.target().key());
        return delete(scope, c.target(), scope.versioning(c.versioning()), c.owner());
    }

    static Reply deleteAll(Transaction tx, Stamp stamp, DeleteObjects c) throws RefusedException {
        if (c.targets().size() > StateLimits.MAX_DELETES) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "more than " + StateLimits.MAX_DELETES + " deletes");
        }
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition());
        for (DeleteTarget target : c.targets()) {
            scope.checkKey(target.key());
        }
        Versioning versioning = scope.versioning(c.versioning());
        List<DeleteReply> replies = new ArrayList<>(c.targets().size());
        for (DeleteTarget target : c.targets()) {
            int before = tx.mark();
            try {
                replies.add(delete(scope, target, versioning, c.owner()));
            } catch (RefusedException e) {
                tx.rollback(before);
                replies.add(new DeleteReply(e.refusal(), null, false, false));
            }
        }
        return new DeletesReply(replies);
    }

    private static DeleteReply delete(PartitionScope scope, DeleteTarget target, Versioning versioning, AccountId owner)
            throws RefusedException {
        KeyVersions versions = new KeyVersions(
                scope,
                target.key(),
                target.isOfLifecycle() ? ObjectChange.Cause.BY_LIFECYCLE : ObjectChange.Cause.BY_CLIENT);
        requireStanding(versions, target);
        VersionSelector selector = target.version();
        if (selector != null && !(selector instanceof VersionSelector.Latest)) {
            if (scope.partition().settings().mfaDelete() && !target.mfa()) {
                throw new RefusedException(Refusal.MFA_REQUIRED);
            }
            return deleteVersion(versions, target, selector);
        }
        Conditions.check(target, versions.current());
        if (scope.partition().settings().quotas().isEmpty()) {
            return deleteCurrent(scope, versions, versioning, owner, target.bypassGovernance());
        }
        Usage before = scope.usage();
        DeleteReply reply = deleteCurrent(scope, versions, versioning, owner, target.bypassGovernance());
        // Only the marker of a key without a current object is growth.
        Quantity growth = scope.usage().growthSince(before, scope.tx());
        if (!growth.equals(Quantity.ZERO)) {
            AllowanceRules.spend(scope.tx(), scope.partition().settings().quotas(), growth);
        }
        return reply;
    }

    /** Removes the current object of an unversioned bucket, or hides it behind a delete marker. */
    static DeleteReply deleteCurrent(
            PartitionScope scope,
            KeyVersions versions,
            Versioning versioning,
            AccountId owner,
            boolean bypassGovernance)
            throws RefusedException {
        StoredVersion current = versions.current();
        // A partition may have to go by what a gateway believes; history is never deleted unasked.
        if (versioning == Versioning.UNVERSIONED && !versions.hasHistory()) {
            if (current != null) {
                versions.remove(current, bypassGovernance);
            }
            return NOTHING;
        }
        StoredVersion marker = versions.newMarker(versioning != Versioning.ENABLED, owner);
        versions.add(marker, ObjectChange.Kind.MARKER_ADDED);
        return new DeleteReply(null, marker.id(), marker.nullVersion(), true);
    }

    /** A decision that depended on whether a version is the newest is valid only while that is unchanged. */
    private static void requireStanding(KeyVersions versions, DeleteTarget target) throws RefusedException {
        if (!target.isOfLifecycle()) {
            return;
        }
        StoredVersion newest = versions.newest();
        VersionId id = newest == null ? null : newest.id();
        boolean holds = target.ifLatest() == null || target.ifLatest().equals(id);
        if (!holds || target.unlessLatest() != null && target.unlessLatest().equals(id)) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED);
        }
    }

    private static DeleteReply deleteVersion(KeyVersions versions, DeleteTarget target, VersionSelector selector)
            throws RefusedException {
        StoredVersion version = versions.find(selector);
        Conditions.check(target, version);
        if (version == null) {
            return NOTHING;
        }
        versions.removeDespiteMfaDelete(version, target.bypassGovernance());
        return new DeleteReply(null, version.id(), version.nullVersion(), version.deleteMarker());
    }
}
