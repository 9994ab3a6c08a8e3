package io.coffer.metaserver.state.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.StoreResources;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.CommandMessages;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The golden rows of {@code docs/internals/formats/tiers.md}. */
class TierRowsFormatTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final BucketId BUCKET = new BucketId(7);

    @Test
    void aRestoreWithItsRetrieval() {
        VersionRestore restore = new VersionRestore(BUCKET, "k", new VersionId(5), 2, 0, Retrieval.EXPEDITED);

        assertThat(HEX.formatHex(restore.toMessage().toByteArray())).isEqualTo("080712016b19050000000000000020023002");
        assertThat(VersionRestore.fromMessage(restore.toMessage())).isEqualTo(restore);
    }

    @Test
    void theRowsOfAQueuedKeyARestoreAndItsCopy(@TempDir(factory = MemoryTempDirFactory.class) Path directory) {
        try (StoreResources resources = new StoreResources(8 << 20, 8 << 20);
                GroupStore store = GroupStore.open(directory.toString(), GroupKind.BUCKET, resources)) {
            Transaction tx = store.begin();
            VersionRestore restore = new VersionRestore(BUCKET, "k", new VersionId(5), 2, 0);
            MoveQueue.add(tx, new Stamp(9, 9), BUCKET, "k");
            LockQueue.add(tx, new Stamp(9, 9), BUCKET, "k");
            TierRows.countExtent(tx, new StoredExtent(VolumeId.ofTier(16), 100, 1, 0), 1, 0);
            tx.put(TierRows.RESTORES, TierRows.pending(BUCKET, 5), restore);
            tx.put(TierRows.RESTORES, TierRows.restored(BUCKET, 5), restore.until(8));
            ReclaimQueue.add(tx, new ReleaseTask.RestoreRow(BUCKET, 5), 8);
            RestoredCopies.add(
                    tx,
                    new TierCommand.KeepCopy(
                            new ExtentId(1, 2),
                            new ExtentSlice(new ExtentId(3, 4), new VolumeId(6), GroupId.ONLY_BUCKETS, 100, 0, 100),
                            8));

            assertThat(TierRows.slot("123456789", new VersionId(5))).isEqualTo(0xe3069283_00000005L);
            StringBuilder text = new StringBuilder();
            try (Rows<ByteBuffer> rows = tx.scan(new Table<>(Family.RECLAIM, ScalarRows.BYTES), new byte[0], null)) {
                for (; rows.valid(); rows.next()) {
                    text.append(HEX.formatHex(rows.key()) + "=" + HEX.formatHex(ScalarRows.BYTES.encode(rows.value()))
                            + "\n");
                }
            }

            assertThat(text).hasToString("""
                    0200000000000000080700000000000000010000000000000002=
                    0200000000000000080800000000000000070000000000000005=
                    1400000000000000076b=0000000000000009
                    150000000000000007=
                    160000000000000000=2001
                    164000000000000001=08011064
                    1700000000000000070000000000000005=080712016b1905000000000000002002
                    1800000000000000070000000000000005=080712016b19050000000000000020022808
                    1900000000000000010000000000000002=0a12090100000000000000110200000000000000121a0a120903000000000000001104000000000000001006180120641808
                    1a000000000000000900000000000000076b=
                    """);
        }
    }

    @Test
    void theCommandsForTheQueueOfNewLocks() {
        for (boolean forLocks : new boolean[] {false, true}) {
            CommandMessages.Command.Builder envelope = CommandMessages.Command.newBuilder();
            String flag = forLocks ? "c00201" : "";
            new TierCommand.QueueMoves(BUCKET, List.of("k"), forLocks).writeTo(envelope);
            assertThat(HEX.formatHex(envelope.getQueueMoves().toByteArray())).isEqualTo("080712016b" + flag);
            new TierCommand.FinishMoves(List.of(), forLocks).writeTo(envelope);
            assertThat(HEX.formatHex(envelope.getFinishMoves().toByteArray())).isEqualTo(flag);
        }
    }

    @Test
    void theRowsOfReplacedBytes() {
        StoredExtent pack = new StoredExtent(new VolumeId(5), 9, 0, 8, BUCKET, 0, 6, true);
        Retired content = new Retired(null, "", Content.EMPTY, true, 0);

        assertThat(HEX.formatHex(pack.toRow().toByteArray())).isEqualTo("080510092008c00207d00206d80201");
        assertThat(HEX.formatHex(content.toRow().toByteArray())).isEqualTo("c00201");
        assertThat(StoredExtent.fromRow(pack.toRow())).isEqualTo(pack);
        assertThat(Retired.fromRow(content.toRow())).isEqualTo(content);
    }

    @Test
    void aProlongedGracePeriodHasItsBytes() {
        Retired content = new Retired(null, "", Content.EMPTY).keptUntil(5);

        assertThat(HEX.formatHex(content.toRow().toByteArray())).isEqualTo("c80205");
        assertThat(Retired.fromRow(content.toRow())).isEqualTo(content);
    }
}
