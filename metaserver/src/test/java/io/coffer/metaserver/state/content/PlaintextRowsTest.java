package io.coffer.metaserver.state.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.rewrite.PlaintextWalk;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

final class PlaintextRowsTest {
    private static final GroupId GROUP = GroupId.ONLY_BUCKETS;
    private static final int WALKS = 500;

    @Test
    void theEndOfAWalkDoesNotStepOverThoseThatEndedBefore(@TempDir Path directory) throws Exception {
        // RocksDB's counters belong to the thread, and cover all databases.
        try (MemoryMetadata metadata = new MemoryMetadata(() -> 1_800_000_000_000L);
                RocksDB counters = RocksDB.open(directory.toString())) {
            metadata.upgradedTo(KnownVersions.RELEASE_0_5);
            for (int i = 0; i < WALKS; i++) {
                metadata.given().object(metadata.given().bucket("bucket-" + i, TestGroup.OWNER), "key", 1);
            }
            metadata.upgraded();
            List<PlaintextWalk> walks = metadata.ask(GROUP, new PlaintextQuery.ListPlaintextWalks(null, WALKS))
                    .walks();
            assertThat(walks).hasSize(WALKS);
            PlaintextWalk late = walks.get(WALKS - 10);

            counters.setPerfLevel(PerfLevel.ENABLE_COUNT);
            counters.getPerfContext().reset();
            walks.stream().filter(walk -> !walk.equals(late)).forEach(walk -> end(metadata, walk));
            long steps = counters.getPerfContext().getInternalDeleteSkippedCount();
            counters.setPerfLevel(PerfLevel.DISABLE);

            assertThat(steps).isPositive().isLessThan(10 * WALKS);
            assertThat(state(metadata)).isEqualTo(EncryptionProgress.State.RUNNING);
            end(metadata, late);
            assertThat(state(metadata)).isEqualTo(EncryptionProgress.State.DONE);
        }
    }

    private static void end(MemoryMetadata metadata, PlaintextWalk walk) {
        metadata.execute(
                GROUP,
                new PlaintextCommand.AdvancePlaintextWalk(
                        walk.bucket(), walk.key(), walk.sequence(), ByteBuffer.allocate(0), true, 0, ""));
    }

    private static EncryptionProgress.State state(MemoryMetadata metadata) {
        return metadata.ask(GROUP, new PlaintextQuery.GetEncryptionProgress()).state();
    }
}
