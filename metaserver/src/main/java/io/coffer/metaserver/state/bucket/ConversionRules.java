package io.coffer.metaserver.state.bucket;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.common.metadata.bucket.PolicyChange;
import io.coffer.common.metadata.rewrite.Conversion;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.common.metadata.rewrite.ConversionsReply;
import io.coffer.common.metadata.rewrite.ListConversions;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;

/** Changes the protection policies of buckets, and records the progress of their conversions. */
public final class ConversionRules {
    private ConversionRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, ConversionCommand command) throws RefusedException {
        return new BucketReply(
                switch (command) {
                    case ConversionCommand.ConvertBucket c -> convert(tx, stamp, c);
                    case ConversionCommand.NoteConversion c -> note(tx, c);
                });
    }

    private static Bucket convert(Transaction tx, Stamp stamp, ConversionCommand.ConvertBucket c)
            throws RefusedException {
        StoredBucket stored = BucketRules.require(tx, c.bucket());
        if (stored.bucket().state() != Bucket.State.ACTIVE) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        ProtectionRules.use(tx, c.policy());
        tx.put(BucketRows.CONVERSIONS, BucketRows.conversion(c.bucket()), ConversionProgress.START);
        long millis = Math.max(stamp.nowMillis(), stored.bucket().policyChange().millis() + 1);
        return put(
                tx,
                new StoredBucket(stored.bucket().withPolicy(c.policy()), stored.foldedName()),
                new PolicyChange(millis, true));
    }

    private static Bucket note(Transaction tx, ConversionCommand.NoteConversion c) throws RefusedException {
        StoredBucket stored = BucketRules.requireEvenDeleted(tx, c.bucket());
        PolicyChange change = stored.bucket().policyChange();
        ConversionProgress before = tx.get(BucketRows.CONVERSIONS, BucketRows.conversion(c.bucket()));
        if (before == null
                || change.millis() != c.begunMillis()
                || c.progress().stage().compareTo(before.stage()) < 0) {
            return stored.bucket();
        }
        tx.put(BucketRows.CONVERSIONS, BucketRows.conversion(c.bucket()), c.progress());
        return change.converting() && c.progress().stage() != ConversionProgress.Stage.WALKING
                ? put(tx, stored, new PolicyChange(change.millis(), false))
                : stored.bucket();
    }

    private static Bucket put(Transaction tx, StoredBucket stored, PolicyChange change) {
        StoredBucket changed = stored.withSettings(stored.bucket().settings().with(change));
        BucketRules.put(tx, changed);
        return changed.bucket();
    }

    public static Reply list(Reader reader, ListConversions q) throws RefusedException {
        List<Conversion> found = new ArrayList<>();
        add(reader, false, found);
        if (!q.unfinished()) {
            add(reader, true, found);
        }
        return new ConversionsReply(found);
    }

    private static void add(Reader reader, boolean finished, List<Conversion> found) throws RefusedException {
        try (Rows<ConversionProgress> rows = reader.scanPrefix(BucketRows.CONVERSIONS, Keys.letter('c'))) {
            for (; rows.valid() && found.size() < Query.MAX_PAGE; rows.next()) {
                ConversionProgress progress = rows.value();
                if ((progress.stage() == ConversionProgress.Stage.CONVERTED) == finished) {
                    found.add(new Conversion(
                            BucketRules.requireEvenDeleted(reader, BucketRows.bucketOfRow(rows.key()))
                                    .bucket(),
                            progress));
                }
            }
        }
    }
}
