package io.coffer.metaserver.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.StoredPartition;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cached partitions always belong to the same moment as the rows that are read with them. */
@NullMarked
class KnownPartitionsTest {
    private static final PartitionId ID = new PartitionId(7);
    private static final byte[] BESIDE = {1};

    @TempDir
    Path directory;

    private StoreResources resources;
    private GroupStore store;

    @BeforeEach
    void open() {
        resources = new StoreResources(16 << 20, 8 << 20);
        store = GroupStore.open(directory.resolve("store").toString(), GroupKind.BUCKET, resources);
    }

    @AfterEach
    void close() {
        store.close();
        resources.close();
    }

    private static StoredPartition row(long number) {
        Partition partition = new Partition(ID, "", "", new GroupId(1), 1);
        return new StoredPartition(new BucketId(3), partition, false, number, PartitionSettings.UNTOLD);
    }

    private void commit(long number) {
        Transaction tx = store.begin();
        tx.put(BucketRows.PARTITIONS, Keys.partition(ID), row(number));
        tx.put(Tables.NUMBERS, BESIDE, number);
        store.commit(tx, new AppliedIndex(1, number));
    }

    private static @Nullable StoredPartition now(GroupStore store) {
        try (Snapshot snapshot = store.snapshot()) {
            return snapshot.partition(BucketRows.PARTITIONS, ID);
        }
    }

    @Test
    void aSnapshotKeepsThePartitionOfItsMoment() {
        assertThat(now(store)).isNull();
        commit(1);
        try (Snapshot before = store.snapshot();
                Snapshot unread = store.memory()) {
            assertThat(before.partition(BucketRows.PARTITIONS, ID)).isEqualTo(row(1));
            commit(2);
            assertThat(now(store)).isEqualTo(row(2));
            assertThat(before.partition(BucketRows.PARTITIONS, ID)).isEqualTo(row(1));
            assertThat(unread.partition(BucketRows.PARTITIONS, ID)).isEqualTo(row(1));
            assertThat(now(store)).isEqualTo(row(2));
        }
    }

    @Test
    void aTransactionSeesItsOwnChangeAndNobodyElseDoes() {
        commit(1);
        Transaction tx = store.begin();
        assertThat(tx.partition(BucketRows.PARTITIONS, ID)).isEqualTo(row(1));
        int mark = tx.mark();
        tx.put(BucketRows.PARTITIONS, Keys.partition(ID), row(2));
        assertThat(tx.partition(BucketRows.PARTITIONS, ID)).isEqualTo(row(2));
        assertThat(now(store)).isEqualTo(row(1));
        tx.rollback(mark);
        assertThat(tx.partition(BucketRows.PARTITIONS, ID)).isEqualTo(row(1));
    }

    @Test
    void readersBesideCommitsSeeOneMoment() throws InterruptedException {
        commit(1);
        AtomicBoolean differed = new AtomicBoolean();
        AtomicBoolean over = new AtomicBoolean();
        Thread reader = Thread.ofPlatform().start(() -> {
            while (!over.get()) {
                try (Snapshot snapshot = store.snapshot()) {
                    StoredPartition partition = snapshot.partition(BucketRows.PARTITIONS, ID);
                    Long beside = snapshot.get(Tables.NUMBERS, BESIDE);
                    if (partition == null || beside == null || partition.uploadsAfter() != beside) {
                        differed.set(true);
                    }
                }
            }
        });
        for (int i = 2; i < 3000; i++) {
            commit(i);
        }
        over.set(true);
        reader.join();
        assertThat(differed).isFalse();
    }
}
