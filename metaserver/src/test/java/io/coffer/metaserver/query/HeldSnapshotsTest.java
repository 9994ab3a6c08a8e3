package io.coffer.metaserver.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.MemoryGroupStore;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HeldSnapshotsTest {
    @AutoClose
    final MemoryGroupStore store = new MemoryGroupStore(GroupKind.BUCKET);

    private final ManualTime time = new ManualTime(0);
    private final HeldSnapshots snapshots = new HeldSnapshots(time);

    @AfterEach
    void release() {
        snapshots.releaseAll();
    }

    @Test
    void onlyAbandonedSnapshotsMakeRoomForOthers() throws RefusedException {
        for (int id = 0; id < HeldSnapshots.MAX_SNAPSHOTS; id++) {
            snapshots.take(store.rows(), id);
        }
        time.advance(HeldSnapshots.ABANDONED);
        assertThatThrownBy(() -> snapshots.take(store.rows(), -1)).hasMessageContaining("too many snapshots");
        snapshots.read(0, _ -> Reply.DONE);
        time.advance(Duration.ofSeconds(1));
        snapshots.take(store.rows(), -1);
        assertThat(snapshots.read(0, _ -> Reply.DONE)).isEqualTo(Reply.DONE);
        assertThatThrownBy(() -> snapshots.read(1, _ -> Reply.DONE)).hasMessageContaining("no longer has the snapshot");
    }
}
