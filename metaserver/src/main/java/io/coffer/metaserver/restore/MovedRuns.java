package io.coffer.metaserver.restore;

import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.Forwards;
import io.coffer.metaserver.state.content.RewriteRows;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.state.rewrite.RunMoves;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Moves the runs of a backup to the copies that conversions, packing and encryption have made since. The former extents were deleted after those moves, so
 * the objects would be lost otherwise. A run stays where it is unless a copy tolerates more failures. It works on the groups side by side.
 */
final class MovedRuns {
    private static final int ROWS_AT_ONCE = 1000;

    private final RestoredMetadata metadata;
    private final DiskSurvey survey;

    private final Map<VolumeId, Volume> volumes;
    private final Map<VolumeId, VolumeKind> needed = new TreeMap<>();
    private volatile boolean hasEncrypted;

    MovedRuns(RestoredMetadata metadata) {
        this.metadata = metadata;
        this.survey = metadata.survey();

        this.volumes = metadata.map().volumes();
    }

    /**
     * Moves the runs, and has the survey count their new extents like those of the backup.
     *
     * @return the volumes that these extents lie in, with the kind that each has if it was made after the backup
     */
    Map<VolumeId, VolumeKind> move() {
        metadata.eachGroup(
                RestoreProgress.Stage.MOVES,
                List.of(ObjectRows.OBJECTS, ObjectRows.VERSIONS, ContentRows.PARTS, ContentRows.PIECES),
                store -> {
                    for (Table<StoredVersion> table : List.of(ObjectRows.OBJECTS, ObjectRows.VERSIONS)) {
                        move(store, table, StoredVersion::content, StoredVersion::withContent);
                    }
                    move(store, ContentRows.PARTS, StoredPart::content, StoredPart::withContent);
                    move(store, ContentRows.PIECES, StoredPiece::content, StoredPiece::withContent);
                });
        return needed;
    }

    /** Whether plaintext has moved to an encrypted copy. */
    boolean hasEncrypted() {
        return hasEncrypted;
    }

    private <V> void move(
            GroupStore store, Table<V> table, Function<V, Content> content, BiFunction<V, Content.Runs, V> with) {
        try (Snapshot before = store.snapshot();
                Rows<V> rows = before.scan(table, new byte[0], null)) {
            while (rows.valid()) {
                Transaction tx = store.begin();
                Stamp stamp = Stamp.after(tx);
                RunMoves moves = new RunMoves(tx, stamp);
                int count = 0;
                for (; count < ROWS_AT_ONCE && rows.valid(); count++, rows.next()) {
                    V row = rows.value();
                    if (content.apply(row) instanceof Content.Runs(List<StoredRun> runs)) {
                        List<StoredRun> moved =
                                runs.stream().map(run -> move(tx, moves, run)).toList();
                        if (!moved.equals(runs)) {
                            tx.put(table, rows.key(), with.apply(row, new Content.Runs(moved)));
                        }
                    }
                }
                metadata.progress().advance(count);
                if (moves.finish() > 0) {
                    tx.put(Tables.NUMBERS, Tables.CLOCK, stamp.end());
                    store.commit(tx, store.applied());
                }
            }
        }
    }

    private StoredRun move(Transaction tx, RunMoves moves, StoredRun run) {
        if (!(run instanceof StoredRun.InExtent(ExtentSlice named))) {
            return run;
        }
        ExtentSlice slice = Forwards.resolve(tx, named);
        Volume own = volumes.get(slice.volume());
        int spare = spare(slice);
        if ((own != null && spare >= own.scheme().losses())
                || survey.successors().isAmbiguous(slice)) {
            return run;
        }
        // A waiting stand-in whose coded extent was found is replaced as a whole, later.
        int least = Math.max(Math.max(spare, survey.successors().spare(slice)), -1);
        ExtentSlice best = null;
        for (ExtentSlice known = RewriteRows.successor(tx, slice);
                known != null;
                known = RewriteRows.successor(tx, known)) {
            if (RunMoves.inUse(tx, known) != null && spare(known) > least) {
                best = known;
                least = spare(known);
            }
        }
        LaterCopies.Copy later = null;
        for (LaterCopies.Copy copy : survey.laterCopies().of(slice)) {
            int itsSpare =
                    survey.spare(survey.laterVolumes().scheme(copy.slice().volume()), copy.holders());
            if (itsSpare > least) {
                later = copy;
                best = copy.slice();
                least = itsSpare;
            }
        }
        if (later != null && RunMoves.inUse(tx, later.slice()) == null) {
            adopt(later, own == null ? Sites.ANY : VolumeKind.of(own).sites());
        }
        if (best == null) {
            return run;
        }
        StoredRun moved = moves.move(run, best, StoredExtent.RESTORED_IN_PART);
        if (best.extentLength() != slice.extentLength()) {
            hasEncrypted = true;
        }
        if (later != null && best.packing() != null) {
            claim(tx, best);
        }
        return moved;
    }

    private synchronized void claim(Transaction tx, ExtentSlice packed) {
        if (survey.laterCopies().claim(packed)) {
            StoredExtent pack = ContentRules.requireExtent(tx, packed.extent());
            tx.put(ContentRows.EXTENTS, ContentRows.extent(packed.extent()), pack.withPackedBy(StoredExtent.RESTORED));
        }
    }

    /** The further failures that an extent of the backup tolerates; negative if it cannot be read. */
    private int spare(ExtentSlice slice) {
        Volume volume = volumes.get(slice.volume());
        return volume == null
                ? -1
                : survey.spare(volume.scheme(), survey.holders(new FoundChunks.Placed(slice.extent(), slice.volume())));
    }

    private synchronized void adopt(LaterCopies.Copy copy, Sites sites) {
        ExtentSlice slice = copy.slice();
        ProtectionScheme scheme = survey.laterVolumes().scheme(slice.volume());

        for (DiskSurvey.Holder holder : copy.holders()) {
            survey.note(new FoundChunks.Placed(slice.extent(), slice.volume()), holder);
            survey.recognise(Math.ceilDiv(slice.lengthOnDisks(), scheme.readQuorum()));
        }

        needed.computeIfAbsent(
                slice.volume(),
                id -> survey.laterVolumes().kind(id, new VolumeKind(scheme, null, sites, DiskClass.DEFAULT)));
    }
}
