package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand.ChangeVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.change.BucketLog;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Transaction;
import java.time.Duration;

/** Changes the metadata of an existing version. */
final class VersionRules {
    /** The age up to which the time of a file counts as a part of its upload. */
    private static final Duration UPLOAD_GRACE = Duration.ofMinutes(1);

    private VersionRules() {}

    static Reply change(Transaction tx, Stamp stamp, ChangeVersion c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        KeyVersions versions = new KeyVersions(scope, c.key());
        StoredVersion version = versions.find(c.version());
        if (version == null || version.deleteMarker() || c.ifCurrent() && !isCurrent(version, versions)) {
            boolean latest = c.version() instanceof VersionSelector.Latest;
            throw new RefusedException(latest ? Refusal.NO_SUCH_KEY : Refusal.NO_SUCH_VERSION);
        }
        if (c.change() instanceof VersionChange.FileTime && !takesFileTime(scope, version)) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED);
        }
        if (c.expected() != null && !c.expected().holdFor(c.change(), version.attributes())) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED);
        }
        StoredVersion changed = version.withAttributes(after(scope, version.attributes(), c.change()));
        if (c.keepsHolds()) {
            LockRules.requireHoldsKept(
                    version.attributes().lock(), changed.attributes().lock());
        }
        versions.replace(
                scope.partition().logged()
                        ? changed.withProvenance(stamped(version.provenance(), c.change(), stamp.tick()))
                        : changed,
                kindOf(c.change()));
        return new PutReply(version.id(), version.nullVersion(), version.modifiedMillis());
    }

    private static boolean isCurrent(StoredVersion version, KeyVersions versions) {
        StoredVersion current = versions.current();
        return current != null && current.sequence() == version.sequence();
    }

    /** A lock protects the user metadata too, and no other store learns of a change to them. */
    private static boolean takesFileTime(PartitionScope scope, StoredVersion version) {
        Provenance provenance = version.provenance();
        return scope.stamp().dateMillis() - version.modifiedMillis() <= UPLOAD_GRACE.toMillis()
                && version.attributes().lock().equals(VersionLock.NONE)
                && provenance.source() == Provenance.Source.CLIENT
                && provenance.receipts().isEmpty()
                && BucketLog.countConsumers(scope.tx(), scope.bucket(), ReplicationDestination.CONSUMER_PREFIX) == 0
                && !BucketLog.hasConsumer(scope.tx(), scope.bucket(), SourceEntry.CONSUMER);
    }

    /** A change is later than every change that the version has seen, whatever the clocks of other sites say. */
    private static Provenance stamped(Provenance provenance, VersionChange change, long tick) {
        Provenance.Stamps was = provenance.stamps();
        return provenance
                .revised()
                .with(
                        switch (change) {
                            case VersionChange.Tags _ ->
                                new Provenance.Stamps(Math.max(tick, was.tags() + 1), was.hold(), was.acl());
                            case VersionChange.LegalHold _ ->
                                new Provenance.Stamps(was.tags(), Math.max(tick, was.hold() + 1), was.acl());
                            case VersionChange.Grants _ ->
                                new Provenance.Stamps(was.tags(), was.hold(), Math.max(tick, was.acl() + 1));
                            case VersionChange.Retention _, VersionChange.FileTime _ -> was;
                        });
    }

    private static ObjectChange.Kind kindOf(VersionChange change) {
        return switch (change) {
            case VersionChange.Tags(var tags) ->
                tags.isEmpty() ? ObjectChange.Kind.TAGS_DELETED : ObjectChange.Kind.TAGS_SET;
            case VersionChange.Grants _ -> ObjectChange.Kind.ACL_SET;
            case VersionChange.FileTime _ -> ObjectChange.Kind.TIME_SET;
            case VersionChange.Retention _, VersionChange.LegalHold _ -> ObjectChange.Kind.LOCK_SET;
        };
    }

    private static ObjectAttributes after(PartitionScope scope, ObjectAttributes now, VersionChange change)
            throws RefusedException {
        return switch (change) {
            case VersionChange.Tags(var tags) -> now.withTags(tags);
            case VersionChange.Grants(var acl) -> now.withAcl(acl);
            case VersionChange.FileTime(long seconds) -> now.withFileTime(seconds);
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
