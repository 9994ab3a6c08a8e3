package io.coffer.metaserver.state.object;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.ClientToken;
import io.coffer.common.metadata.object.ObjectCommand.RenameObject;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.ReleaseTask;
import io.coffer.metaserver.store.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Renames an object: https://docs.aws.amazon.com/AmazonS3/latest/API/API_RenameObject.html. A rename is an atomic copy, which shares
 * all bytes, and delete. Locked and older versions stay under the old key.
 */
final class RenameRules {
    private RenameRules() {}

    static Reply rename(Transaction tx, Stamp stamp, RenameObject c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        scope.checkKey(c.source());
        if (c.source().equals(c.key())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a rename to the same key");
        }
        StoredToken done = done(tx, c.token());
        if (done != null) {
            return done.reply();
        }
        StoredVersion source = require(scope, c, new KeyVersions(scope, c.source()).current());
        SourceClaims.requireUnreserved(scope, c.source());
        PutReply reply = add(scope, c, source, () -> ContentRules.share(scope, source.sharedContent()));
        Revisits.noteMove(scope, c.source(), c.key());
        KeyVersions sources = new KeyVersions(scope, c.source());
        sources.handOnByRename(source);
        deleteSource(scope, sources, c);
        sources.nameHeir(c.key(), reply.version());
        remember(scope, c.token(), reply, null);
        return reply;
    }

    /** The earlier rename with this token; null if there was none. TOKEN_REUSED. */
    static @Nullable StoredToken done(Transaction tx, @Nullable ClientToken token) throws RefusedException {
        StoredToken done = token == null ? null : tx.get(ObjectRows.CLIENT_TOKENS, row(token));
        if (token != null && done != null && !done.fingerprint().equals(token.fingerprint())) {
            throw new RefusedException(Refusal.TOKEN_REUSED);
        }
        return done;
    }

    static void remember(
            PartitionScope scope, @Nullable ClientToken token, PutReply reply, @Nullable VersionId source) {
        if (token != null) {
            scope.tx().put(ObjectRows.CLIENT_TOKENS, row(token), new StoredToken(token.fingerprint(), reply, source));
            ReclaimQueue.add(
                    scope.tx(),
                    new ReleaseTask.ClientTokenRow(token.high(), token.low()),
                    scope.stamp().nowMillis() + StateLimits.TOKEN_WINDOW.toMillis());
        }
    }

    /** Whether the second step of a rename between partitions has succeeded with this token and these parameters. */
    static boolean hasFinished(Transaction tx, @Nullable ClientToken token, VersionId source) {
        if (token == null) {
            return false;
        }
        StoredToken done = tx.get(ObjectRows.CLIENT_TOKENS, row(ofSecondStep(token, source)));
        return done != null && done.fingerprint().equals(token.fingerprint());
    }

    static void rememberFinish(PartitionScope scope, @Nullable ClientToken token, VersionId source) {
        if (token != null) {
            remember(scope, ofSecondStep(token, source), new PutReply(source, false, 0), null);
        }
    }

    /** The second step has its own row, which no request with this token can take for its answer. */
    private static ClientToken ofSecondStep(ClientToken token, VersionId source) {
        return new ClientToken(token.high(), token.low() ^ source.sequence(), token.fingerprint());
    }

    private static byte[] row(ClientToken token) {
        return ObjectRows.clientToken(token.high(), token.low());
    }

    /** Returns the source if it exists and both conditions hold. */
    static StoredVersion require(PartitionScope scope, RenameObject c, @Nullable StoredVersion source)
            throws RefusedException {
        if (source == null) {
            throw new RefusedException(Refusal.NO_SUCH_KEY);
        }
        if (c.sourceVersion() != null && !c.sourceVersion().equals(source.id())) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
        if (!Conditions.hold(c.sourceCondition(), source)) {
            throw new RefusedException(Refusal.SOURCE_CONDITION_FAILED);
        }
        if (!Conditions.hold(c.condition(), new KeyVersions(scope, c.key()).current())) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED);
        }
        return source;
    }

    /** Makes the version of the new key. */
    static PutReply add(PartitionScope scope, RenameObject c, StoredVersion source, ContentRules.Maker content)
            throws RefusedException {
        scope.noteRename();
        KeyVersions targets = new KeyVersions(scope, c.key());
        StoredVersion version = targets.dated(new StoredVersion(
                targets.nextSequence(),
                scope.versioning(c.versioning()) != Versioning.ENABLED,
                false,
                source.owner(),
                source.etag(),
                source.size(),
                source.parts(),
                source.checksum(),
                LockRules.ofNew(scope, source.attributes().withLock(VersionLock.NONE)),
                content.make()));
        targets.add(version, ObjectChange.Kind.OBJECT_COPIED);
        return new PutReply(version.id(), version.nullVersion(), version.modifiedMillis());
    }

    static void deleteSource(PartitionScope scope, KeyVersions sources, RenameObject c) throws RefusedException {
        scope.noteRename();
        DeleteRules.deleteCurrent(scope, sources, scope.versioning(c.versioning()), c.owner(), false);
    }
}
