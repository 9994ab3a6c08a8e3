package io.coffer.dataserver.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.chunk.OpenStore;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The start of a node with one disk, which is the member of one volume. */
final class NodeRegistrationTest {
    private static final Node NODE = new Node(OpenStore.NODE, "", "");

    private final ManualTime time = new ManualTime(1_700_000_000_000L);

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(time).upgraded();

    @AutoClose
    private final OpenStore own = OpenStore.on(new CrashableFileSystem());

    private final NodeRegistration registration =
            new NodeRegistration(new SystemGroup(metadata, time, new Random(1)), own.store);

    NodeRegistrationTest() throws IOException, DiskRefusedException {}

    @BeforeEach
    void join() {
        metadata.given().node(NODE);
        metadata.given().disk(new Disk(own.id(), NODE.id(), "", Disk.State.HEALTHY, 1, 1));
        metadata.given()
                .volume(new Volume(
                        OpenStore.VOLUME,
                        OpenStore.EPOCH,
                        "replica-1",
                        new ProtectionScheme.Replicated(1),
                        Volume.State.OPEN,
                        List.of(new Member(NODE.id(), own.id()))));
    }

    private void startFromAnImageThatLacksOneCommit() throws Exception {
        long sequence = own.disk.status().sequence();
        metadata.execute(new NodeCommand.ReportDisk(own.id(), Disk.State.HEALTHY, 1, 1, sequence + 1));
        registration.learnEpochs(NODE.id());
    }

    private void assertRegistersAsAnOldImage() throws Exception {
        assertThat(registration.run(NODE).volumes().get(OpenStore.VOLUME).members())
                .allMatch(Member::isBehindFromTheStart);
    }

    @Test
    void anImageThatLacksOneCommitIsAnOldOne() throws Exception {
        own.put(own.address(1), new byte[10]);
        startFromAnImageThatLacksOneCommit();

        assertRefused(ChunkError.UNAVAILABLE, () -> own.put(own.address(2), new byte[10]));
        assertRefused(ChunkError.UNAVAILABLE, () -> own.store.delete(own.address(1)));
        assertRefused(ChunkError.STALE_EPOCH, () -> own.store.has(own.address(1, OpenStore.VOLUME, 1)));

        assertRegistersAsAnOldImage();
        own.put(own.address(2), new byte[10]);
    }

    @Test
    void aReadWithANewerEpochDoesNotHideAnOldImage() throws Exception {
        own.put(own.address(1), new byte[10]);
        startFromAnImageThatLacksOneCommit();

        assertThat(own.store.has(own.address(1, OpenStore.VOLUME, OpenStore.EPOCH + 1)))
                .isTrue();

        // A mark is committed in the background, but the disk takes the epoch at once.
        assertThat(own.disk.epochs()).containsEntry(OpenStore.VOLUME, OpenStore.EPOCH);
        assertRefused(ChunkError.STALE_EPOCH, () -> own.store.has(own.address(1)));
        assertRegistersAsAnOldImage();
    }

    @Test
    void compactionDoesNotHideAnOldImage() throws Exception {
        for (int i = 0; i < 100; i++) {
            own.put(own.address(i), new byte[30_000]);
        }
        for (int i = 0; i < 100; i++) {
            if (i % 10 != 0) {
                own.store.delete(own.address(i));
            }
        }
        startFromAnImageThatLacksOneCommit();

        own.tidy();

        assertRegistersAsAnOldImage();
        assertThat(own.disk.compaction().step(1L << 30)).isPositive();
    }

    private static void assertRefused(ChunkError error, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ChunkException.class, e -> assertThat(e.error()).isEqualTo(error));
    }
}
