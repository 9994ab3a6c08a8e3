package io.coffer.metaserver.state.split;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.split.Cut;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredCut;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.content.Relatives;
import io.coffer.metaserver.state.content.StandInQueue;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.SplitMessages;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies the steps of a split in a bucket group.
 *
 * <p>Invariant: from {@code ForkGroup} to {@code EndFork} the group refuses everything else, so the child begins with all that the parent has ever
 * acknowledged, and no answer of the parent is given while both could serve a key.
 */
public final class SplitRules {
    private static final Table<Fork> FORKS =
            Table.ofRecords(Family.META, Fork.class, SplitMessages.Fork.getDefaultInstance());
    private static final byte[] FORK_ROW = Keys.utf8("fork");

    private final GroupId self;
    private final Leftovers leftovers;

    public SplitRules(GroupId self, ContentRules contents) {
        this.self = self;
        this.leftovers = new Leftovers(contents);
    }

    /** The fork for which the group is paused; null while it serves. */
    public static @Nullable Fork pending(Reader reader) {
        return reader.get(FORKS, FORK_ROW);
    }

    /** Refuses a command with SPLITTING while the group is paused, unless it repeats or ends the fork. */
    public static void requireServing(Reader reader, Command<?> command) throws RefusedException {
        if (pending(reader) != null
                && !(command instanceof SplitCommand.ForkGroup || command instanceof SplitCommand.EndFork)) {
            throw new RefusedException(Refusal.SPLITTING);
        }
    }

    public Reply apply(Transaction tx, Stamp stamp, SplitCommand command) throws RefusedException {
        switch (command) {
            case SplitCommand.BeginCut c -> CutRules.begin(tx, c);
            case SplitCommand.CountCut(int rows) -> CutRules.count(tx, bounded(rows));
            case SplitCommand.CancelCut() -> StoredCut.delete(tx);
            case SplitCommand.ForkGroup(Fork fork) -> fork(tx, fork);
            case SplitCommand.EndFork c -> end(tx, stamp, c);
            case SplitCommand.DropLeftovers(int rows) -> leftovers.drop(tx, stamp, bounded(rows));
        }
        return state(tx);
    }

    private static int bounded(int rows) {
        return Math.clamp(rows, 1, StateLimits.MAX_PURGED);
    }

    public static SplitState state(Reader reader) {
        StoredCut cut = StoredCut.read(reader);
        return new SplitState(
                cut == null ? null : cut.cut(), pending(reader), Leftovers.exist(reader), Relatives.read(reader));
    }

    private void fork(Transaction tx, Fork fork) throws RefusedException {
        if (pending(tx) != null
                || Relatives.read(tx).relatives().stream()
                        .anyMatch(known -> known.group().equals(fork.child()))) {
            return;
        }
        if (!fork.parent().equals(self)
                || !fork.child().isForked()
                || fork.child().equals(self)
                || fork.buckets().size() > Fork.MAX_BUCKETS) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a fork of this group");
        }
        if (StandInQueue.totals(tx) != null) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, "extents wait to be erasure-coded");
        }
        tx.put(FORKS, FORK_ROW, fork.key().isEmpty() ? ofOpenPartitions(tx, fork) : ofCountedCut(tx, fork));
    }

    private static Fork ofCountedCut(Reader reader, Fork fork) throws RefusedException {
        StoredCut stored = StoredCut.read(reader);
        if (stored == null
                || !stored.cut().isCounted()
                || !fork.equals(fork.cutting(stored.cut().bucket(), stored.cut().key()))) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, "the cut is not counted");
        }
        // No rename can follow before the pause ends, and the system group knows whether the owner has agreed.
        Cut cut = stored.cut();
        StoredPartition partition = Partitions.find(reader, new PartitionRef(cut.bucket(), cut.partition(), 0));
        return cut.automatic() && partition.renames().needsConsent(partition.partition())
                ? fork.needingConsent()
                : fork;
    }

    private static Fork ofOpenPartitions(Reader reader, Fork fork) throws RefusedException {
        Set<BucketId> open = reader.all(BucketRows.PARTITIONS, new byte[0]).stream()
                .filter(stored -> !stored.closed())
                .map(StoredPartition::bucket)
                .collect(Collectors.toSet());
        List<BucketId> moved =
                fork.buckets().stream().distinct().filter(open::contains).toList();
        if (moved.isEmpty() || StoredCut.read(reader) != null) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, "no partition can move now");
        }
        return fork.moving(moved);
    }

    private void end(Transaction tx, Stamp stamp, SplitCommand.EndFork c) {
        Fork fork = pending(tx);
        if (fork != null && fork.child().equals(c.child())) {
            tx.delete(FORKS, FORK_ROW);
            if (c.finished()) {
                new Division(tx, stamp, fork, fork.parent()).run();
            }
        }
    }

    /** Turns the copy of a paused group into its child. */
    public static void becomeChild(Transaction tx, Stamp stamp, Fork fork) {
        tx.delete(FORKS, FORK_ROW);
        new Division(tx, stamp, fork, fork.child()).run();
    }
}
