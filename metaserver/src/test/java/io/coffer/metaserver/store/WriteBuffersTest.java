package io.coffer.metaserver.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.object.ObjectRows;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.STORAGE)
class WriteBuffersTest {
    private static final int BODY_BYTES = 4096;
    private static final int FEW_DELETIONS = 10_000;

    @TempDir
    Path directory;

    private final List<GroupStore> groups = new ArrayList<>();
    private StoreResources resources;
    private long writes;

    @BeforeEach
    void open() {
        resources = new StoreResources(96 << 20, 48 << 20);
    }

    @AfterEach
    void close() {
        groups.forEach(GroupStore::abandon);
        resources.close();
    }

    private GroupStore group() {
        GroupStore group =
                GroupStore.open(directory.resolve("group" + groups.size()).toString(), GroupKind.BUCKET, resources);
        groups.add(group);
        return group;
    }

    /** Writes bodies and tells how often what only memory had went to disk meanwhile. */
    private int flushes(GroupStore group, int bodies) {
        int flushes = 0;
        long before = group.unflushedBytes();
        for (int i = 0; i < bodies; i++) {
            Transaction tx = group.begin();
            writes++;
            tx.put(ContentRows.INLINE, Keys.number(writes), ByteBuffer.wrap(new byte[BODY_BYTES]));
            tx.put(Tables.NUMBERS, Tables.CLOCK, writes);
            group.commit(tx, new AppliedIndex(1, writes));
            long now = group.unflushedBytes();
            flushes += now < before ? 1 : 0;
            before = now;
        }
        return flushes;
    }

    @Test
    @Tag(Suite.CI)
    void oneOfManyGroupsGathersWhatIsWrittenToIt() {
        for (int i = 0; i < 63; i++) {
            group();
        }
        assertThat(flushes(group(), 300)).isZero();
    }

    @Test
    void groupsThatHoldMuchMakeRoomForOneThatIsWrittenTo() {
        for (int i = 0; i < 6; i++) {
            flushes(group(), 1500);
        }
        resources.writeBuffers().look(System.nanoTime());
        assertThat(flushes(group(), 1500)).isZero();
    }

    @Test
    void whatNobodyAddsToGoesToDiskAfterAWhile() {
        GroupStore idle = group();
        flushes(idle, 10);
        resources.writeBuffers().look(System.nanoTime());
        assertThat(idle.unflushedBytes()).isGreaterThan(10 * BODY_BYTES);
        resources.writeBuffers().look(System.nanoTime() + WriteBuffers.IDLE.toNanos());
        assertThat(idle.unflushedBytes()).isLessThan(10 * BODY_BYTES);
    }

    @Test
    void aMassDeletionIsFlushedBeforeAnybodyLists() {
        GroupStore group = group();
        delete(group, WriteBuffers.DELETIONS_BEFORE_FLUSH);

        resources.writeBuffers().look(System.nanoTime());

        assertThat(group.unflushedDeletions()).isZero();
    }

    @Test
    void deletedRowsThatSlowListingsDownAreFlushed() {
        GroupStore group = group();
        delete(group, FEW_DELETIONS);
        long later = System.nanoTime() + WriteBuffers.FLUSH_SPACING.toNanos();
        resources.writeBuffers().look(later);
        assertThat(group.files()).isEmpty();

        listOften(group);
        resources.writeBuffers().look(later);
        assertThat(group.files()).isNotEmpty();
    }

    @Test
    void theRestOfAMassDeletionIsFlushedAsSoonAsItSlowsListingsDown() {
        GroupStore group = group();
        long later = System.nanoTime() + WriteBuffers.FLUSH_SPACING.toNanos();
        delete(group, WriteBuffers.DELETIONS_BEFORE_FLUSH);
        resources.writeBuffers().look(later);
        delete(group, FEW_DELETIONS);

        listOften(group);
        resources.writeBuffers().look(later);

        assertThat(group.unflushedDeletions()).isZero();
    }

    private void delete(GroupStore group, long rows) {
        Transaction tx = group.begin();
        for (int i = 0; i < rows; i++) {
            tx.delete(ObjectRows.OBJECTS, Keys.number(writes++));
        }
        group.commit(tx, new AppliedIndex(1, writes));
    }

    private static void listOften(GroupStore group) {
        for (int i = 0; i < 2 * WriteBuffers.STEPS_BEFORE_FLUSH / FEW_DELETIONS; i++) {
            group.scan(ObjectRows.OBJECTS, new byte[0], null, null, new Steps(4 * FEW_DELETIONS))
                    .close();
        }
    }
}
