package io.coffer.metaserver.state.split;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.split.Cut;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredCut;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;

/** Counts the keys before a cut in steps, while {@link PartitionScope} keeps the count of the passed keys exact. The same walk finds the middle. */
final class CutRules {
    private CutRules() {}

    static void begin(Transaction tx, SplitCommand.BeginCut c) throws RefusedException {
        Partition partition = Partitions.require(tx, c.partition()).partition();
        if (!c.key().isEmpty()
                && (!partition.contains(c.key())
                        || c.key().equals(partition.startKey())
                        || Keys.utf8(c.key()).length > StateLimits.MAX_KEY_BYTES)) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the key is not inside the partition");
        }
        StoredCut other = StoredCut.read(tx);
        if (other == null) {
            new StoredCut(
                            new Cut(c.partition().bucket(), partition.id(), c.key(), partition.startKey(), false),
                            Usage.NONE)
                    .store(tx);
        } else if (!other.cut().partition().equals(partition.id())
                || !(c.key().isEmpty() || c.key().equals(other.cut().key()))) {
            throw new RefusedException(Refusal.ENTITY_IN_USE, "the group is preparing another cut");
        } else if (other.cut().automatic() && !c.key().isEmpty()) {
            // An operator orders the very cut that the group has chosen.
            store(tx, other.cut(), c.key(), other.cut().countedUntil(), other.counted(), false);
        }
    }

    static void count(Transaction tx, int rows) throws RefusedException {
        StoredCut stored = StoredCut.read(tx);
        if (stored == null || stored.cut().isCounted()) {
            return;
        }
        Cut cut = stored.cut();
        StoredPartition partition = Partitions.find(tx, new PartitionRef(cut.bucket(), cut.partition(), 0));
        boolean seeksMiddle = cut.key().isEmpty();
        long total = Usage.of(tx, cut.partition()).rows();
        Usage counted = stored.counted();
        String last = "";
        try (KeyCounts keys = new KeyCounts(
                tx,
                partition,
                cut.countedUntil(),
                seeksMiddle ? partition.partition().endKey() : cut.key())) {
            for (String key = keys.nextKey(); key != null; key = keys.nextKey()) {
                if (keys.passed() >= rows) {
                    store(tx, cut, cut.key(), key, counted, false);
                    return;
                }
                Usage more = counted.plus(keys.count(key), 1);
                if (seeksMiddle && counted.rows() > 0 && 2 * more.rows() > total) {
                    String middle = last.isEmpty() ? key : shortestAfter(last, key);
                    boolean automatic = ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4);
                    store(tx, cut, middle, middle, counted, automatic);
                    return;
                }
                counted = more;
                last = key;
            }
        }
        if (seeksMiddle) {
            StoredCut.delete(tx);
        } else {
            store(tx, cut, cut.key(), cut.key(), counted, false);
        }
    }

    private static void store(
            Transaction tx, Cut cut, String key, String countedUntil, Usage counted, boolean automatic) {
        new StoredCut(new Cut(cut.bucket(), cut.partition(), key, countedUntil, automatic), counted).store(tx);
    }

    /** The shortest beginning of a key that sorts after the one before it. It keeps layouts small, and a folder whole where the keys allow that. */
    private static String shortestAfter(String before, String key) {
        int end = 0;
        do {
            end = key.offsetByCodePoints(end, 1);
        } while (KeyOrder.compare(key.substring(0, end), before) <= 0);
        return key.substring(0, end);
    }
}
