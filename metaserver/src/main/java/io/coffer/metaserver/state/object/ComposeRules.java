package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectCommand.ComposeObject;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Composes an object by concatenating whole source objects, which are all read atomically. */
final class ComposeRules {
    private ComposeRules() {}

    static Reply compose(Transaction tx, Stamp stamp, ComposeObject c) throws RefusedException {
        PartitionScope scope = enter(tx, stamp, c);
        Sum sum = new Sum();
        for (ComposeSource source : c.sources()) {
            StoredVersion found = find(scope, source);
            AppendRules.refuseManifest(tx, found);
            sum.add(tx, source, found, ChainRules.parts(found), c.attributes().encryption());
            Revisits.noteMove(scope, source.key(), c.key());
        }
        return add(scope, c, sum, () -> ChainRules.compose(scope, sum.sources, sum.parts));
    }

    /** Checks everything but the sources. */
    static PartitionScope enter(Transaction tx, Stamp stamp, ComposeObject c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        if (c.sources().isEmpty() || c.sources().size() > StateLimits.MAX_SOURCES) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, c.sources().size() + " sources");
        }
        LockRules.requirePossible(scope, c.attributes().lock());
        Conditions.check(c.condition(), new KeyVersions(scope, c.key()).current());
        return scope;
    }

    /** Makes the version of the new key. */
    static Reply add(PartitionScope scope, ComposeObject c, Sum sum, ContentRules.Maker content)
            throws RefusedException {
        if (c.sources().stream().anyMatch(source -> !source.key().equals(c.key()))) {
            scope.noteRename();
        }
        KeyVersions versions = new KeyVersions(scope, c.key());
        StoredVersion version = versions.dated(new StoredVersion(
                versions.nextSequence(),
                scope.versioning(c.versioning()) != Versioning.ENABLED,
                false,
                c.owner(),
                AppendRules.etag(sum.etags, sum.parts),
                sum.size,
                0,
                sum.checksum,
                LockRules.ofNew(scope, sum.mayHavePlaintext() ? c.attributes().withEncryption(null) : c.attributes()),
                content.make()));
        versions.add(version, ObjectChange.Kind.OBJECT_COPIED);
        return new CompleteReply(
                version.id(),
                version.nullVersion(),
                version.etag(),
                version.size(),
                version.modifiedMillis(),
                version.checksum());
    }

    static StoredVersion find(PartitionScope scope, ComposeSource source) throws RefusedException {
        scope.checkKey(source.key());
        StoredVersion version = new KeyVersions(scope, source.key()).find(source.version());
        if (version == null || version.deleteMarker()) {
            boolean latest = source.version() instanceof VersionSelector.Latest;
            throw new RefusedException(latest ? Refusal.NO_SUCH_KEY : Refusal.NO_SUCH_VERSION, source.key());
        }
        return version;
    }

    /** Accumulates the sources read so far. */
    static final class Sum {
        final List<StoredVersion> sources = new ArrayList<>();
        final List<String> etags = new ArrayList<>();
        long size;
        int parts;

        @Nullable
        StoredChecksum checksum;

        void add(
                Reader reader,
                ComposeSource named,
                StoredVersion source,
                int sourceParts,
                @Nullable Encryption encryption)
                throws RefusedException {
            if (!named.etag().isEmpty() && !named.etag().equals(source.etag())) {
                throw new RefusedException(Refusal.SOURCE_CONDITION_FAILED, named.key());
            }
            if (!PlaintextRows.mayJoin(reader, source.attributes().encryption(), encryption)) {
                throw new RefusedException(
                        Refusal.INVALID_APPEND, "An object is encrypted in another way than what is to be composed.");
            }
            if (source.size() > StateLimits.MAX_OBJECT_BYTES - size) {
                throw new RefusedException(Refusal.ENTITY_TOO_LARGE);
            }
            parts += Math.max(1, sourceParts);
            if (parts > StateLimits.MAX_PARTS) {
                throw new RefusedException(Refusal.TOO_MANY_PARTS);
            }
            size += source.size();
            StoredChecksum more = source.checksum();
            if (sources.isEmpty()) {
                checksum = more != null && AppendRules.isJoinable(more) ? more : null;
            } else {
                checksum = AppendRules.joined(checksum, more == null ? List.of() : List.of(more), source.size());
            }
            sources.add(source);
            etags.add(source.etag());
        }

        boolean mayHavePlaintext() {
            return sources.stream().anyMatch(source -> source.attributes().encryption() == null);
        }
    }
}
