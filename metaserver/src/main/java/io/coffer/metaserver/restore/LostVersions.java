package io.coffer.metaserver.restore;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.Forwards;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.state.content.StoredRun;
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
        this.metadata = metadata;
        this.disks = metadata.survey();
        this.map = metadata.map();
    }

    /**
     * A version whose bytes aren't all on the disks.
     *
     * @param version its id; empty if it is the newest one of its key
     */
    public record Lost(String bucket, String key, String version) {}

    /** Goes through all versions. Returns how many there are, lost ones included. */
    public long find(Consumer<Lost> lost) {
        AtomicLong versions = new AtomicLong();
        metadata.eachGroup(RestoreProgress.Stage.LOSSES, List.of(ObjectRows.OBJECTS, ObjectRows.VERSIONS), store -> {
            try (Snapshot rows = store.snapshot()) {
                versions.addAndGet(
                        findLost(rows, ObjectRows.OBJECTS, lost) + findLost(rows, ObjectRows.VERSIONS, lost));
            }
        });
        return versions.get();
    }

    private synchronized void report(Consumer<Lost> lost, Lost version) {
        lost.accept(version);
    }

    private long findLost(Snapshot rows, Table<StoredVersion> table, Consumer<Lost> lost) {
        boolean current = table.equals(ObjectRows.OBJECTS);
        long versions = 0;
        try (Rows<StoredVersion> found = rows.scan(table, new byte[0], null)) {
            for (long count = 1; found.valid(); found.next(), count++) {
                if (count % ROWS_PER_REPORT == 0) {
                    metadata.progress().advance(ROWS_PER_REPORT);
                }
                StoredVersion version = found.value();
                versions += version.deleteMarker() ? 0 : 1;
                if (!isThere(rows, version.content())) {
                    byte[] row = found.key();
                    report(
                            lost,
                            new Lost(
                                    metadata.nameOf(Keys.numberOf(row)),
                                    Keys.text(current ? ObjectRows.objectKey(row) : Keys.escapedKey(row), 0),
                                    current ? "" : version.id().toString()));
                }
            }
        }
        return versions;
    }

    private boolean isThere(Reader rows, Content content) {
        return switch (content) {
            case Content.Runs(List<StoredRun> runs) -> {
                for (StoredRun run : runs) {
                    if (run instanceof StoredRun.InExtent(ExtentSlice slice)
                            && !isThere(Forwards.resolve(rows, slice))) {
                        yield false;
                    }
                }
                yield true;
            }
            case Content.Assembly assembly -> {
                try (Rows<StoredPart> parts =
                        rows.scanPrefix(ContentRows.PARTS, ContentRows.assembly(assembly.upload()))) {
                    for (; parts.valid(); parts.next()) {
                        if (!isThere(rows, parts.value().content())) {
                            yield false;
                        }
                    }
                }
                yield true;
            }
            case Content.Chain chain -> {
                try (Rows<StoredPiece> pieces = rows.scanPrefix(ContentRows.PIECES, Keys.number(chain.id()))) {
                    for (; pieces.valid() && pieces.value().offset() < chain.length(); pieces.next()) {
                        if (!isThere(rows, pieces.value().content())) {
                            yield false;
                        }
                    }
                }
                yield true;
            }
        };
    }

    private boolean isThere(ExtentSlice slice) {
        return slice.volume().isTier() || disks.spareChunks(map.volumes().get(slice.volume()), slice.extent()) >= 0;
    }
}
