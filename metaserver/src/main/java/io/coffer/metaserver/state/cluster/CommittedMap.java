package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ClusterMapDelta;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster map of the committed rows, in memory. The rows are read once, and each commit then adds its delta. The revision identifies the
 * content, because every change of a row raises it. The applier announces the commits, and any thread may read.
 */
public final class CommittedMap {
    private volatile ClusterMap committed = ClusterMap.EMPTY;

    /** The result of the commit under way, whose rows a reader may see before {@link #committed()} is called. */
    private volatile ClusterMap upcoming = ClusterMap.EMPTY;

    /** The map that was last read from the rows, which serves until the first commit. */
    private volatile ClusterMap loaded = ClusterMap.EMPTY;

    /** Returns the map of some committed rows, or of later ones. */
    ClusterMap asOf(Reader reader) {
        long stored = MapChanges.revision(reader);
        ClusterMap map = upcoming;
        if (map.revision() != stored) {
            map = committed;
        }
        if (map.revision() < stored) {
            map = loaded;
        }
        if (map.revision() < stored) {
            map = ClusterMap.of(
                            stored,
                            reader.all(ClusterRows.NODES, Keys.letter('n')),
                            reader.all(ClusterRows.DISKS, Keys.letter('d')),
                            reader.all(ClusterRows.VOLUMES, Keys.letter('v')),
                            reader.all(ClusterRows.GROUPS, Keys.letter('g')),
                            reader.all(ClusterRows.REMOVED_NODES, Keys.letter('o')))
                    .withPolicies(reader.all(ClusterRows.POLICIES, Keys.letter('p')));
            loaded = map;
        }
        return map;
    }

    /** Announces a commit and returns its delta, or null if it leaves the map unchanged. */
    public @Nullable ClusterMapDelta committing(Transaction tx) {
        if (!tx.touches(Family.CLUSTER)) {
            return null;
        }
        ClusterMap before = asOf(tx.committed());
        ClusterMapDelta delta = MapChanges.of(tx, before.revision());
        if (delta != null) {
            upcoming = delta.applyTo(before);
        }
        return delta;
    }

    /** Confirms the commit of the last delta. */
    public void committed() {
        committed = upcoming;
        loaded = ClusterMap.EMPTY;
    }

    /** The volumes that use a disk as a transaction sees them, in ascending order. The result equals that of a scan of the rows. */
    List<Volume> volumesOn(Transaction tx, DiskId disk) {
        Set<VolumeId> ids = new TreeSet<>();
        asOf(tx.committed()).volumesOn(disk).forEach(volume -> ids.add(volume.id()));
        tx.changes(ClusterRows.VOLUMES, Keys.letter('v'), (_, volume) -> {
            if (volume != null && uses(volume, disk)) {
                ids.add(volume.id());
            }
        });
        return ids.stream()
                .flatMap(id -> Stream.ofNullable(tx.get(ClusterRows.VOLUMES, ClusterRows.volume(id))))
                .filter(volume -> uses(volume, disk))
                .toList();
    }

    private static boolean uses(Volume volume, DiskId disk) {
        for (Member member : volume.members()) {
            if (member.disk().equals(disk)
                    || member.previous() != null && member.previous().disk().equals(disk)) {
                return true;
            }
        }
        return false;
    }
}
