package io.coffer.metaserver.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.object.ObjectRows;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A backup can catch a group at any step of a split. */
final class ForkRestoreTest extends RestoreFixture {
    @Test
    void aSplitThatTheSystemGroupHasNotFinishedIsUndone() throws Exception {
        store(COPIES, put("z", extent(COPIES)), 0, 1, 2);
        pause();

        assertThat(restore()).isEmpty();
        assertThat(sliceOf("z").volume()).isEqualTo(COPIES.id());
    }

    @Test
    void theKeysOfAFinishedChildAreDroppedWhateverBecameOfTheirChunks() throws Exception {
        put("z", extent(COPIES));
        group.tell(new SplitCommand.EndFork(pause().child(), true));

        assertThat(restore()).isEmpty();
        assertThat(restored.store(TestGroup.GROUP).begin().all(ObjectRows.OBJECTS, new byte[0]))
                .isEmpty();
    }

    private Fork pause() throws RefusedException {
        Fork fork = new Fork(
                TestGroup.GROUP, new GroupId(100), new PartitionId(8), new PartitionId(9), List.of(bucket.id()), "");
        group.tell(new SplitCommand.ForkGroup(fork));
        return fork;
    }
}
