package io.coffer.metaserver.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentReader;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.Forward;
import io.coffer.metaserver.state.content.ReclaimRows;
import io.coffer.metaserver.state.content.ReleaseTask;
import io.coffer.metaserver.state.content.StandInQueue;
import io.coffer.metaserver.state.content.StandInRows;
import io.coffer.metaserver.state.content.StandInTotals;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.state.upload.UploadRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Tables;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** The invariants among the rows of a bucket group, which hold after every command. */
@NullMarked
public final class RowInvariants {
    private final Reader reader;
    private final Map<ExtentId, Long> extentUses = new HashMap<>();
    private final Map<ExtentId, Long> forwardUses = new HashMap<>();
    private final Set<ExtentId> standIns = new TreeSet<>();
    private final Map<Long, Long> inlineUses = new HashMap<>();
    private final Map<UploadId, Long> assemblyUses = new HashMap<>();
    private final Map<Content.Chain, Long> chainUses = new HashMap<>();
    private final Set<ReleaseTask> queued = new HashSet<>();

    private RowInvariants(Reader reader) {
        this.reader = reader;
    }

    public static void check(Reader reader) {
        RowInvariants rows = new RowInvariants(reader);
        rows.each(
                ReclaimRows.DUE_RELEASES, new byte[] {2}, (key, any) -> rows.queued.add(ReclaimRows.releaseTask(key)));
        rows.checkVersions();
        rows.checkHistory();
        rows.checkParts();
        rows.checkPieces();
        rows.checkUses();
        rows.checkStandIns();
        rows.each(
                ObjectRows.CLIENT_TOKENS,
                (row, token) -> assertThat(rows.queued)
                        .contains(new ReleaseTask.ClientTokenRow(Keys.numberOf(row), ContentRows.pieceEnd(row))));
        rows.checkHead(ReclaimRows.DUE_RELEASES, new byte[] {2}, ReclaimRows.RELEASES_HEAD);
        rows.checkHead(ReclaimRows.DUE_EXTENTS, new byte[] {1}, ReclaimRows.EXTENTS_HEAD);
    }

    private <V> void each(Table<V> table, byte[] prefix, BiConsumer<byte[], V> action) {
        try (Rows<V> rows = reader.scanPrefix(table, prefix)) {
            for (; rows.valid(); rows.next()) {
                action.accept(rows.key(), rows.value());
            }
        }
    }

    private <V> void each(Table<V> table, BiConsumer<byte[], V> action) {
        each(table, new byte[0], action);
    }

    private void checkVersions() {
        List<byte[]> keys = new ArrayList<>();
        Map<String, Long> nulls = new HashMap<>();
        Map<String, Long> markers = new HashMap<>();
        each(ObjectRows.OBJECTS, (row, version) -> {
            assertThat(version.deleteMarker()).isFalse();
            use(version.content());
        });
        each(ObjectRows.VERSIONS, (row, version) -> {
            if (HistoryRows.isKept(row)) {
                use(version.content());
                return;
            }
            assertThat(versionSequence(row)).isEqualTo(version.sequence());
            use(version.content());
            byte[] key = Keys.escapedKey(row);
            BucketId bucket = new BucketId(Keys.numberOf(row));
            StoredVersion current = reader.get(ObjectRows.OBJECTS, ObjectRows.object(bucket, key));
            if (keys.isEmpty() || !Arrays.equals(keys.getLast(), ObjectRows.object(bucket, key))) {
                keys.add(ObjectRows.object(bucket, key));
                assertThat(current != null || version.deleteMarker())
                        .as("the newest version of a key is current, or a delete marker")
                        .isTrue();
                if (current == null) {
                    markers.put(Arrays.toString(ObjectRows.object(bucket, key)), version.sequence());
                }
            }
            if (current != null) {
                assertThat(current.sequence()).isGreaterThan(version.sequence());
                assertThat(current.nullVersion() && version.nullVersion()).isFalse();
            }
            if (version.nullVersion()) {
                assertThat(nulls.put(Arrays.toString(ObjectRows.object(bucket, key)), version.sequence()))
                        .isNull();
            }
        });
        Map<String, Long> pointers = new HashMap<>();
        each(ObjectRows.NULL_VERSIONS, (row, sequence) -> pointers.put(Arrays.toString(row), sequence));
        assertThat(pointers).isEqualTo(nulls);
        pointers.clear();
        each(ObjectRows.MARKERS, (row, sequence) -> pointers.put(Arrays.toString(row), sequence));
        assertThat(pointers).isEqualTo(markers);
        Map<VolumeId, Long> replaced = new HashMap<>();
        each(ContentRows.RETIRED, (row, retired) -> {
            use(retired.content());
            retired.replacedBytes().forEach((volume, bytes) -> replaced.merge(volume, bytes, Long::sum));
            assertThat(queued).contains(new ReleaseTask.RetiredContent(Keys.numberOf(row)));
        });
        each(
                ReclaimRows.REPLACED_BYTES,
                ReclaimRows.replacedBytes(),
                (row, bytes) ->
                        assertThat(replaced.remove(ReclaimRows.volume(row))).isEqualTo(bytes));
        assertThat(replaced).isEmpty();
    }

    /** The journal names every kept version and every tenure, a task will release them, and the counters are exact. */
    private void checkHistory() {
        Set<ByteBuffer> keptInJournal = new HashSet<>();
        Set<ByteBuffer> tenuresInJournal = new HashSet<>();
        each(Histories.ROWS, new byte[] {0x40}, (row, history) -> {
            BucketId bucket = BucketRows.bucketOfRow(row);
            assertThat(queued).contains(new ReleaseTask.History(bucket, history.getGeneration()));
            StoredPartition partition = reader.get(BucketRows.PARTITIONS, Keys.number(history.getPartition()));
            each(HistoryRows.JOURNAL, Arrays.copyOf(HistoryRows.journal(bucket, 0), row.length), (_, entry) -> {
                if (!partition.gone() && partition.contains(entry.getKey())) {
                    byte[] key = Keys.utf8(entry.getKey());
                    tenuresInJournal.add(ByteBuffer.wrap(HistoryRows.tenure(bucket, key, entry.getMicros())));
                    if (entry.getKept() != 0) {
                        assertThat(keptInJournal.add(ByteBuffer.wrap(
                                        HistoryRows.kept(bucket, key, entry.getKept(), entry.getMicros()))))
                                .isTrue();
                    }
                }
            });
            List<StoredVersion> kept = reader.all(HistoryRows.KEPT, HistoryRows.kept(Keys.bucket(bucket)));
            assertThat(Usage.of(reader, partition.partition().id()))
                    .returns((long) kept.size(), Usage::keptVersions)
                    .returns(
                            kept.stream().mapToLong(StoredVersion::countedBytes).sum(), Usage::keptBytes);
        });
        each(
                HistoryRows.KEPT,
                new byte[] {(byte) 0x80},
                (row, _) ->
                        assertThat(keptInJournal.remove(ByteBuffer.wrap(row))).isTrue());
        assertThat(keptInJournal).isEmpty();
        each(
                HistoryRows.TENURES,
                new byte[] {0x41},
                (row, _) -> assertThat(tenuresInJournal.contains(ByteBuffer.wrap(row)))
                        .isTrue());
    }

    private void checkParts() {
        Set<UploadId> uploads = new HashSet<>();
        each(UploadRows.UPLOADS, (row, upload) -> uploads.add(UploadRows.uploadId(row)));
        each(ContentRows.PARTS, (row, part) -> {
            use(part.content());
            UploadId upload = partOf(row);
            assertThat(uploads.contains(upload)
                            || reader.get(ContentRows.ASSEMBLIES, ContentRows.assembly(upload)) != null
                            || queued.contains(new ReleaseTask.UploadParts(upload)))
                    .as("a part belongs to something")
                    .isTrue();
        });
    }

    private void checkPieces() {
        Map<Content.Chain, Long> counted = new HashMap<>();
        List<byte[]> keys = new ArrayList<>();
        List<StoredPiece> pieces = new ArrayList<>();
        each(ContentRows.PIECES, (row, piece) -> {
            keys.add(row);
            pieces.add(piece);
        });
        for (int i = 0; i < keys.size(); i++) {
            long chain = Keys.numberOf(keys.get(i));
            long end = ContentRows.pieceEnd(keys.get(i));
            StoredPiece piece = pieces.get(i);
            boolean first = i == 0 || Keys.numberOf(keys.get(i - 1)) != chain;
            boolean last = i + 1 == keys.size() || Keys.numberOf(keys.get(i + 1)) != chain;
            assertThat(piece.offset()).isEqualTo(first ? 0 : ContentRows.pieceEnd(keys.get(i - 1)));
            assertThat(ContentReader.length(reader, piece.content())).isEqualTo(end - piece.offset());
            use(piece.content());
            if (piece.references() > 0) {
                counted.put(new Content.Chain(chain, end, 1), piece.references());
            } else {
                assertThat(!last || queued.contains(new ReleaseTask.ChainEnd(chain, end)))
                        .as("the last piece is used, or about to be released")
                        .isTrue();
            }
        }
        assertThat(counted).isEqualTo(chainUses);
    }

    private void use(Content content) {
        switch (content) {
            case Content.Assembly(UploadId upload) -> assemblyUses.merge(upload, 1L, Long::sum);
            case Content.Chain(long id, long length, int parts) ->
                chainUses.merge(new Content.Chain(id, length, 1), 1L, Long::sum);
            case Content.Runs(List<StoredRun> runs) -> {
                for (StoredRun run : runs) {
                    switch (run) {
                        case StoredRun.InExtent extent -> use(extent.slice());
                        case StoredRun.InlineRow row -> inlineUses.merge(row.id(), 1L, Long::sum);
                    }
                }
            }
        }
    }

    private void use(ExtentSlice stored) {
        Forward forward = reader.get(StandInRows.FORWARDS, StandInRows.forward(stored.extent()));
        extentUses.merge(forward == null ? stored.extent() : forward.coded(), 1L, Long::sum);
        if (forward != null) {
            assertThat(stored.standsInFor())
                    .as("only marked slices are forwarded")
                    .isNotNull();
            forwardUses.merge(stored.extent(), 1L, Long::sum);
        } else if (stored.standsInFor() != null) {
            standIns.add(stored.extent());
        }
    }

    private void checkStandIns() {
        List<ExtentSlice> waiting = reader.all(StandInRows.WAITING, new byte[] {3});
        assertThat(waiting.stream().map(ExtentSlice::extent).toList()).isEqualTo(List.copyOf(standIns));
        long bytes = waiting.stream().mapToLong(ExtentSlice::extentLength).sum();
        assertThat(StandInQueue.totals(reader))
                .isEqualTo(
                        waiting.isEmpty()
                                ? null
                                : new StandInTotals(
                                        waiting.size(),
                                        bytes,
                                        waiting.getFirst().extent()));
        Map<ExtentId, Long> forwards = new HashMap<>();
        each(
                StandInRows.FORWARDS,
                new byte[] {4},
                (row, forward) ->
                        forwards.put(ContentRows.extentId(Arrays.copyOfRange(row, 1, row.length)), forward.runs()));
        assertThat(forwards).isEqualTo(forwardUses);
    }

    private <V> void checkHead(Table<V> queue, byte[] part, byte[] headRow) {
        Long head = reader.get(Tables.NUMBERS, headRow);
        each(
                queue,
                part,
                (row, value) -> assertThat(ReclaimRows.dueMillis(row)).isGreaterThanOrEqualTo(head == null ? 0 : head));
    }

    private void checkUses() {
        Map<ExtentId, Long> counted = new HashMap<>();
        Set<ExtentId> due = new HashSet<>();
        each(ReclaimRows.DUE_EXTENTS, new byte[] {1}, (row, slice) -> due.add(slice.extent()));
        Map<VolumeId, Long> postponed = new HashMap<>();
        each(ReclaimRows.DUE_EXTENTS, new byte[] {7}, (row, slice) -> {
            assertThat(due.add(slice.extent())).isTrue();
            postponed.merge(slice.volume(), 1L, Long::sum);
        });
        each(
                ReclaimRows.POSTPONED_COUNTS,
                new byte[] {8},
                (row, count) ->
                        assertThat(postponed.remove(ReclaimRows.volume(row))).isEqualTo(count));
        assertThat(postponed).isEmpty();
        each(ContentRows.EXTENTS, (row, extent) -> {
            ExtentId id = ContentRows.extentId(row);
            if (extent.references() > 0) {
                counted.put(id, extent.references());
            }
            assertThat(due.contains(id)).isEqualTo(extent.references() == 0);
        });
        assertThat(counted).isEqualTo(extentUses);
        for (ExtentId id : due) {
            StoredExtent extent = reader.get(ContentRows.EXTENTS, ContentRows.extent(id));
            assertThat(extent).isNotNull();
        }
        Map<UploadId, Long> assemblies = new HashMap<>();
        each(ContentRows.ASSEMBLIES, (row, assembly) -> {
            UploadId upload = UploadRows.uploadId(row);
            if (assembly.references() > 0) {
                assemblies.put(upload, assembly.references());
            } else {
                assertThat(queued).contains(new ReleaseTask.AssemblyParts(upload));
            }
        });
        assertThat(assemblies).isEqualTo(assemblyUses);
        Map<Long, Long> inline = new HashMap<>();
        each(ContentRows.INLINE, (row, bytes) -> inline.put(Keys.numberOf(row), 1L));
        each(
                ContentRows.INLINE_SHARES,
                new byte[] {0x44},
                (row, shares) -> inline.merge(ByteBuffer.wrap(row).getLong(1), shares, Long::sum));
        assertThat(inline).isEqualTo(inlineUses);
    }

    /** The upload of a part's row. */
    private static UploadId partOf(byte[] row) {
        ByteBuffer id = ByteBuffer.wrap(row);
        return new UploadId(id.getLong(), id.getLong());
    }

    private static long versionSequence(byte[] row) {
        return ~ByteBuffer.wrap(row).getLong(row.length - Long.BYTES);
    }
}
