package io.coffer.metaserver.restore;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.Forwards;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Table;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Finds the versions of objects that restored metadata name and that can't be read from the disks that survived. */
public final class LostVersions {
    private static final int ROWS_PER_REPORT = 1000;

    private final RestoredMetadata metadata;
    private final DiskSurvey disks;
    private final ClusterMap map;

    /** @param metadata after they were renewed, so that volumes have the members that will serve them */
    public LostVersions(RestoredMetadata metadata) {
        metadata.checkRenewed();
        this.metadata = metadata;
        this.disks = metadata.survey();
        this.map = metadata.map();
    }

    /**
     * A version whose bytes aren't all on the disks.
     *
     * @param version its id; empty if it is the newest one of its key
     * @param kept whether only a recovery window has it
     */
    public record Lost(String bucket, String key, String version, boolean kept) {}

    /**
     * @param versions all of them, lost ones included
     * @param tiered those that are not lost on the disks, but have bytes in remote tiers, which a restore does not reach
     */
    public record Totals(long versions, long tiered) {}

    /** The worst place of some bytes. */
    private enum Place {
        DISKS,
        TIER,
        NOWHERE;

        Place and(Place other) {
            return compareTo(other) < 0 ? other : this;
        }
    }

    /** Goes through all versions. */
    public Totals find(Consumer<Lost> lost) {
        AtomicLong versions = new AtomicLong();
        AtomicLong tiered = new AtomicLong();
        metadata.eachGroup(RestoreProgress.Stage.LOSSES, List.of(ObjectRows.OBJECTS, ObjectRows.VERSIONS), store -> {
            try (Snapshot rows = store.snapshot()) {
                versions.addAndGet(findLost(rows, ObjectRows.OBJECTS, lost, tiered)
                        + findLost(rows, ObjectRows.VERSIONS, lost, tiered));
            }
        });
        return new Totals(versions.get(), tiered.get());
    }

    private synchronized void report(Consumer<Lost> lost, Lost version) {
        lost.accept(version);
    }

    private long findLost(Snapshot rows, Table<StoredVersion> table, Consumer<Lost> lost, AtomicLong tiered) {
        boolean current = table.equals(ObjectRows.OBJECTS);
        long versions = 0;
        try (Rows<StoredVersion> found = rows.scan(table, new byte[0], null)) {
            for (long count = 1; found.valid(); found.next(), count++) {
                if (count % ROWS_PER_REPORT == 0) {
                    metadata.progress().advance(ROWS_PER_REPORT);
                }
                StoredVersion version = found.value();
                versions += version.deleteMarker() ? 0 : 1;
                Place place = placeOf(rows, version.content());
                if (place == Place.TIER) {
                    tiered.incrementAndGet();
                } else if (place == Place.NOWHERE) {
                    byte[] row = found.key();
                    report(
                            lost,
                            new Lost(
                                    metadata.nameOf(HistoryRows.bucketOf(row).value()),
                                    Keys.text(current ? ObjectRows.objectKey(row) : Keys.escapedKey(row), 0),
                                    current ? "" : version.id().toString(),
                                    HistoryRows.isKept(row)));
                }
            }
        }
        return versions;
    }

    private Place placeOf(Reader rows, Content content) {
        Place place = Place.DISKS;
        switch (content) {
            case Content.Runs(List<StoredRun> runs) -> {
                for (StoredRun run : runs) {
                    if (run instanceof StoredRun.InExtent(ExtentSlice slice)) {
                        place = place.and(placeOf(Forwards.resolve(rows, slice)));
                    }
                }
            }
            case Content.Assembly assembly -> {
                try (Rows<StoredPart> parts =
                        rows.scanPrefix(ContentRows.PARTS, ContentRows.assembly(assembly.upload()))) {
                    for (; parts.valid(); parts.next()) {
                        place = place.and(placeOf(rows, parts.value().content()));
                    }
                }
            }
            case Content.Chain chain -> {
                try (Rows<StoredPiece> pieces = rows.scanPrefix(ContentRows.PIECES, Keys.number(chain.id()))) {
                    for (; pieces.valid() && pieces.value().offset() < chain.length(); pieces.next()) {
                        place = place.and(placeOf(rows, pieces.value().content()));
                    }
                }
            }
        }
        return place;
    }

    private Place placeOf(ExtentSlice slice) {
        if (slice.volume().isTier()) {
            return Place.TIER;
        }
        return disks.spareChunks(map.volumes().get(slice.volume()), slice.extent()) >= 0 ? Place.DISKS : Place.NOWHERE;
    }
}
