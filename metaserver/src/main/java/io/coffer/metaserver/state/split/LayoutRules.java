package io.coffer.metaserver.state.split;

import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.metaserver.state.bucket.BucketRules;
import io.coffer.metaserver.state.bucket.StoredBucket;
import io.coffer.metaserver.state.cluster.Allocators;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.cluster.NodeRules;
import io.coffer.metaserver.state.quota.Ledgers;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Records splits in the system group. {@code FinishSplit} is the point at which a split takes place: before it no gateway knows the child, so the split
 * can be undone, and after it the parent can only give up the child's partitions.
 */
public final class LayoutRules {
    /** The parent of each open split, by the id of its child. */
    private static final Table<Long> OPEN = new Table<>(Family.META, ScalarRows.NUMBER);

    private static final byte[] PREFIX = Keys.utf8("open_split");
    private static final byte[] LAST_GROUP = Keys.utf8("last_group");

    private LayoutRules() {}

    public static Reply apply(Transaction tx, LayoutCommand<?> command) throws RefusedException {
        return switch (command) {
            case LayoutCommand.BeginSplit(GroupId parent) -> begin(tx, parent);
            case LayoutCommand.FinishSplit c -> finish(tx, c);
            case LayoutCommand.CancelSplit(GroupId child) -> {
                tx.delete(OPEN, row(child));
                yield status(tx, child);
            }
        };
    }

    public static SplitStatus status(Reader reader, GroupId child) {
        if (reader.get(ClusterRows.GROUPS, ClusterRows.group(child)) != null) {
            return SplitStatus.FINISHED;
        }
        return reader.get(OPEN, row(child)) == null ? SplitStatus.CANCELLED : SplitStatus.OPEN;
    }

    private static Fork begin(Transaction tx, GroupId parent) throws RefusedException {
        if (parent.isSystem() || tx.get(ClusterRows.GROUPS, ClusterRows.group(parent)) == null) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "only the bucket groups of a cluster can be split");
        }
        for (byte[] row : tx.keys(OPEN, PREFIX)) {
            if (Objects.equals(tx.get(OPEN, row), (long) parent.value())) {
                tx.delete(OPEN, row);
            }
        }
        GroupId child = new GroupId(Math.toIntExact(
                Objects.requireNonNullElse(tx.get(Tables.NUMBERS, LAST_GROUP), GroupId.FIRST_FORKED - 1L) + 1));
        tx.put(Tables.NUMBERS, LAST_GROUP, (long) child.value());
        tx.put(OPEN, row(child), (long) parent.value());
        Allocators lower = Allocators.read(tx).nextPartition();
        Allocators upper = lower.nextPartition();
        tx.put(ClusterRows.ALLOCATORS, ClusterRows.ALLOCATORS_ROW, upper);
        return new Fork(parent, child, lower.partition(), upper.partition(), List.of(), "");
    }

    private static SplitStatus finish(Transaction tx, LayoutCommand.FinishSplit c) throws RefusedException {
        Fork fork = c.fork();
        if (status(tx, fork.child()) != SplitStatus.OPEN) {
            return status(tx, fork.child());
        }
        tx.delete(OPEN, row(fork.child()));
        if (!isPossible(tx, c)) {
            return SplitStatus.CANCELLED;
        }
        NodeRules.put(tx, new MetadataGroup(fork.child(), c.members()));
        Set<Long> quotas = new TreeSet<>();
        for (BucketId id : fork.buckets()) {
            StoredBucket stored = BucketRules.requireEvenDeleted(tx, id);
            List<Partition> partitions = stored.bucket().partitions().stream()
                    .flatMap(partition -> partition.group().equals(fork.parent())
                            ? fork.divide(partition).stream()
                            : Stream.of(partition))
                    .toList();
            BucketRules.put(tx, new StoredBucket(stored.bucket().withPartitions(partitions), stored.foldedName()));
            quotas.addAll(stored.bucket().quotas());
        }
        for (long id : quotas) {
            Quota quota = Ledgers.get(tx, id);
            if (quota != null) {
                // The parent's entry still covers the child's use. No grant is made before both are recalled.
                Ledgers.put(tx, quota.with(quota.entry(fork.child())).inNextEpoch(quota.charged()));
            }
        }
        return SplitStatus.FINISHED;
    }

    private static boolean isPossible(Reader reader, LayoutCommand.FinishSplit c) {
        return !c.members().isEmpty()
                && c.members().stream()
                        .allMatch(member -> reader.get(ClusterRows.NODES, ClusterRows.node(member)) != null)
                && c.fork().buckets().stream().allMatch(id -> {
                    StoredBucket stored = BucketRules.find(reader, id);
                    return stored != null
                            && stored.bucket().partitionIn(c.fork().parent()).isPresent()
                            && (c.fork().key().isEmpty()
                                    || stored.bucket().mayBeCut(c.fork().needsConsent()));
                });
    }

    private static byte[] row(GroupId child) {
        return ByteBuffer.allocate(PREFIX.length + Integer.BYTES)
                .put(PREFIX)
                .putInt(child.value())
                .array();
    }
}
