package io.coffer.metaserver.state.object;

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
        ClientToken token = c.token();
        StoredToken done = token == null ? null : tx.get(ObjectRows.CLIENT_TOKENS, row(token));
        if (token != null && done != null) {
            if (!done.fingerprint().equals(token.fingerprint())) {
                throw new RefusedException(Refusal.TOKEN_REUSED);
            }
            return done.reply();
        }
        PutReply reply = move(scope, c);
        if (token != null) {
            tx.put(ObjectRows.CLIENT_TOKENS, row(token), new StoredToken(token.fingerprint(), reply));
            ReclaimQueue.add(
                    tx,
                    new ReleaseTask.ClientTokenRow(token.high(), token.low()),
                    stamp.nowMillis() + StateLimits.TOKEN_WINDOW.toMillis());
        }
        return reply;
    }

    private static byte[] row(ClientToken token) {
        return ObjectRows.clientToken(token.high(), token.low());
    }

    private static PutReply move(PartitionScope scope, RenameObject c) throws RefusedException {
        KeyVersions targets = new KeyVersions(scope, c.key());
        StoredVersion source = new KeyVersions(scope, c.source()).current();
        if (source == null) {
            throw new RefusedException(Refusal.NO_SUCH_KEY);
        }
        if (c.sourceVersion() != null && !c.sourceVersion().equals(source.id())) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
        if (!Conditions.hold(c.sourceCondition(), source)) {
            throw new RefusedException(Refusal.SOURCE_CONDITION_FAILED);
        }
        if (!Conditions.hold(c.condition(), targets.current())) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED);
        }
        Versioning versioning = scope.versioning(c.versioning());
        StoredVersion version = new StoredVersion(
                targets.nextSequence(),
                versioning != Versioning.ENABLED,
                false,
                source.owner(),
                source.etag(),
                source.size(),
                source.parts(),
                source.checksum(),
                LockRules.ofNew(scope, source.attributes().withLock(VersionLock.NONE)),
                ContentRules.share(scope, source.sharedContent()));
        targets.add(version, ObjectChange.Kind.OBJECT_COPIED);
        Revisits.noteMove(scope, c.source(), c.key());
        DeleteRules.deleteCurrent(scope, new KeyVersions(scope, c.source()), versioning, c.owner(), false);
        return new PutReply(version.id(), version.nullVersion(), version.modifiedMillis());
    }
}
