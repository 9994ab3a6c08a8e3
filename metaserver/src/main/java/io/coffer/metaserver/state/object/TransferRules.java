package io.coffer.metaserver.state.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.RenamedReply;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.store.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Applies renames, compositions and large copies whose sources are in other partitions. The checks and the new version are those of {@link RenameRules},
 * {@link ComposeRules} and {@link ObjectRules}.
 */
public final class TransferRules {
    private final ContentRules contents;
    private final ReplicaRules.Assembler assembler;

    public TransferRules(ContentRules contents, ReplicaRules.Assembler assembler) {
        this.contents = contents;
        this.assembler = assembler;
    }

    public Reply apply(Transaction tx, Stamp stamp, TransferCommand<?> command) throws RefusedException {
        return switch (command) {
            case TransferCommand.ReceiveRename c -> receive(tx, stamp, c);
            case TransferCommand.FinishRename(ObjectCommand.RenameObject c) -> finish(tx, stamp, c);
            case TransferCommand.ClaimSource(ObjectCommand.RenameObject c) -> SourceClaims.claim(tx, stamp, c);
            case TransferCommand.ReserveSource(ObjectCommand.RenameObject c) -> SourceClaims.reserve(tx, stamp, c);
            case TransferCommand.ReleaseSource(ObjectCommand.RenameObject c) ->
                SourceClaims.release(PartitionScope.enter(tx, stamp, c.partition(), c.source()), c);
            case TransferCommand.ReceiveCompose c -> receive(tx, stamp, c);
            case TransferCommand.ReceiveCopy c -> receive(tx, stamp, c);
        };
    }

    private Reply receive(Transaction tx, Stamp stamp, TransferCommand.ReceiveRename received) throws RefusedException {
        ObjectCommand.RenameObject c = received.rename();
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        StoredToken done = RenameRules.done(tx, c.token());
        if (done != null) {
            if (received.payload() != null) {
                // Only a refusal lets the gateway free the bytes. It then asks again.
                throw new RefusedException(Refusal.SOURCE_CHANGED);
            }
            return new RenamedReply(done.reply(), done.source());
        }
        ObjectVersion given = received.source();
        if (given == null) {
            throw new RefusedException(Refusal.NO_SUCH_KEY);
        }
        StoredVersion source = RenameRules.require(scope, c, described(given));
        Content content = take(scope, c.partition(), source.toObjectVersion(c.key(), true), received.payload());
        PutReply reply = RenameRules.add(
                scope,
                c,
                source,
                () -> given.pieces() > 0 ? ChainRules.of(scope, content, source.size(), given.pieces()) : content);
        VersionId moved = new VersionId(source.sequence());
        RenameRules.remember(scope, c.token(), reply, moved);
        return new RenamedReply(reply, moved);
    }

    private static Reply finish(Transaction tx, Stamp stamp, ObjectCommand.RenameObject c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.source());
        VersionId moved = c.sourceVersion();
        StoredVersion current = new KeyVersions(scope, c.source()).current();
        boolean isCurrent = current != null && moved != null && current.sequence() == moved.sequence();
        if (moved != null && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4)) {
            if (RenameRules.hasFinished(tx, c.token(), moved)) {
                return Reply.DONE;
            }
            SourceClaims.requireWinner(scope, c, isCurrent);
            RenameRules.rememberFinish(scope, c.token(), moved);
        }

        SourceClaims.release(scope, c);
        if (isCurrent) {
            RenameRules.deleteSource(scope, new KeyVersions(scope, c.source()), c);
        }
        return Reply.DONE;
    }

    private Reply receive(Transaction tx, Stamp stamp, TransferCommand.ReceiveCompose received)
            throws RefusedException {
        ObjectCommand.ComposeObject c = received.compose();
        PartitionScope scope = ComposeRules.enter(tx, stamp, c);
        if (received.sources().size() != c.sources().size()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "each source needs one version");
        }
        ComposeRules.Sum sum = new ComposeRules.Sum();
        for (int i = 0; i < c.sources().size(); i++) {
            ComposeSource named = c.sources().get(i);
            ObjectVersion given = received.sources().get(i);
            if (scope.partition().contains(named.key())
                    && ComposeRules.find(scope, named).sequence()
                            != given.version().sequence()) {
                throw new RefusedException(Refusal.SOURCE_CHANGED);
            }
            sum.add(
                    tx,
                    named,
                    described(given),
                    Math.max(given.pieces(), given.parts()),
                    c.attributes().encryption());
        }
        ObjectVersion whole = new StoredVersion(
                        stamp.tick(), false, false, c.owner(), "", sum.size, 0, null, c.attributes(), Content.EMPTY)
                .toObjectVersion(c.key(), true);
        Content content = take(scope, c.partition(), whole, received.payload());
        return ComposeRules.add(scope, c, sum, () -> ChainRules.of(scope, content, sum.size, sum.parts));
    }

    private Reply receive(Transaction tx, Stamp stamp, TransferCommand.ReceiveCopy received) throws RefusedException {
        ObjectCommand.PutObject c = received.put();
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        KeyVersions versions = ObjectRules.admit(scope, c);
        ObjectVersion source = received.source();
        if (source.size() != c.size()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the source has " + source.size() + " bytes");
        }

        Content content = take(scope, c.partition(), described(source).toObjectVersion(c.key(), true), c.payload());
        return ObjectRules.add(
                scope,
                c,
                versions,
                source.pieces() > 0 ? ChainRules.of(scope, content, c.size(), source.pieces()) : content,
                source.parts());
    }

    /** A source without its content. SOURCE_CHANGED while its bytes are in an adopted store. */
    private static StoredVersion described(ObjectVersion given) throws RefusedException {
        if (given.provenance().absent()) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
        ObjectRules.checkChecksum(given.checksum());
        return new StoredVersion(
                given.version().sequence(),
                given.nullVersion(),
                false,
                given.owner(),
                given.etag(),
                given.size(),
                given.parts(),
                given.checksum(),
                given.attributes(),
                Content.EMPTY,
                given.provenance(),
                HistoryMark.NONE);
    }

    private Content take(PartitionScope scope, PartitionRef writer, ObjectVersion version, @Nullable Payload payload)
            throws RefusedException {
        if (payload == null) {
            throw new RefusedException(Refusal.NO_SUCH_PART);
        }
        if (payload instanceof Payload.Assembled parts) {
            return assembler.assemble(scope, version, parts);
        }
        if (version.parts() != 0) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "A multipart object must arrive in its parts.");
        }
        Revisits.noteWrite(scope, writer, version.key(), payload);
        return contents.take(scope, payload, version.size(), false);
    }
}
