package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.ObjectCommand.PurgePartition;
import io.coffer.common.metadata.object.PurgedReply;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.PartitionRules;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Closes a partition and empties it in steps. Each version is removed as by an ordinary delete, so locked versions remain. */
final class PartitionPurge {
    /** Where a purge is: among the noncurrent versions, which go first, or among the current ones. */
    private static final byte OTHERS = 1;

    private static final byte CURRENT = 2;

    private PartitionPurge() {}

    static Reply purge(Transaction tx, Stamp stamp, PurgePartition c) throws RefusedException {
        PartitionRef ref = new PartitionRef(c.bucket(), c.partition(), 0);
        StoredPartition stored = Partitions.find(tx, ref);
        if (c.purge() != 0 && c.purge() <= stored.endedPurge()) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, "this purge has ended");
        }
        if (!stored.closed()) {
            PartitionRules.close(tx, stamp, stored);
            stored = Partitions.find(tx, ref);
        }
        Round round = new Round(
                PartitionScope.ofClosed(tx, stamp, stored), Math.min(c.maxVersions(), StateLimits.MAX_PURGED));
        ByteBuffer last = round.run(c.after());
        return new PurgedReply(round.versions, round.bytes, round.kept, last);
    }

    /** The work budget of one command. */
    private static final class Round {
        private final PartitionScope scope;
        private int left;
        long versions;
        long bytes;
        long kept;

        Round(PartitionScope scope, int left) {
            this.scope = scope;
            this.left = left;
        }

        /** Returns where to go on after; empty at the end. */
        ByteBuffer run(ByteBuffer after) throws RefusedException {
            Partition range = scope.partition().partition();
            if (!after.hasRemaining() || after.get(after.position()) == OTHERS) {
                byte[] last = pass(
                        false,
                        start(after, Keys.escapedPrefix(scope.bucket(), Keys.utf8(range.startKey()))),
                        range.endKey().isEmpty()
                                ? null
                                : Keys.escapedPrefix(scope.bucket(), Keys.utf8(range.endKey())));
                if (last != null) {
                    return mark(OTHERS, last);
                }
                return left > 0 ? current(range, ByteBuffer.allocate(0)) : mark(CURRENT, new byte[0]);
            }
            return current(range, after);
        }

        private ByteBuffer current(Partition range, ByteBuffer after) throws RefusedException {
            byte[] last = pass(
                    true,
                    start(after, ObjectRows.object(scope.bucket(), range.startKey())),
                    range.endKey().isEmpty() ? null : ObjectRows.object(scope.bucket(), range.endKey()));
            return last == null ? ByteBuffer.allocate(0) : mark(CURRENT, last);
        }

        private static byte[] start(ByteBuffer after, byte[] first) {
            if (after.remaining() <= 1) {
                return first;
            }
            byte[] row = new byte[after.remaining() - 1];
            after.get(after.position() + 1, row);
            return Keys.after(row);
        }

        private static ByteBuffer mark(byte where, byte[] row) {
            return ByteBuffer.allocate(1 + row.length).put(where).put(row).flip();
        }

        /** Returns the last row that was looked at; null if there is none behind it. */
        private byte @Nullable [] pass(boolean current, byte[] from, byte @Nullable [] to) throws RefusedException {
            Table<StoredVersion> table = current ? ObjectRows.OBJECTS : ObjectRows.VERSIONS;
            List<byte[]> rows = new ArrayList<>();
            List<StoredVersion> found = new ArrayList<>();
            boolean more;
            byte[] end = to == null ? Keys.successor(Keys.bucket(scope.bucket())) : to;
            try (Rows<StoredVersion> cursor = scope.tx().scan(table, from, end)) {
                for (; cursor.valid() && rows.size() < left; cursor.next()) {
                    rows.add(cursor.key());
                    found.add(cursor.value());
                }
                more = cursor.valid();
            }
            if (more && rows.isEmpty()) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "a purge of no versions");
            }
            for (int i = 0; i < rows.size(); i++) {
                byte[] key = current ? ObjectRows.objectKey(rows.get(i)) : Keys.escapedKey(rows.get(i));
                remove(Keys.text(key, 0), found.get(i), current);
            }
            left -= rows.size();
            return more ? rows.getLast() : null;
        }

        /** One that became current meanwhile comes again with the current ones. */
        private void remove(String key, StoredVersion version, boolean current) {
            KeyVersions keyVersions = new KeyVersions(scope, key, ObjectChange.Cause.BY_PURGE);
            StoredVersion newest = keyVersions.current();
            if (!current && newest != null && newest.sequence() == version.sequence()) {
                return;
            }
            int before = scope.tx().mark();
            try {
                keyVersions.remove(version, false);
                // The window cannot keep these bytes, so a bucket that is brought back has to adopt them again.
                if (version.provenance().absent()
                        && scope.partition().settings().window().isOn()) {
                    ReplicaRules.forget(scope, key, version);
                }
                versions++;
                bytes += version.size();
            } catch (RefusedException e) {
                scope.tx().rollback(before);
                kept++;
            }
        }
    }
}
