package io.coffer.metaserver.state.object;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCommand.PutObject;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.Restoration;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.store.Transaction;
import org.jspecify.annotations.Nullable;

/** Applies the object commands. It writes and copies objects itself, and delegates the other commands to their rules. */
public final class ObjectRules {
    private final ContentRules contents;
    private final AppendRules appends;

    public ObjectRules(ContentRules contents) {
        this.contents = contents;
        appends = new AppendRules(contents);
    }

    public Reply apply(Transaction tx, Stamp stamp, ObjectCommand<?> command) throws RefusedException {
        return switch (command) {
            case ObjectCommand.PutObject c -> put(tx, stamp, c);
            case ObjectCommand.DeleteObject c -> DeleteRules.delete(tx, stamp, c);
            case ObjectCommand.DeleteObjects c -> DeleteRules.deleteAll(tx, stamp, c);
            case ObjectCommand.ChangeVersion c -> VersionRules.change(tx, stamp, c);
            case ObjectCommand.AppendObject c -> appends.append(tx, stamp, c);
            case ObjectCommand.ComposeObject c -> ComposeRules.compose(tx, stamp, c);
            case ObjectCommand.RenameObject c -> RenameRules.rename(tx, stamp, c);
            case ObjectCommand.PurgePartition c -> PartitionPurge.purge(tx, stamp, c);
        };
    }

    public Reply put(Transaction tx, Stamp stamp, PutObject c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        KeyVersions versions = admit(scope, c);
        // The source may be the replaced version, so its content is referenced before that version releases it.
        Content content = contents.take(scope, c.payload(), c.size(), true);
        Revisits.noteWrite(scope, c.partition(), c.key(), c.payload());
        int parts = content instanceof Content.Assembly && c.payload() instanceof Payload.Shared shared
                ? ContentRules.source(scope, shared).parts()
                : 0;
        if (c.payload() instanceof Payload.Shared shared && takesOverBytes(scope, c, shared)) {
            versions.handOn(shared.version().sequence());
        }
        return add(scope, c, versions, content, parts);
    }

    /** A copy into another class gets bytes of its own later, and the id of a past version may be that of a replica by now. */
    private static boolean takesOverBytes(PartitionScope scope, PutObject c, Payload.Shared shared)
            throws RefusedException {
        if (!scope.partition().settings().window().isOn()
                || shared.partition().isPast()
                || !shared.partition().bucket().equals(scope.bucket())
                || !shared.key().equals(c.key())) {
            return false;
        }
        StoredVersion source = ContentRules.source(scope, shared);
        return source.size() == c.size() && ClassMark.of(source.attributes()).equals(ClassMark.of(c.attributes()));
    }

    /** Makes the checks that do not concern the bytes, and returns the versions of the key. */
    static KeyVersions admit(PartitionScope scope, PutObject c) throws RefusedException {
        checkChecksum(c.checksum());
        LockRules.requirePossible(scope, c.attributes().lock());
        KeyVersions versions = new KeyVersions(scope, c.key());
        if (!c.versionId().isEmpty()
                && (!VersionId.isForeign(c.versionId())
                        || versions.find(new VersionSelector.Foreign(c.versionId())) != null)) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a new version id: " + c.versionId());
        }
        Conditions.check(c.condition(), versions.current());
        Conditions.checkKept(c.condition(), c.attributes(), versions.current());
        return versions;
    }

    static Reply add(PartitionScope scope, PutObject c, KeyVersions versions, Content content, int parts)
            throws RefusedException {
        // The client has been told of a version with an id, even if versioning was suspended meanwhile.
        boolean announced = !c.versionId().isEmpty();
        StoredVersion version = versions.dated(new StoredVersion(
                versions.nextSequence(),
                !announced && scope.versioning(c.versioning()) != Versioning.ENABLED,
                false,
                c.owner(),
                c.etag(),
                c.size(),
                parts,
                c.checksum(),
                LockRules.ofNew(scope, c.attributes()),
                content));
        if (c.dateMillis() != 0) {
            version = version.withProvenance(
                    Provenance.NONE.restored(new Restoration(version.sequence(), c.dateMillis(), false, false)));
        }
        if (announced) {
            version = version.withProvenance(version.provenance().withForeignId(c.versionId()));
            versions.insert(version);
        } else {
            versions.add(version, ObjectChange.Kind.OBJECT_PUT);
        }
        versions.nameHeir(c.key(), version.id());
        return new PutReply(version.id(), version.nullVersion(), version.modifiedMillis());
    }

    /** A checksum is stored as its bytes. */
    public static void checkChecksum(@Nullable StoredChecksum checksum) throws RefusedException {
        if (checksum != null && checksum.algorithm().decode(checksum.value()).isEmpty()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a " + checksum.algorithm());
        }
    }
}
