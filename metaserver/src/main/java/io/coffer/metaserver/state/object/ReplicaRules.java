package io.coffer.metaserver.state.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.identity.CountReply;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.Restoration;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.FindSeen;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.change.BucketLog;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies the commands of replication and adoption. No replica deletes or replaces a version that a client of this cluster has written. */
public final class ReplicaRules {
    /** The clock of another site may be ahead by so much. New versions of a key are dated after its replicas. */
    private static final Duration MAX_AHEAD = Duration.ofDays(1);

    /** The ids and stamps of a site stay ahead after its clock is corrected. They only order, so this bound merely prevents an overflow. */
    private static final Duration MAX_IDS_AHEAD = Duration.ofDays(100 * 365);

    private static final long MICROS_PER_MILLI = 1000;
    private static final int MAX_BATCH = 1000;

    /** By bucket and entry of an adopted store: the sequence of its version, or a constant of {@link FindSeen.Seen}. */
    private static final Table<Long> SEEN = new Table<>(Family.RECLAIM, ScalarRows.NUMBER);

    private static final byte SEEN_PART = 0x20;

    private final ContentRules contents;
    private final Assembler assembler;

    /** Ends an upload, and returns its parts as content. */
    @FunctionalInterface
    public interface Assembler {
        Content assemble(PartitionScope scope, ObjectVersion replica, Payload.Assembled parts) throws RefusedException;
    }

    public ReplicaRules(ContentRules contents, Assembler assembler) {
        this.contents = contents;
        this.assembler = assembler;
    }

    public Reply apply(Transaction tx, Stamp stamp, ReplicaCommand<?> command) throws RefusedException {
        switch (command) {
            case ReplicaCommand.PutReplica c ->
                put(
                        PartitionScope.enter(
                                        tx, stamp, c.partition(), c.version().key())
                                .logging(),
                        c);
            case ReplicaCommand.NoteReceipts c -> note(PartitionScope.enter(tx, stamp, c.partition()), c);
            case ReplicaCommand.DropAbsent c -> drop(PartitionScope.enter(tx, stamp, c.partition(), c.key()), c);
            case ReplicaCommand.ForgetSeen(BucketId bucket) -> {
                return new CountReply(forgetSeen(tx, bucket));
            }
        }
        return Reply.DONE;
    }

    private void put(PartitionScope scope, ReplicaCommand.PutReplica c) throws RefusedException {
        ObjectVersion given = c.version();
        check(scope, given);
        KeyVersions versions = new KeyVersions(scope, given.key());
        if (c.adopts()) {
            if (!BucketLog.hasConsumer(scope.tx(), scope.bucket(), SourceEntry.CONSUMER)) {
                throw new RefusedException(Refusal.NO_SUCH_ENTITY, "adoption");
            }
            byte[] row = seen(scope.bucket(), SourceEntry.of(given));
            Long seen = scope.tx().get(SEEN, row);
            if (seen == null || (c.overrules() && seen == FindSeen.Seen.SKIPPED)) {
                long outcome = adopt(scope, versions, c);
                if (outcome != FindSeen.Seen.UNSEEN) {
                    scope.tx().put(SEEN, row, outcome);
                }
            }
            return;
        }
        StoredVersion own = find(versions, given);
        if (own == null) {
            if (given.provenance().source() == Provenance.Source.ADOPTION) {
                throw new RefusedException(Refusal.PRECONDITION_FAILED);
            }
            if (scope.partition().settings().versioning() != Versioning.ENABLED) {
                throw new RefusedException(Refusal.INVALID_BUCKET_STATE);
            }
            insert(scope, versions, c);
        } else if (own.deleteMarker() != given.deleteMarker()
                || (c.payload() != null || given.provenance().source() == Provenance.Source.COFFER)
                        && (own.size() != given.size() || !own.etag().equals(given.etag()))) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "The destination has another version with this id.");
        } else if (c.payload() == null) {
            ReplicaMerge.merge(scope, versions, own, given, c.keepsHolds());
        } else if (own.provenance().absent() && given.provenance().source() == Provenance.Source.ADOPTION) {
            StoredVersion filled = new StoredVersion(
                    own.sequence(),
                    own.nullVersion(),
                    false,
                    own.owner(),
                    own.etag(),
                    own.size(),
                    given.parts(),
                    given.checksum(),
                    own.attributes().withEncryption(given.attributes().encryption()),
                    content(scope, c),
                    own.provenance().withAbsent(false),
                    own.mark());
            versions.store(filled);
            versions.notePlaintext(filled);
            Revisits.noteVersion(scope, given.key(), own.attributes());
        } else {
            throw new RefusedException(Refusal.PRECONDITION_FAILED);
        }
    }

    private static void check(PartitionScope scope, ObjectVersion given) throws RefusedException {
        Provenance.Stamps stamps = given.provenance().stamps();
        long latest =
                Math.max(Math.max(given.version().sequence(), stamps.tags()), Math.max(stamps.hold(), stamps.acl()));
        EventHold eventHold = given.attributes().lock().eventHold();
        latest = Math.max(latest, eventHold == null ? 0 : eventHold.stamp());
        Restoration restoration = given.provenance().restoration();
        latest = Math.max(latest, restoration == null ? 0 : restoration.micros());
        long date = restoration == null ? 0 : restoration.dateMillis();
        if (date < 0 || (restoration != null && given.deleteMarker())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "The restored date of the version is invalid.");
        }
        Duration idsAhead =
                ClusterVersionRules.hasReached(scope.tx(), KnownVersions.RELEASE_0_6) ? MAX_IDS_AHEAD : MAX_AHEAD;
        long now = scope.stamp().nowMillis();
        if (given.modifiedMillis() > now + MAX_AHEAD.toMillis()
                || latest / MICROS_PER_MILLI > now + idsAhead.toMillis()) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "The version is dated more than a day ahead of this cluster's clock.");
        }
        if (given.attributes().lock().forbidsDeletion(scope.stamp().dateMillis(), false)
                && !scope.partition().settings().lock().enabled()) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "The version is locked, but the destination bucket has no Object Lock.");
        }
        ObjectRules.checkChecksum(given.checksum());
    }

    private static @Nullable StoredVersion find(KeyVersions versions, ObjectVersion given) {
        if (!given.version().foreign().isEmpty()) {
            return versions.find(new VersionSelector.Foreign(given.version().foreign()));
        }
        return versions.find(new VersionSelector.Exact(given.version()));
    }

    /** Returns the value of the entry's row. */
    private long adopt(PartitionScope scope, KeyVersions versions, ReplicaCommand.PutReplica c)
            throws RefusedException {
        ObjectVersion given = c.version();
        StoredVersion own = find(versions, given);
        if (own != null
                && own.provenance().foreignId().equals(given.provenance().foreignId())) {
            return own.sequence();
        }
        StoredVersion newest = versions.newest();
        // Such a marker is the copy of one that was written back, and must not hide what clients have written since.
        if (newest != null
                && newest.provenance().source() != Provenance.Source.ADOPTION
                && given.deleteMarker()
                && given.version().sequence() > newest.sequence()) {
            return FindSeen.Seen.SKIPPED;
        }
        StoredVersion replaced = given.nullVersion() ? versions.find(VersionSelector.NULL) : null;
        if (replaced != null) {
            boolean tellsCause = ClusterVersionRules.hasReached(scope.tx(), KnownVersions.RELEASE_0_4);
            if (replaced.provenance().source() != Provenance.Source.ADOPTION) {
                return tellsCause ? FindSeen.Seen.REPLACED : FindSeen.Seen.SKIPPED;
            }
            if (c.overrules()) {
                // No client has deleted that one, so it must not count as seen if the old store still has it.
                forget(scope, given.key(), replaced);
            } else if (replaced.sequence() > given.version().sequence()) {
                // The listing is stale, or the old store dates an upload by its start. The proof decides.
                return tellsCause ? FindSeen.Seen.UNSEEN : FindSeen.Seen.SKIPPED;
            }
            dropping(scope, given.key()).remove(replaced, false);
        } else if (!given.nullVersion() && scope.partition().settings().versioning() == Versioning.UNVERSIONED) {
            throw new RefusedException(Refusal.INVALID_BUCKET_STATE);
        }
        return insert(scope, versions, c);
    }

    /** Returns the sequence, which is a later one if a version with another id has the same date. */
    private long insert(PartitionScope scope, KeyVersions versions, ReplicaCommand.PutReplica c)
            throws RefusedException {
        ObjectVersion given = c.version();
        long sequence = given.version().sequence();
        while (versions.find(new VersionSelector.Exact(new VersionId(sequence))) != null) {
            sequence++;
        }
        boolean nullVersion = given.nullVersion() && versions.find(VersionSelector.NULL) == null;
        Provenance provenance = given.provenance().arrivedAt(scope.stamp().nowMillis());
        StoredVersion version;
        if (given.deleteMarker()) {
            version = StoredVersion.deleteMarker(sequence, nullVersion, given.owner());
        } else {
            ObjectAttributes attributes = given.attributes();
            if (!scope.partition().settings().lock().enabled()) {
                attributes = attributes.withLock(VersionLock.NONE);
            } else if (provenance.source() != Provenance.Source.ADOPTION
                    && attributes.lock().mode() == null) {
                attributes = LockRules.ofNew(scope, attributes);
            }
            version = new StoredVersion(
                    sequence,
                    nullVersion,
                    false,
                    given.owner(),
                    given.etag(),
                    given.size(),
                    given.parts(),
                    given.checksum(),
                    attributes,
                    provenance.absent() ? Content.EMPTY : content(scope, c));
        }
        versions.insert(version.withProvenance(provenance));
        return sequence;
    }

    private Content content(PartitionScope scope, ReplicaCommand.PutReplica c) throws RefusedException {
        Payload payload = c.payload();
        if (payload == null) {
            throw new RefusedException(Refusal.NO_SUCH_VERSION);
        }
        if (payload instanceof Payload.Assembled parts) {
            return assembler.assemble(scope, c.version(), parts);
        }
        if (c.version().parts() != 0) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "A multipart object must arrive in its parts.");
        }
        Revisits.noteWrite(scope, c.partition(), c.version().key(), payload);
        return contents.take(scope, payload, c.version().size(), false);
    }

    private static void note(PartitionScope scope, ReplicaCommand.NoteReceipts c) throws RefusedException {
        requireBatch(c.receipts().size() + c.skipped().size());
        boolean keepsArrivals = ClusterVersionRules.hasReached(scope.tx(), KnownVersions.RELEASE_0_4);
        for (ReplicaCommand.VersionReceipt noted : c.receipts()) {
            scope.checkKey(noted.key());
            KeyVersions versions = new KeyVersions(scope, noted.key());
            StoredVersion version = versions.find(new VersionSelector.Exact(noted.version()));
            if (version != null) {
                Provenance provenance = version.provenance();
                Provenance.Receipt receipt = noted.receipt();
                if (keepsArrivals) {
                    receipt = receipt.after(provenance.receipt(receipt.destination()));
                }
                versions.store(version.withProvenance(provenance.with(receipt)));
            }
        }
        boolean adopts =
                !c.skipped().isEmpty() && BucketLog.hasConsumer(scope.tx(), scope.bucket(), SourceEntry.CONSUMER);
        for (SourceEntry entry : c.skipped()) {
            if (adopts && scope.tx().get(SEEN, seen(scope.bucket(), entry)) == null) {
                scope.tx().put(SEEN, seen(scope.bucket(), entry), FindSeen.Seen.SKIPPED);
            }
        }
    }

    private static void drop(PartitionScope scope, ReplicaCommand.DropAbsent c) throws RefusedException {
        KeyVersions versions = dropping(scope, c.key());
        StoredVersion version = versions.find(new VersionSelector.Exact(c.version()));
        if (version != null && version.provenance().absent()) {
            versions.removeDespiteMfaDelete(
                    version.withAttributes(version.attributes().withLock(VersionLock.NONE)), false);
            forget(scope, c.key(), version);
        }
    }

    static void forget(PartitionScope scope, String key, StoredVersion adopted) {
        scope.tx()
                .delete(
                        SEEN,
                        seen(
                                scope.bucket(),
                                new SourceEntry(key, adopted.provenance().foreignId())));
    }

    /** These removals follow the old store, so they must not be written back to it as those of a client are. */
    private static KeyVersions dropping(PartitionScope scope, String key) {
        return new KeyVersions(scope, key, ObjectChange.Cause.BY_PURGE);
    }

    /** Deletes a batch of the entries that a bucket has seen of an adopted store, and returns their number. */
    public static int forgetSeen(Transaction tx, BucketId bucket) {
        List<byte[]> found = new ArrayList<>();
        try (Rows<Long> rows = tx.scanPrefix(SEEN, seen(bucket, new byte[0]))) {
            for (; rows.valid() && found.size() < MAX_BATCH; rows.next()) {
                found.add(rows.key());
            }
        }
        found.forEach(row -> tx.delete(SEEN, row));
        return found.size();
    }

    public static Reply answer(Reader reader, FindSeen q) throws RefusedException {
        requireBatch(q.entries().size());
        return new FindSeen.Seen(q.entries().stream()
                .map(entry ->
                        Objects.requireNonNullElse(reader.get(SEEN, seen(q.bucket(), entry)), FindSeen.Seen.UNSEEN))
                .toList());
    }

    private static void requireBatch(int size) throws RefusedException {
        if (size > MAX_BATCH) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a batch of " + size);
        }
    }

    private static byte[] seen(BucketId bucket, SourceEntry entry) {
        return seen(bucket, ObjectRows.foreignId(Keys.utf8(entry.key()), entry.name()));
    }

    private static byte[] seen(BucketId bucket, byte[] rest) {
        return ByteBuffer.allocate(1 + Long.BYTES + rest.length)
                .put(SEEN_PART)
                .putLong(bucket.value())
                .put(rest)
                .array();
    }
}
