package io.coffer.metaserver.state.account;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.identity.IdentityChangesReply;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The last changes to keys, entities, accounts, tenants and buckets, by which gateways learn what to forget. Kept from version 4 of the cluster on. */
public final class ChangeLog {
    /** A gateway that has missed more than so many changes forgets everything. */
    static final int KEPT = 10_000;

    private static final Table<String> SUBJECTS = new Table<>(Family.ACCOUNTS, ScalarRows.TEXT);
    private static final Table<Long> REVISION = new Table<>(Family.ACCOUNTS, ScalarRows.NUMBER);
    private static final byte[] REVISION_ROW = Keys.letter('r');

    private ChangeLog() {}

    /** @param subject as {@link Subjects} names it */
    public static void note(Transaction tx, String subject) {
        if (!ClusterVersionRules.hasReached(tx, KnownVersions.IDENTITIES)) {
            return;
        }
        long revision = revision(tx) + 1;
        tx.put(REVISION, REVISION_ROW, revision);
        tx.put(SUBJECTS, row(revision), subject);
        if (revision > KEPT) {
            tx.delete(SUBJECTS, row(revision - KEPT));
        }
    }

    /** Notes a change that no gateway has cached, and that only the other site of a pair needs to hear of. */
    public static void noteIfPaired(Transaction tx, String subject) {
        DocumentReply pairing = tx.get(ClusterRows.DOCUMENTS, ClusterRows.document(ValueNames.PAIR));
        if (pairing != null && pairing.value().hasRemaining()) {
            note(tx, subject);
        }
    }

    /** The number of changes so far. */
    public static long revision(Reader reader) {
        Long revision = reader.get(REVISION, REVISION_ROW);
        return revision == null ? 0 : revision;
    }

    public static IdentityChangesReply after(Reader reader, long known) {
        long revision = revision(reader);
        boolean complete = known >= 0 && known <= revision && revision - known <= KEPT;
        List<String> subjects = new ArrayList<>();
        if (complete && known < revision) {
            try (Rows<String> rows = reader.scan(SUBJECTS, row(known + 1), row(revision + 1))) {
                for (; rows.valid(); rows.next()) {
                    subjects.add(rows.value());
                }
            }
        }
        return new IdentityChangesReply(revision, complete, subjects);
    }

    private static byte[] row(long revision) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) 'x')
                .putLong(revision)
                .array();
    }
}
